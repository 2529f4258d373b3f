// From a status of the hosts to what it means: what users cannot do now, and what the loss of anything would cost on top of
// it. The costs are those of `simulate`, asked anew for what has failed and for who holds the addresses. Pure.
import { COMPONENTS } from '../components/registry.gen.ts';
import { isWhole } from '../console/contract/now.ts';
import type { Effect, HostNow, Now, Verdict } from '../console/contract/now.ts';
import type { Status } from '../operations/status/flow.ts';
import type { Capability } from '../model/capability.ts';
import type { Cluster, Host } from '../model/cluster.ts';
import type { CapabilityEffects } from '../model/simulation.ts';
import { predictedFailures, processesOf } from '../operations/simulate/predict.ts';
import { whatIf } from '../simulate/what-if.ts';
import type { WhatIf } from '../simulate/what-if.ts';

/** What has failed, by the names of the failure model, and what that costs. */
interface Failed {
  readonly ask: WhatIf;
  readonly elements: readonly string[];
  readonly lost: readonly Effect[];
  /** What the loss of each thing would cost beside it, once it was asked. */
  readonly costs: Map<string, Effect[]>;
}

type SeenHost = Omit<HostNow, 'outOfUse'>;

export class Judge {
  readonly #cluster: Cluster;
  readonly #twins: boolean;
  readonly #titles = new Map<string, string>(COMPONENTS.map(({ id, title }) => [id, title]));
  readonly #processes: ReadonlyMap<string, readonly string[]>;
  #model: { readonly holders: string; readonly ask: WhatIf } | undefined;
  #failed: Failed | undefined;

  constructor(cluster: Cluster, twins: boolean) {
    this.#cluster = cluster;
    this.#twins = twins;
    this.#processes = processesOf(cluster, COMPONENTS);
  }

  now(status: Status): Omit<Now, 'trouble' | 'alerts'> {
    const failed = this.#failedIn(status);
    this.#failed = failed;
    const seen = this.#cluster.hosts.map((host) => this.#host(host, status, failed));
    const hosts = seen.map((host): HostNow => ({ ...host, outOfUse: outOfUse(host, { status, failed, seen }) }));
    return {
      at: status.at,
      cluster: this.#cluster.name,
      twins: this.#twins,
      verdict: verdictOf(status, hosts, failed.lost),
      lost: [...failed.lost],
      hosts,
      vips: status.vips.map(({ name, address, holders }) => ({ name, address, holders: [...holders] })),
      groups: status.redundancy.map((group) => ({ ...group, title: this.#titleOf(group.component) })),
      lifetimes: status.lifetimes.map((each) => ({ ...each })),
      stateOn: status.stateOn?.host ?? null,
    };
  }

  /** What the loss of `rack/r1` would cost on top of what had failed when `now` was asked last. */
  costOf(element: string): Effect[] {
    return this.#failed === undefined ? [] : costOf(element, this.#failed);
  }

  #host({ name, roles, domains }: Host, status: Status, failed: Failed): SeenHost {
    const away = status.unreachable.find(({ host }) => host === name);
    // Of a host that is away all checks are red, for one reason.
    const red = away === undefined ? status.checks.filter((check) => check.host === name && !check.ok) : [];
    return {
      name,
      roles: [...roles],
      rack: domains['rack'] ?? null,
      state: away !== undefined ? 'away' : status.asking.includes(name) ? 'asking' : red.length > 0 ? 'ill' : 'well',
      since: away?.since ?? null,
      reason: away?.reason ?? null,
      holds: status.vips.filter(({ holders }) => holders.includes(name)).map((vip) => vip.name),
      problems: red.map(({ component, name: check, detail }) => ({
        component,
        title: this.#titleOf(component),
        check,
        detail,
      })),
      ifLost: away === undefined ? costOf(`host/${name}`, failed) : [],
    };
  }

  #failedIn(status: Status): Failed {
    const away = new Set(status.unreachable.map(({ host }) => host));
    const red = status.checks.filter(({ ok, host }) => !ok && !away.has(host));
    const elements = new Set([
      ...[...away].map((host) => `host/${host}`),
      ...red.flatMap(({ host, component }) =>
        (this.#processes.get(component) ?? []).map((process) => `process/${host}/${process}`),
      ),
    ]);
    const ask = this.#askedFor(status);
    const before = this.#failed;
    // As long as nothing else fails, all that was worked out for hundreds of hosts holds.
    if (before?.ask === ask && before.elements.join() === [...elements].join()) return before;
    return failedWith(ask, [...elements]);
  }

  /** The model takes the first of a VIP's hosts for its holder: here it is who holds it now. */
  #askedFor({ vips }: Status): WhatIf {
    const holders = vips.map(({ holder }) => holder ?? '').join();
    if (this.#model?.holders === holders) return this.#model.ask;
    const held = this.#cluster.vips.map((vip, index) => {
      const holder = vips[index]?.holder ?? undefined;
      return holder === undefined ? vip : { ...vip, hosts: [holder, ...vip.hosts.filter((host) => host !== holder)] };
    });
    const ask = whatIf(predictedFailures({ ...this.#cluster, vips: held }, COMPONENTS));
    this.#model = { holders, ask };
    return ask;
  }

  #titleOf(component: string): string {
    return this.#titles.get(component) ?? component;
  }
}

function failedWith(ask: WhatIf, elements: readonly string[]): Failed {
  return { ask, elements, lost: effectsOf(ask(elements)).filter(isLost), costs: new Map() };
}

interface Around {
  readonly status: Status;
  readonly failed: Failed;
  readonly seen: readonly SeenHost[];
}

/** What its absence costs is what would be otherwise if it was there. */
function outOfUse({ name, state }: SeenHost, { status, failed, seen }: Around): HostNow['outOfUse'] {
  const absence = status.outOfUse.find(({ host }) => host === name);
  if (absence === undefined) return null;
  const { since, by } = absence;
  if (state !== 'away') return { since, by, lost: [], needs: [] };
  const { ask, elements, lost } = failed;
  const withIt = failedWith(
    ask,
    elements.filter((element) => element !== `host/${name}`),
  );
  const anyway = new Set(withIt.lost.map(({ capability }) => capability));
  const needs = seen.filter(
    (other) => other.ifLost.some(isWhole) && !costOf(`host/${other.name}`, withIt).some(isWhole),
  );
  return {
    since,
    by,
    lost: lost.map(({ capability }) => capability).filter((capability) => !anyway.has(capability)),
    needs: needs.map((other) => other.name),
  };
}

/** What would be lost beside what is lost already, and how long users would wait for others to take over. */
function costOf(element: string, failed: Failed): Effect[] {
  const cost = failed.costs.get(element) ?? costBeside(element, failed);
  failed.costs.set(element, cost);
  return cost;
}

function costBeside(element: string, { ask, elements, lost }: Failed): Effect[] {
  const before = new Map(lost.map(({ capability, share }) => [capability, share]));
  const then = effectsOf(ask([...elements, element])).filter(
    (effect) => isLost(effect) && effect.share > (before.get(effect.capability) ?? 0),
  );
  const gone = new Set([...before.keys(), ...then.map(({ capability }) => capability)]);
  // What failed before has been taken over: nobody waits for that again.
  const waits = effectsOf(ask([element])).filter((effect) => !isLost(effect) && !gone.has(effect.capability));
  return [...then, ...waits];
}

function isLost({ effect }: Effect): boolean {
  return effect === 'lost';
}

function effectsOf(effects: CapabilityEffects): Effect[] {
  return Object.entries(effects).flatMap(([capability, { state, seconds, part, because }]) => {
    if (state === 'unaffected') return [];
    return [
      {
        capability: capability as Capability,
        effect: state === 'down' ? ('lost' as const) : ('waits' as const),
        seconds: seconds.expected,
        share: part?.share ?? 1,
        why: because[0]?.name ?? '',
      },
    ];
  });
}

function verdictOf({ asking, vips }: Status, hosts: readonly HostNow[], lost: readonly Effect[]): Verdict {
  if (hosts.every(({ state }) => state === 'away')) return 'silent';
  if (lost.some(({ share }) => share === 1)) return 'lost';
  if (asking.length > 0) return 'asking';
  if (vips.some(({ holders }) => holders.length !== 1)) return 'no-address';
  if (lost.length > 0) return 'part-lost';
  return hosts.some(({ ifLost }) => ifLost.some(isWhole)) ? 'exposed' : 'safe';
}
