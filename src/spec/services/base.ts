// What every server needs below all services: names, kernel settings, limits.
import { service } from './service.ts';

export default service({
  title: 'Base system',
  files: ['sysctl.conf'],
  overrideLimit: 'Write each key in full and without a section, with a number or text: vm.swappiness: 10.',
  onEveryHost: true,
});
