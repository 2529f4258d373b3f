// An address that two hosts hold, or none. Evidence from all balancers; Keepalived is restarted on the one that should
// not have it, one host at a time: at its start it removes the addresses that an earlier life left behind, and then
// takes one only when nobody else announces it. So a start is safe wherever the address is.
// Source: keepalived(8); measured: a killed or frozen Keepalived keeps its address while another host takes it too.
import type { ClusterContext } from '../../model/component.ts';
import type { HostView, Recovery, RecoveryOptions, RecoveryStep, RecoveryVerdict } from '../../model/recovery.ts';
import { sh } from '../../remote/shell.ts';
import { UNIT_STATE, startUnitScript } from '../../resources/unit-scripts.ts';
import { DEAF_STATUS, checkPath } from './config.ts';

/** Elections take less than a second: what lasts longer is no election. */
const CONFIRM_SECONDS = 3;
/** HAProxy may just have been started: its check must pass twice before an address is taken. */
const SETTLE_SECONDS = 10;

export interface BalancerEvidence {
  /** ActiveState of keepalived.service. */
  readonly unit: string;
  /** Its processes exist and are stopped: it neither announces nor gives anything up. */
  readonly frozen: boolean;
  /** HAProxy answers and reaches other hosts, so Keepalived may hold an address. */
  readonly balances: boolean;
  /** It answers, but hears no service of another host. */
  readonly deaf: boolean;
  /** Services that answer here at a VIP of their own. */
  readonly answers: readonly string[];
  /** VIPs that the kernel has now. */
  readonly holds: readonly string[];
}

export interface VipPlan {
  readonly name: string;
  readonly address: string;
  /** Hosts, the preferred one first. */
  readonly order: readonly string[];
  /** The service whose members hold it. */
  readonly service?: string | undefined;
}

type View = HostView<BalancerEvidence>;
type Read = Extract<View, { readonly read: true }>;

export function keepalivedRecovery(ctx: ClusterContext): Recovery<BalancerEvidence> {
  const hosts = ctx.members('keepalived').map((host) => host.name);
  const vips = ctx.cluster.vips.map(({ name, address, service, hosts: order }) => ({ name, address, service, order }));
  return {
    id: 'keepalived',
    hosts,
    read: () => ({ text: readScript(vips), timeout: 20 }),
    parse: (_host, output) => parseBalancer(output),
    decide: (views, options) => ({
      ...decideVips(vips, views, options),
      evidence: vips.map(({ name, address }) => {
        const holders = holdersOf(address, views).map(({ host }) => host);
        return `VIP ${name} (${address}) is held by ${holders.join(' and ') || 'nobody that answers'}`;
      }),
    }),
  };
}

function readScript(vips: readonly VipPlan[]): string {
  const addresses = vips.map(({ address }) => address);
  const services = [...new Set(vips.flatMap(({ service }) => service ?? []))];
  return `${UNIT_STATE}
printf 'unit %s\\n' "$(unit_state keepalived.service)"
case "$(ps -o stat= -C keepalived 2>/dev/null)" in *T*) echo frozen ;; esac
check=0
${checkPath({})} 2>/dev/null || check=$?
case $check in 0) echo balances ;; ${DEAF_STATUS}) echo deaf ;; esac
${services.map((service) => `! ${checkPath({ service })} 2>/dev/null || echo 'answers ${service}'\n`).join('')}here=$(ip -o address show)
${sh`for address in ${addresses}`}; do
  case "$here" in *" $address/"*) printf 'holds %s\\n' "$address" ;; esac
done
`;
}

export function parseBalancer(output: string): BalancerEvidence {
  const lines = output.split('\n');
  const after = (head: string): readonly string[] =>
    lines.filter((line) => line.startsWith(`${head} `)).map((line) => line.slice(head.length + 1));
  return {
    unit: after('unit')[0] ?? 'unknown',
    frozen: lines.includes('frozen'),
    balances: lines.includes('balances'),
    deaf: lines.includes('deaf'),
    answers: after('answers'),
    holds: after('holds'),
  };
}

export function decideVips(
  vips: readonly VipPlan[],
  views: readonly View[],
  options: RecoveryOptions,
): RecoveryVerdict {
  const moves = [
    ...views.flatMap((view) => (view.read ? lame(view) : [])),
    ...vips.flatMap((vip) => ofVip(vip, views, options)),
  ];
  const left = moves.flatMap((move) => ('left' in move ? [move.left] : []));
  const [first, ...rest] = moves.flatMap((move) => ('step' in move ? [move.step] : []));
  if (first !== undefined) return { kind: 'steps', steps: [first, ...once(first, rest)], warnings: [], left };
  const [wait] = moves.flatMap((move) => ('wait' in move ? [move.wait] : []));
  return wait === undefined ? { kind: 'nothing-to-do', left } : { kind: 'wait', reason: wait };
}

type Move = { readonly step: RecoveryStep } | { readonly wait: string } | { readonly left: string };

/** One restart may be wanted for two addresses. */
function once(first: RecoveryStep, rest: readonly RecoveryStep[]): readonly RecoveryStep[] {
  const seen = new Set([first.host]);
  return rest.filter(({ host }) => !seen.has(host) && seen.add(host));
}

/** Whatever it holds: nobody can rely on it. */
function lame({ host, view }: Read): readonly Move[] {
  if (view.frozen) return [{ step: restartStep(host, 'is frozen') }];
  if (['inactive', 'failed'].includes(view.unit)) return [{ step: restartStep(host, 'does not run') }];
  return [];
}

function holdersOf(address: string, views: readonly View[]): readonly Read[] {
  return views.filter((view): view is Read => view.read && view.view.holds.includes(address));
}

function ofVip(vip: VipPlan, views: readonly View[], options: RecoveryOptions): readonly Move[] {
  const { waited } = options;
  const holders = holdersOf(vip.address, views);
  if (holders.length === 1) return [];
  if (holders.length === 0) return heldByNone(vip, views, options);
  const names = holders.map(({ host }) => host).join(' and ');
  if (waited < CONFIRM_SECONDS) return [{ wait: `the VIP ${vip.name} is held by ${names}` }];
  const byRank = holders.toSorted((a, b) => vip.order.indexOf(a.host) - vip.order.indexOf(b.host));
  const keeper = byRank.find(({ view }) => isSound(vip, view)) ?? byRank[0];
  return [
    ...byRank
      .filter((each) => each !== keeper)
      .map(({ host }) => ({ step: restartStep(host, `holds the VIP ${vip.name} beside ${keeper?.host ?? ''}`) })),
    {
      left: `when both take the VIP ${vip.name} again, their VRRP adverts do not arrive: VRRP (protocol 112) must pass`,
    },
  ];
}

function isSound({ service }: VipPlan, { unit, frozen, balances, answers }: BalancerEvidence): boolean {
  return unit === 'active' && !frozen && (service === undefined ? balances : answers.includes(service));
}

function heldByNone(vip: VipPlan, views: readonly View[], { waited, without }: RecoveryOptions): readonly Move[] {
  // One that the operator does not reach may serve the clients well.
  const hidden = views
    .filter(({ host }) => vip.order.includes(host) && !without.includes(host))
    .filter((view) => !view.read && view.power !== 'off')
    .map(({ host }) => host);
  const reason = `no host that answers holds the VIP ${vip.name}`;
  if (hidden.length > 0) return [{ left: `${reason}; ${hidden.join(' or ')}, which cannot be reached, may` }];
  const read = vip.order.flatMap((host) => views.filter((view): view is Read => view.read && view.host === host));
  const sound = read.find(({ view }) => isSound(vip, view));
  // One takes it as soon as there is a database or an API to lead to. Until then no restart helps.
  if (sound === undefined && vip.service === undefined && read.some(({ view }) => view.deaf)) return [];
  if (waited < SETTLE_SECONDS) return [{ wait: reason }];
  if (sound !== undefined) return [{ step: restartStep(sound.host, `leaves the VIP ${vip.name} to nobody`) }];
  if (vip.service !== undefined) return [{ left: `${reason}, because ${vip.service} answers on none` }];
  const [first] = read;
  return first === undefined ? [{ left: reason }] : [{ step: restartHaproxyStep(first.host) }];
}

/** A frozen one does not end by being asked. What it leaves behind is removed by the start. */
function restartStep(host: string, why: string): RecoveryStep {
  return {
    host,
    does: `restart Keepalived, which ${why}`,
    script: {
      timeout: 90,
      text: `timeout 10 systemctl stop keepalived.service </dev/null || systemctl kill --signal=KILL keepalived.service 2>/dev/null || :
${startUnitScript({ name: 'keepalived', startTimeout: 60 })}`,
    },
  };
}

/** Nobody reaches anything through it anyway. */
function restartHaproxyStep(host: string): RecoveryStep {
  return {
    host,
    does: 'restart HAProxy: it answers on no host, so none may hold an address',
    script: {
      timeout: 90,
      text: `timeout 10 systemctl stop haproxy.service </dev/null || systemctl kill --signal=KILL haproxy.service 2>/dev/null || :
${startUnitScript({ name: 'haproxy', startTimeout: 60 })}`,
    },
  };
}
