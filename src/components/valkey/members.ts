// How the Valkey group is read and formed. A member joins by starting: member.sh asks the sentinels whom to follow.
import type { ClusterContext } from '../../model/component.ts';
import type { MemberGroup, MemberState, MemberStep } from '../../model/member-group.ts';
import { sh } from '../../remote/shell.ts';
import { startUnitScript } from '../../resources/unit-scripts.ts';
import { MEMBER, NAME, SENTINEL, SERVER } from './config.ts';

export const DATA = '/var/lib/valkey/appendonlydir';
/** Seconds: a member loads its data, then copies the primary's. */
export const START_TIMEOUT = 300;

const READ = `for each in ${DATA} /var/lib/valkey/sentinel.conf /var/lib/valkey/dump.rdb; do [ ! -e $each ] || echo trace; done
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

function parseMember(output: string): MemberState {
  const lines = output.trim().split('\n');
  const detail = lines.findLast((line) => line !== 'trace' && line !== '') ?? 'not installed';
  return { trace: lines.includes('trace'), running: detail === 'primary' || detail === 'replica', detail };
}

/** Starts all members with this primary. No member may run; the others' data is replaced by the primary's. */
export function formSteps(ctx: ClusterContext, primary: string): readonly MemberStep[] {
  const others = ctx.members(NAME).flatMap(({ name }) => (name === primary ? [] : [name]));
  const onEach = (does: string, text: string): readonly MemberStep[] =>
    [primary, ...others].map((host) => ({ host, does, script: { text, timeout: START_TIMEOUT + 30 } }));
  const start = (name: string): string => startUnitScript({ name, startTimeout: START_TIMEOUT });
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

export const STOP = `systemctl stop ${SENTINEL}.service ${SERVER}.service`;
