// hastack instance: what is done to single instances of the cloud.
import { commandMap } from '../help.ts';
import { instanceAdoptCommand } from './adopt.ts';
import { instanceImportCommand } from './import.ts';
import { instanceRescueCommand } from './rescue.ts';

export const instanceRoutes = commandMap({
  brief: 'Import virtual machines, and recover the data of instances',
  groups: { COMMANDS: { import: instanceImportCommand, rescue: instanceRescueCommand, adopt: instanceAdoptCommand } },
});
