// A vote without data, for an even number of members of Pacemaker.
import { service } from './service.ts';

export default service({
  title: 'Corosync quorum device',
  runsOn: ['arbiter'],
});
