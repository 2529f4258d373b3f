// Whom the cluster has switched off during a drill, as its members wrote it down. Tries that failed are no fencing.
// Manual: stonith_admin(8) --history
import { listed } from '../../lib/text.ts';
import type { FaultContext } from '../drill.ts';
import { mustRun } from '../hosts.ts';

/** Times are written in the zone of who asks. */
const ASK = `date +%s; TZ=UTC stonith_admin --history '*' --verbose --output-as xml`;

/** Resolves with what is wrong: these hosts were to be fenced, and no others. */
export async function fencedOnly(context: FaultContext, wanted: readonly string[]): Promise<string | undefined> {
  const { hosts, placement, clock, began } = context;
  const witnesses = placement.members('pacemaker').filter((host) => !wanted.includes(host));
  const answers = await Promise.all(witnesses.map(async (host) => mustRun(hosts, host, { text: ASK })));
  const seconds = (clock.monotonic() - began) / 1000;
  const fenced = new Set(answers.flatMap((answer) => fencedWithin(answer, seconds)));
  const wrongly = [...fenced].filter((host) => !wanted.includes(host));
  if (wrongly.length > 0) return `the cluster has fenced ${listed(wrongly)}, where nothing had failed`;
  const spared = wanted.filter((host) => !fenced.has(host));
  return spared.length > 0 ? `the cluster has not fenced ${listed(spared)}` : undefined;
}

function fencedWithin(answer: string, seconds: number): readonly string[] {
  const now = Number.parseInt(answer, 10);
  return [...answer.matchAll(/<fence_event [^>]*>/g)].flatMap(([event]) => {
    const said = (name: string): string => new RegExp(` ${name}="([^"]*)"`).exec(event)?.[1] ?? '';
    const at = Date.parse(`${said('completed').slice(0, 19).replace(' ', 'T')}Z`) / 1000;
    return said('status') === 'success' && said('action') !== 'on' && now - at < seconds ? [said('target')] : [];
  });
}
