// How Galera fails. The terms are the timers in my-cnf.ts and haproxy.cfg, with what the spec changes in them. Measured:
// power-off of any member 2.3 to 2.7 s at the database; of the writer 2.5 to 3.4 s through HAProxy, whichever is slower.
import { mariadbName } from '../../formats/overrides.ts';
import { parseProviderOptions } from '../../formats/wsrep-provider-options.ts';
import type { ClusterContext } from '../../model/component.ts';
import type { FailureRule, Interruption, Term } from '../../model/failure.ts';
import { majority } from '../../model/failure.ts';
import { seconds } from '../../model/seconds.ts';
import { CONNECT_TIMEOUT_MS, fasterChecks, silentServer } from '../shared/balancer.ts';
import { overriddenValues } from '../shared/timers.ts';
import { vipCheckTimers } from '../shared/vip-check.ts';
import { ownVip } from '../shared/vips.ts';
import { CUT_SESSIONS_AFTER, endpoint, preferredWriter } from './endpoint.ts';
import { evsTimers } from './my-cnf.ts';

export interface EvictionTimers {
  readonly suspect: number;
  readonly checkPeriod: number;
  readonly joinRetrans: number;
}

/** What Galera takes where `wsrep_provider_options` is replaced and says nothing. Source: gcomm/src/defaults.cpp */
const DEFAULTS: EvictionTimers = { suspect: 5, checkPeriod: 0.5, joinRetrans: 1 };

export function galeraFailure(ctx: ClusterContext): FailureRule {
  const evicted = eviction(ctx);
  const writer = preferredWriter(ctx);
  return {
    needs: majority,
    ...(writer === undefined ? {} : { writer }),
    interruption: {
      'process-killed': evicted,
      'process-frozen': evicted,
      'host-power': evicted,
      'host-isolated': evicted,
      'nic-cut': evicted,
    },
    handover: ownVip(ctx, 'galera') === undefined ? handover(ctx) : vipMoves(ctx),
  };
}

/** Whichever member falls silent: what commits waits until the others have put it out. */
function eviction(ctx: ClusterContext): Interruption {
  const evs = evictionTimers(ctx);
  return {
    terms: [
      {
        name: 'the other members suspect the silent one, at their next check after the timeout',
        seconds: seconds(evs.suspect, evs.suspect + evs.checkPeriod / 2, evs.suspect + evs.checkPeriod),
        source: 'my.cnf wsrep_provider_options evs.suspect_timeout, evs.inactive_check_period',
      },
      {
        name: 'the survivors agree on a new view',
        seconds: seconds(0, evs.joinRetrans, 1 + evs.joinRetrans),
        source: 'my.cnf wsrep_provider_options evs.join_retrans_period',
      },
    ],
    improve:
      'nothing that is worth it: evs.suspect_timeout=PT1S shortens the pause, but evicts members that only stall',
  };
}

/**
 * Clients of the writer find another member when the balancers have seen it down. One that was killed refuses
 * connections and fails its check at once: that is over before the eviction.
 */
function handover({ cluster }: ClusterContext): FailureRule['interruption'] {
  const silent = silentServer({ cluster }, endpoint);
  const retried: Term = {
    name: 'who was just connecting to the lost member tries again',
    // HAProxy pauses for as long again before it tries the same address a second time.
    seconds: seconds(0, 0, (2 * CONNECT_TIMEOUT_MS) / 1000),
    source: 'haproxy.cfg timeout connect',
  };
  const cut: Term = {
    name: 'open sessions on the frozen member hang until they are cut; new ones go elsewhere',
    seconds: seconds(0, 0, CUT_SESSIONS_AFTER + 1),
    source: 'hastack-cut-stale-sessions, once a second',
  };
  const then = (seen: Interruption, next: Term): Interruption => ({
    terms: [...seen.terms, next],
    improve: fasterChecks(endpoint),
  });
  return {
    'process-frozen': then(silent['process-frozen'], cut),
    'host-power': then(silent['host-power'], retried),
  };
}

/** The members hold the VIP themselves: who no longer answers there loses it. A dead host is missed by the others. */
function vipMoves(ctx: ClusterContext): FailureRule['interruption'] {
  const { interval, timeout, fall } = vipCheckTimers(ctx, 'galera');
  const moved = (each: number): Interruption => ({
    terms: [
      {
        name: 'Keepalived sees that the member does not answer, and another one takes the VIP',
        seconds: seconds((fall - 1) * each, fall * each, (fall + 1) * each + timeout),
        source: 'keepalived.conf vrrp_script interval, timeout, fall',
      },
    ],
  });
  return { 'process-killed': moved(interval), 'process-frozen': moved(interval + timeout) };
}

/** Seconds, as the members will have them. Overriding the line replaces all of it. */
export function evictionTimers(ctx: Pick<ClusterContext, 'cluster'>): EvictionTimers {
  const lines = ['galera', 'mariadbd', 'mariadb', 'mysqld', 'server'].flatMap((section) =>
    overriddenValues(ctx, { file: 'my.cnf', section, option: 'wsrep_provider_options' }, mariadbName),
  );
  if (lines.length === 0) return evsTimers(ctx.cluster);
  const all = lines.map((line) => {
    const { options } = parseProviderOptions(String(line));
    const given = (name: string): number | undefined =>
      isoSeconds(options.find(({ key }) => key === `evs.${name}`)?.value ?? '');
    return {
      suspect: given('suspect_timeout') ?? DEFAULTS.suspect,
      checkPeriod: given('inactive_check_period') ?? DEFAULTS.checkPeriod,
      joinRetrans: given('join_retrans_period') ?? DEFAULTS.joinRetrans,
    };
  });
  // Of members that differ, the one that waits longest.
  return all.reduce((slow, each) => (each.suspect > slow.suspect ? each : slow));
}

/** `PT2S`, `PT1M30S`, `PT0.3S` */
function isoSeconds(text: string): number | undefined {
  const parts = /^PT(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?$/.exec(text);
  return parts === null ? undefined : Number(parts[1] ?? 0) * 60 + Number(parts[2] ?? 0);
}
