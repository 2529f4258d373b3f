// Asks a daemon of this host through its admin socket. Not by the `ceph` program: starting it costs half a second of
// CPU, and members are read again and again while something heals.
// Source: ceph_daemon.py of Ceph: the command as JSON and a zero byte; four bytes of length and JSON come back.
import program from '#programs/ceph/admin-socket.py';
import { sh } from '../../remote/shell.ts';

const PROGRAM = program.trimEnd();

/** Shell: prints these keys of the answer as one line of JSON; fails when the daemon does not answer. */
export function askDaemon(daemon: string, command: string, keys: readonly string[]): string {
  return sh`python3 -c ${PROGRAM} ${daemon} ${command} ${keys} 2>/dev/null`;
}

/** The same, for a daemon whose name a shell variable `$id` completes: `osd.$id`. */
export function askNumbered(kind: 'osd', command: string, keys: readonly string[]): string {
  return `${sh`python3 -c ${PROGRAM}`} "${kind}.$id" ${sh`${command} ${keys} 2>/dev/null`}`;
}
