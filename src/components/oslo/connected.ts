// Which units run and have a connection to a broker: asked for all of them in one look at the host's sockets and at the
// open files of their processes. `ss` would look through every process of the host, once per service. Read-only.
// Manual: proc(5), systemctl(1), perlrun(1)
import program from '#programs/oslo/connected.pl';
import { sh } from '../../remote/shell.ts';

export interface ConnectedQuestion {
  /** Stands before the answer. */
  readonly label: string | number;
  readonly unit: string;
}

export const CONNECTED = 'active, connected to RabbitMQ';

const PROGRAM = program.trimEnd();

/** Prints a line per question: its label, 0 when all is well, and CONNECTED or what is missing. */
export function connectedScript(
  ports: readonly number[],
  questions: readonly ConnectedQuestion[],
  peer = 'RabbitMQ',
): string {
  return sh`perl -e ${PROGRAM.replace('RabbitMQ', peer)} ${ports.join(',')} ${questions.map(({ label, unit }) => `${label}=${unit}`)}`;
}
