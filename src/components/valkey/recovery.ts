// Valkey returns by itself with its last primary. If all members were down and that one stays away or has lost its data,
// the sentinels promote nobody (member.sh): the member that wrote last takes over, after the operator has agreed.
import type { ClusterContext } from '../../model/component.ts';
import type { HostView, Recovery, RecoveryOptions, RecoveryStep, RecoveryVerdict } from '../../model/recovery.ts';
import { MEMBER, NAME, SENTINEL, SERVER } from './config.ts';
import { NOT_INSTALLED, START_TIMEOUT, STOP, parseMember, start } from './members.ts';

/** Seconds for the sentinels to find each other, and for a replica to sync. */
const PATIENCE = 90;

export interface ValkeyEvidence {
  readonly running: boolean;
  /** A unit is not even trying to start. */
  readonly stopped: boolean;
  /** Unix time of its last write; undefined without data. */
  readonly written: number | undefined;
  readonly detail: string;
}

const READ = `[ -x ${MEMBER} ] || exit 0
systemctl is-active ${SENTINEL} ${SERVER}
${MEMBER} written
${MEMBER} state 2>&1 || :`;

const TAKE_OVER = `set -e\n${STOP}\nrunuser -u valkey -- ${MEMBER} take-over\n(${start(SENTINEL)})\n(${start(SERVER)})`;

export function valkeyRecovery(ctx: ClusterContext): Recovery<ValkeyEvidence> {
  return {
    id: NAME,
    hosts: ctx.members(NAME).map(({ name }) => name),
    read: () => ({ text: READ, timeout: 30 }),
    parse: (_host, output) => {
      const { running, detail } = parseMember(output);
      const written = /^written (\d+)$/m.exec(output)?.[1];
      const stopped = /^(?:inactive|failed)$/m.test(output);
      return { running, detail, stopped, written: written === undefined ? undefined : Number(written) };
    },
    decide: (views, options) => ({ ...decideValkey(views, options), evidence: views.map(evidenceOf) }),
  };
}

export function decideValkey(
  views: readonly HostView<ValkeyEvidence>[],
  { waited, without }: RecoveryOptions,
): RecoveryVerdict {
  const wanted = views.filter(({ host }) => !without.includes(host));
  const read = wanted.flatMap((each) => (each.read ? [{ host: each.host, ...each.view }] : []));
  const left = wanted.filter((each) => !each.read || !each.view.running).map(evidenceOf);
  const holders = read.filter(({ written }) => written !== undefined);
  const steps = (step: RecoveryStep): RecoveryVerdict => ({ kind: 'steps', steps: [step], warnings: [], left: [] });
  const stopped = holders.find((each) => each.stopped);
  if (stopped !== undefined) {
    const script = { text: `systemctl start --no-block ${SENTINEL} ${SERVER}` };
    return steps({ host: stopped.host, does: 'start Valkey and Sentinel', script });
  }
  const [newest] = holders.toSorted((a, b) => (b.written ?? 0) - (a.written ?? 0));
  const coming = read.some((each) => !each.running && !each.stopped && each.detail !== NOT_INSTALLED);
  if (newest === undefined || !coming) return { kind: 'nothing-to-do', left };
  if (waited < PATIENCE) return { kind: 'wait', reason: left.join('; ') };
  if (read.some(({ running, detail }) => running || detail.startsWith('primary')))
    return { kind: 'nothing-to-do', left };
  const away = wanted.find((each) => !each.read)?.host;
  if (away !== undefined) {
    const reason = `Valkey has no primary, and ${away} may hold the newest measures`;
    return { kind: 'refuse', reason, hint: `bring it back; or go on without what it holds: --without ${away}` };
  }
  return steps({
    host: newest.host,
    does: "make it Valkey's primary",
    script: { text: TAKE_OVER, timeout: START_TIMEOUT + 180 },
    destroys: `the measures that ${newest.host} lacks`,
  });
}

function evidenceOf(each: HostView<ValkeyEvidence>): string {
  if (!each.read) return `${each.host}: Valkey not read: ${each.reason}; power ${each.power}`;
  const { detail, written } = each.view;
  const data = written === undefined ? 'no data' : `last write ${new Date(written * 1000).toISOString()}`;
  return `${each.host}: Valkey: ${detail}; ${data}`;
}
