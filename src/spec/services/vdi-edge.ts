// The name under which earlier versions planned `desktops`. It stays valid and deploys nothing.
import { service } from './service.ts';

export default service({
  title: 'nginx for the VDI edge',
  planned: true,
  replacedBy: 'desktops',
  files: ['nginx.conf'],
});
