// hastack lab: twin hosts on this machine, and what can be done to them.
import { commandMap } from '../help.ts';
import { labCutCommand } from './cut.ts';
import { labDownCommand } from './down.ts';
import { labHealCommand } from './heal.ts';
import { labLossCommand } from './loss.ts';
import { labOpenCommand } from './open.ts';
import { labPartitionCommand } from './partition.ts';
import { labPowerCommand } from './power.ts';
import { labShellCommand } from './shell.ts';
import { labStatusCommand } from './status.ts';
import { labUpCommand } from './up.ts';
import { labWipeCommand } from './wipe.ts';

export const labRoutes = commandMap({
  brief: 'Manage twins: containers on this machine that stand in for the hosts',
  description:
    'Twins have the addresses of the spec in a network namespace of their own. They need root and Linux. Other commands act\non them with --lab.',
  groups: {
    'THE LAB': { up: labUpCommand, status: labStatusCommand, open: labOpenCommand, down: labDownCommand },
    'A TWIN': { shell: labShellCommand, power: labPowerCommand, wipe: labWipeCommand },
    'ITS NETWORKS': { cut: labCutCommand, partition: labPartitionCommand, loss: labLossCommand, heal: labHealCommand },
  },
  examples: [
    { command: 'hastack lab up', does: 'twins of ./cluster.yaml' },
    { command: 'hastack apply --lab', does: 'deploys to them' },
    { command: 'hastack lab open', does: 'their Horizon in your browser' },
    { command: 'hastack lab power off ctl1', does: 'a power cut' },
    { command: 'hastack lab heal', does: 'undoes every fault' },
    { command: 'hastack lab down', does: 'removes them' },
  ],
});
