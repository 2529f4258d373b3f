// How the Valkey group is read and formed. A member joins by starting: member.sh asks the sentinels whom to follow.
import type { ClusterContext } from '../../model/component.ts';
import type { MemberGroup, MemberState, MemberStep } from '../../model/member-group.ts';
import { sh } from '../../remote/shell.ts';
import { startUnitScript } from '../../resources/unit-scripts.ts';
import { MEMBER, NAME, SENTINEL, SENTINEL_STATE, SERVER } from './config.ts';

export const DATA = '/var/lib/valkey/appendonlydir';
/** Seconds: a member loads its data, then copies the primary's. */
export const START_TIMEOUT = 300;

export const NOT_INSTALLED = 'not installed';
/** The last: the only survivor, which new hosts must be able to join. */
const SERVING = ['primary', 'replica', 'primary, but its sentinel has no majority'];

const READ = `for each in ${DATA} ${SENTINEL_STATE} /var/lib/valkey/dump.rdb; do [ ! -e $each ] || echo trace; done
[ -x ${MEMBER} ] && ${MEMBER} state 2>&1 || :
`;

export function valkeyGroup(ctx: ClusterContext): MemberGroup {
  const hosts = ctx.members(NAME).map(({ name }) => name);
  return {
    id: NAME,
    hosts,
    kind: 'quorum',
    units: [`unit:${SENTINEL}`, `unit:${SERVER}`],
    startTimeout: START_TIMEOUT,
    restartOutage: { low: 0, expected: 2, high: 10 },
    read: () => ({ text: READ, timeout: 15 }),
    parse: (_host, output) => parseMember(output),
    form: () => formSteps(ctx, hosts[0] ?? ''),
  };
}

export function parseMember(output: string): MemberState {
  const lines = output.trim().split('\n');
  const detail = lines.findLast((line) => line !== 'trace' && line !== '') ?? NOT_INSTALLED;
  return { trace: lines.includes('trace'), running: SERVING.includes(detail), detail };
}

/** Starts all members with this primary. No member may run; the others' data is replaced by the primary's. */
export function formSteps(ctx: ClusterContext, primary: string): readonly MemberStep[] {
  const others = ctx.members(NAME).flatMap(({ name }) => (name === primary ? [] : [name]));
  const onEach = (does: string, text: string): readonly MemberStep[] =>
    [primary, ...others].map((host) => ({ host, does, script: { text, timeout: START_TIMEOUT + 30 } }));
  return [
    ...onEach('stop Valkey and Sentinel', STOP),
    ...onEach(
      `name ${primary} as the primary`,
      sh`runuser -u valkey -- ${MEMBER} seed ${ctx.addressOf(primary, 'internal')}`,
    ),
    ...onEach('start Sentinel', start(SENTINEL)),
    ...onEach('start Valkey', start(SERVER)),
  ];
}

export function start(name: string): string {
  return startUnitScript({ name, startTimeout: START_TIMEOUT });
}

export const STOP = `systemctl stop ${SENTINEL}.service ${SERVER}.service`;
