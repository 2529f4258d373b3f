// hastack instance: what is done to single instances of the cloud.
import { commandMap } from '../help.ts';
import { instanceRescueCommand } from './rescue.ts';

export const instanceRoutes = commandMap({
  brief: 'Recover the data of a broken instance',
  groups: { COMMANDS: { rescue: instanceRescueCommand } },
});
