// hastack cloud: what a cloud holds for its users.
import { commandMap } from '../help.ts';
import { cloudExportCommand } from './export.ts';

export const cloudRoutes = commandMap({
  brief: 'Export the OpenStack resources of a cloud',
  groups: { COMMANDS: { export: cloudExportCommand } },
});
