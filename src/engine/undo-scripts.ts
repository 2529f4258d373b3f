// What takes a change back on the host itself when nobody confirms it: the shell of undo.ts.
//
// In /var/lib/hastack/undo:
//   steps/1001.nftables%3Ainet%3Ahastack/   one directory per changed resource, in the order of the changes; `back` is
//                                           the script that brings its earlier state back, run in that directory
//   failed/nftables%3Ainet%3Ahastack/       a step that was given up, with its `error`, until the resource is changed again
//   given-up                                a step of the latest changes is among those
//   connection                              the ssh connection over which the changes came
// hastack-undo.timer runs the steps, newest first. It outlives the connection, the script and hastack, but not a reboot:
// then the same service runs them at boot, as soon as the network is up. So a host that goes down between the change and
// its confirmation comes up with the change and loses it at once.
// A step that fails is tried UNDO_TRIES times, anew after a power cut, and then never again: it would overwrite repairs.
// Source: systemd.timer(5), systemd.unit(5), flock(1).
import undoArm from '#programs/engine/undo-arm.sh';
import undoRun from '#programs/engine/undo-run.sh';
import { fill } from '../lib/fill.ts';
import type { ResourceId } from '../model/resource.ts';
import { quote, sh } from '../remote/shell.ts';
import { SSH_CONNECTION } from '../remote/ssh-connection.ts';

/** Within a minute after the change all is as it was. */
export const UNDO_SECONDS = 50;

/** 5 s apart: together about as long as UNDO_SECONDS, for a NIC or a daemon that comes late at boot. */
export const UNDO_TRIES = 10;

/** Exit status: the host has stopped trying to take it back. */
export const GIVEN_UP = 10;
/** Exit status: it is as before. */
export const TAKEN_BACK = 9;
/** Exit status: not yet, ask again. */
const WAITS = 8;

const DIRECTORY = '/var/lib/hastack/undo';
const STEPS = `${DIRECTORY}/steps`;
const FAILED = `${DIRECTORY}/failed`;
const UNIT = 'hastack-undo';
const EXIT_IF_OVER = `[ -n "$(ls ${STEPS})" ] || { [ ! -e ${DIRECTORY}/given-up ] || exit ${GIVEN_UP}; exit ${TAKEN_BACK}; }`;

const RUN = fill(undoRun, { DIRECTORY, STEPS, UNDO_TRIES, FAILED });

const SERVICE = `# Written by hastack.
[Unit]
Description=Take back changes of the network that were not confirmed
ConditionDirectoryNotEmpty=${STEPS}
After=network.target openvswitch-switch.service
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart=/bin/sh ${DIRECTORY}/run
Restart=on-abnormal
RestartSec=5

[Install]
WantedBy=multi-user.target
`;

/** Each change restarts it twice, and systemd allows only five starts in 10 s by default. */
const TIMER = `# Written by hastack.
[Unit]
Description=Time to confirm changes of the network
StartLimitIntervalSec=0

[Timer]
OnActiveSec=${UNDO_SECONDS}
AccuracySec=1s
`;

export interface UndoStep {
  readonly id: ResourceId;
  /** ResourceKind.undo */
  readonly text: string;
}

/**
 * Starts the time, then keeps the present state of each resource. What an unconfirmed change has kept stays, as the older
 * one; a way back that has begun is stopped, or it would undo what comes now.
 */
export function armScript(steps: readonly UndoStep[]): string {
  return fill(undoArm, {
    SSH_CONNECTION,
    STEPS,
    FAILED,
    PUT_RUN: put(`${DIRECTORY}/run`, RUN),
    PUT_SERVICE: put(`/etc/systemd/system/${UNIT}.service`, SERVICE),
    PUT_TIMER: put(`/etc/systemd/system/${UNIT}.timer`, TIMER),
    UNIT,
    START_TIMER: startTimer(),
    DIRECTORY,
    KEEP_STEPS: steps.map(({ id, text }) => `undo() {\n${text}\n}\n${sh`keep ${encodeURIComponent(id)}`}`).join('\n'),
  });
}

/** Again after the changes: they may take long on a busy host. */
export function startTimer(): string {
  return `systemctl restart ${UNIT}.timer`;
}

/** Keeps all that was changed, when it comes over a new connection. */
export function confirmScript(): string {
  return `${SSH_CONNECTION}
exec 9>${DIRECTORY}/lock
flock -w 30 9 || exit ${WAITS}
${EXIT_IF_OVER}
c=$(ssh_connection)
if [ -n "$c" ] && [ "$c" = "$(cat ${DIRECTORY}/connection)" ]; then
  echo 'this is the connection over which the change was made' >&2; exit ${WAITS}
fi
systemctl --quiet stop ${UNIT}.timer
rm -rf ${DIRECTORY}/kept
mv -T ${STEPS} ${DIRECTORY}/kept && mkdir ${STEPS} && rm -rf ${DIRECTORY}/kept
`;
}

/** For the script of a change: goes to where its `undo` has kept the earlier state. */
export function enterUndoStep(id: ResourceId): string {
  return `cd ${STEPS}/*.${quote(encodeURIComponent(id))}`;
}

/** Keeps nothing. */
export function waitScript(): string {
  return `${EXIT_IF_OVER}; exit ${WAITS}`;
}

/** One line per resource that waits for its confirmation. */
export function readUnconfirmed(): string {
  return sh`ls -1 ${STEPS} 2>/dev/null || true`;
}

export function parseUnconfirmed(output: string): ReadonlySet<ResourceId> {
  const names = output.split('\n').filter((line) => line !== '');
  return new Set(names.map((name) => decodeURIComponent(name.slice(name.indexOf('.') + 1))));
}

/** One line per resource whose rollback was given up, with the end of its error. */
export function readGivenUp(): string {
  return `for step in ${FAILED}/*; do
  [ ! -d "$step" ] || printf '%s %s\\n' "\${step##*/}" "$(tail -n 3 "$step/error" 2>/dev/null | tr '\\n' ' ' | tail -c 400)"
done`;
}

export function parseGivenUp(output: string): ReadonlyMap<ResourceId, string> {
  const lines = [...output.matchAll(/^(\S+) (.*)$/gm)];
  return new Map(lines.map(([, name = '', error = '']) => [decodeURIComponent(name), error.trim()]));
}

/** Writes a file unless it is there already. Synced: after a power cut, the boot depends on it. */
function put(path: string, text: string): string {
  return `if ! printf %s ${quote(text)} | cmp -s - ${path}; then (umask 022; printf %s ${quote(text)} >${path}.new); sync ${path}.new; mv -f ${path}.new ${path}; changed=yes; fi`;
}
