// The entrance of virtual desktops.
import { service } from './service.ts';

export default service({
  title: 'nginx for the VDI edge',
  planned: true,
  files: ['nginx.conf'],
});
