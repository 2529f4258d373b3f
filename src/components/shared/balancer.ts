// How the balancers check servers: the lines of haproxy.cfg that say so, which components/haproxy renders, and what they
// mean in seconds when a server falls silent. In this room because the failure rules of every API are made of them.
// Manual: https://docs.haproxy.org/3.0/configuration.html, "inter", "fastinter", "fall", "timeout check"
import type { HaproxySection } from '../../formats/haproxy-cfg-write.ts';
import { mergeHaproxyOverrides } from '../../formats/keyword-overrides.ts';
import type { EndpointContribution } from '../../model/component.ts';
import type { FaultKind, Interruption } from '../../model/failure.ts';
import { seconds } from '../../model/seconds.ts';
import type { TimerContext } from './timers.ts';

type Line = readonly string[];
type Endpoint = Pick<EndpointContribution, 'name' | 'balance' | 'check' | 'timeouts'>;

/**
 * For APIs whose requests wait for others, seconds: a few of them keep every worker busy, and then the check waits too.
 * That must neither take the server out nor cut what it is working on. `fastinter` in milliseconds, so that a frozen one
 * is still out within 5 s.
 */
export const BUSY = { check: 1.5, fastinter: 500, cutSessionsAfter: 30 } as const;

/** Milliseconds, and numbers of checks: of every backend that says nothing else. */
export const CHECK = { inter: 1000, fastinter: 300, downinter: 1000, timeout: 1000, fall: 2, rise: 2 } as const;

/**
 * Of the one server that all clients are on, and of those that stand in for it. Everybody waits until it is given up, so it
 * is asked twice as often; and one more time, because two lost packets must not move everybody to another server.
 */
const WRITER = { inter: 500, fastinter: 100, timeout: 700, fall: 3 } as const;

/**
 * Of users' connections and of checks. Between hosts that live it takes a millisecond; towards one that is dead, whoever
 * waits for less than a second is then still served by another.
 */
export const CONNECT_TIMEOUT_MS = 250;
export const CONNECT_TIMEOUT: Line = ['timeout', 'connect', `${CONNECT_TIMEOUT_MS}ms`];

export const DEFAULT_CHECKS: readonly Line[] = [
  ['timeout', 'check', `${CHECK.timeout}ms`],
  `default-server inter ${CHECK.inter}ms fastinter ${CHECK.fastinter}ms downinter ${CHECK.downinter}ms fall ${CHECK.fall} rise ${CHECK.rise}`.split(
    ' ',
  ),
];

/** What a backend says for itself. None of it is on the `server` lines, where it would defeat an override of `default-server`. */
export function backendChecks({ balance, check, timeouts }: Endpoint): readonly Line[] {
  if (balance === 'first-is-writer') {
    const { inter, fastinter, fall, timeout } = WRITER;
    return [
      ['timeout', 'check', `${timeout}ms`],
      `default-server inter ${inter}ms fastinter ${fastinter}ms fall ${fall}`.split(' '),
    ];
  }
  const every = check.kind === 'http' ? check.every : undefined;
  const intervals = [
    ...(timeouts?.check === undefined ? [] : ['fastinter', `${BUSY.fastinter}ms`]),
    // Also while it is down: a host that is too busy to answer would get a costly check every second, and stay so.
    ...(every === undefined ? [] : ['inter', `${every}s`, 'downinter', `${every}s`]),
  ];
  return [
    ...(timeouts?.check === undefined ? [] : [['timeout', 'check', `${timeouts.check * MS}ms`]]),
    ...(intervals.length === 0 ? [] : [['default-server', ...intervals]]),
  ];
}

/** What shortens the time that a silent server costs. */
export function fasterChecks({ name, balance }: Pick<Endpoint, 'name' | 'balance'>): string {
  const { inter, fastinter, fall, timeout } = balance === 'first-is-writer' ? WRITER : CHECK;
  return `checks that come more often and give up sooner, where no server is ever slow: config: { haproxy.cfg: { backend ${name}: { default-server: inter ${inter / 2}ms fastinter ${fastinter}ms fall ${fall}, timeout check: ${timeout / 2}ms } } }`;
}

/** What a server costs that no longer answers, by how it fell silent. */
export type SilentServer = Readonly<Record<Extract<FaultKind, 'process-frozen' | 'host-power'>, Interruption>>;

/**
 * The kernel of a frozen one still accepts the check, which then waits for an answer; a dead host accepts nothing.
 * Without an endpoint: of a service that this version does not deploy, checked like most.
 */
export function silentServer(ctx: TimerContext, endpoint?: Endpoint): SilentServer {
  const checks = renderedChecks(ctx, endpoint);
  const measured = 'measured 2.5 to 3 s with 1 s, 0.3 s, 2, 1 s';
  return {
    'process-frozen': slowest(checks, ({ answer }) => answer, {
      name: 'HAProxy sees the server not answering',
      source: `haproxy.cfg inter, fastinter, fall, timeout check; ${measured}`,
    }),
    'host-power': slowest(checks, ({ connect }) => connect, {
      name: 'HAProxy sees the server not accepting',
      source: `haproxy.cfg inter, fastinter, fall, timeout connect; ${measured}`,
    }),
  };
}

/** Milliseconds, and a number of checks. */
interface Checks {
  readonly inter: number;
  readonly fastinter: number;
  readonly fall: number;
  /** How long a check waits for a connection, and then for an answer. */
  readonly connect: number;
  readonly answer: number;
}

const MS = 1000;

/** The check that runs, then as many as it takes, each until it gives up; the balancer that is slowest counts. */
function slowest(
  checks: readonly Checks[],
  patience: (check: Checks) => number,
  { name, source }: { readonly name: string; readonly source: string },
): Interruption {
  const all = checks.map((check) => {
    const [inter, next, each] = [check.inter / MS, check.fastinter / MS, patience(check) / MS];
    const rest = (check.fall - 1) * (next + each);
    return seconds(rounded(each + rest - next), rounded(inter / 2 + each + rest), rounded(inter + each + rest + next));
  });
  const most = all.reduce((a, b) => (b.expected > a.expected ? b : a));
  return { terms: [{ name, seconds: most, source }] };
}

/** From the lines as they stand in haproxy.cfg of each host, with what the spec changes in them. */
function renderedChecks({ cluster }: TimerContext, endpoint?: Endpoint): readonly Checks[] {
  const sections: readonly HaproxySection[] = [
    { keyword: 'defaults', lines: [CONNECT_TIMEOUT, ...DEFAULT_CHECKS] },
    {
      keyword: 'backend',
      name: endpoint?.name ?? '',
      lines: endpoint === undefined ? [] : backendChecks(endpoint),
    },
  ];
  const { all, hosts } = cluster.overrides;
  const everywhere = mergeHaproxyOverrides(sections, all['haproxy.cfg'] ?? {});
  const own = cluster.hosts.map(({ name }) => hosts[name]?.['haproxy.cfg']).filter((changes) => changes !== undefined);
  return [everywhere, ...own.map((changes) => mergeHaproxyOverrides(everywhere, changes))].map((merged) =>
    checksOf(merged.filter(({ keyword, name }) => keyword === 'defaults' || name === (endpoint?.name ?? ''))),
  );
}

/** A later line counts more; what none says is HAProxy's own. */
function checksOf(sections: readonly HaproxySection[]): Checks {
  const lines = sections.flatMap((section) => section.lines);
  const last = (name: string): string | undefined =>
    lines
      .filter(([keyword]) => keyword === 'default-server' || keyword === 'server')
      .flatMap((words) => (words.includes(name) ? [words[words.indexOf(name) + 1]] : []))
      .at(-1);
  const timeout = (kind: string): number | undefined =>
    milliseconds(lines.filter(([keyword, which]) => keyword === 'timeout' && which === kind).at(-1)?.[2]);
  const inter = milliseconds(last('inter')) ?? 2000;
  return {
    inter,
    fastinter: milliseconds(last('fastinter')) ?? inter,
    fall: Number(last('fall') ?? 3),
    connect: Math.min(timeout('connect') ?? inter, inter),
    answer: timeout('check') ?? inter,
  };
}

const UNITS: Readonly<Record<string, number>> = { us: 0.001, ms: 1, '': 1, s: 1000, m: 60_000, h: 3_600_000 };

/** `300ms`, `2s`, `1500` */
function milliseconds(text: string | undefined): number | undefined {
  const parts = /^(\d+)(us|ms|s|m|h|)$/.exec(text ?? '');
  return parts === null ? undefined : Number(parts[1]) * (UNITS[parts[2] ?? ''] ?? 1);
}

/** Binary sums of decimal seconds. */
function rounded(value: number): number {
  return Number(value.toFixed(3));
}
