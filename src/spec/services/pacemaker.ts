// Starts services and fences hosts, where the spec wants it.
import { service } from './service.ts';

export default service({
  title: 'Pacemaker and Corosync',
  files: ['corosync.conf'],
  overrideLimit: 'Write single values, directly in the sections totem, quorum or logging.',
});
