// What an operator does in the console, and the log of it names.

/** `move`: live, to another host that the scheduler chooses; its users do not notice. */
export const INSTANCE_ACTS = ['start', 'stop', 'restart', 'move', 'snapshot'] as const;
export type InstanceAct = (typeof INSTANCE_ACTS)[number];

/** `drain`: its instances move away and none are put there; `use`: it takes instances again. */
const HOST_ACTS = ['drain', 'use'] as const;

/** `screen`: somebody was given the way to the screen and keyboard of an instance. `invite`: a log-in link was made. */
export const OPERATOR_ACTS = [...INSTANCE_ACTS, 'screen', ...HOST_ACTS, 'invite', 'restore'] as const;
export type OperatorAct = (typeof OPERATOR_ACTS)[number];

/** What is done with hosts one after the other. `leave`: out of use, until it is given back with `return`. */
export const HOST_WORKS = ['update', 'reboot', 'leave', 'return'] as const;
export type HostWork = (typeof HOST_WORKS)[number];
