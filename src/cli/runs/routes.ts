// hastack runs: the journals of earlier runs.
import { commandMap } from '../help.ts';
import { runsListCommand } from './list.ts';
import { runsShowCommand } from './show.ts';

export const runsRoutes = commandMap({
  brief: 'Show the history of runs, with their changes and errors',
  description: 'Without a command: the list.',
  groups: { COMMANDS: { list: runsListCommand, show: runsShowCommand } },
  usual: 'list',
  examples: [
    { command: 'hastack runs', does: 'the newest 20' },
    { command: 'hastack runs show', does: 'details of the newest run' },
  ],
});
