// What the failure rules of services are given that no component of this version deploys yet, and the shapes that
// many of them share. When a component for a service appears, its own rule is taken and the one here goes away.
import type { Cluster, ServiceOptions } from '../../model/cluster.ts';
import { hostsWithRole } from '../../model/cluster.ts';
import type { FailureRule, Interruption, PlacedRule, Term } from '../../model/failure.ts';
import { atLeast } from '../../model/failure.ts';

export interface RuleContext {
  readonly cluster: Cluster;
  readonly service: string;
  /** Hosts the service runs on. */
  readonly hosts: readonly string[];
  readonly options: ServiceOptions;
  /** How long the balancers need to see that a server is silent, from their configuration. */
  readonly silentServer: FailureRule['interruption'];
  /** Seconds of priority-fencing-delay, which only a pair without a third party has. */
  readonly fencingDelay: number;
}

export type ServiceRules = (ctx: RuleContext) => readonly PlacedRule[];

interface Named {
  readonly id: string;
  readonly title: string;
}

/** An API on several hosts behind the balancers; a killed one refuses connections, which costs nobody a request. */
export function api(ctx: RuleContext, named: Named, rule: Partial<FailureRule>): PlacedRule {
  return placed(ctx, named, {
    needs: atLeast(1),
    uses: ['internal'],
    vip: textOption(ctx, 'vip') ?? 'public',
    interruption: { 'process-killed': { terms: [] }, ...ctx.silentServer },
    ...rule,
  });
}

export function placed(ctx: RuleContext, { id, title }: Named, rule: FailureRule): PlacedRule {
  const advisory = !(ctx.cluster.onlyPlanned ?? []).includes(ctx.service);
  return { id, title, hosts: ctx.hosts, deployable: false, advisory, ...rule };
}

export function interruption(...terms: readonly Term[]): Interruption {
  return { terms };
}

/** Options are checked by the schema; what is not a text is none. */
export function textOption({ options }: Pick<RuleContext, 'options'>, name: string): string | undefined {
  const value = options[name];
  return typeof value === 'string' ? value : undefined;
}

/** On the compute hosts, wherever the rest of its service is. */
export function onComputeHosts(ctx: RuleContext, named: Named, rule: FailureRule): PlacedRule {
  const hosts = hostsWithRole(ctx.cluster, 'compute').map((host) => host.name);
  const deployable = !(ctx.cluster.onlyPlanned ?? []).includes(ctx.service);
  return { ...placed(ctx, named, rule), hosts, deployable };
}
