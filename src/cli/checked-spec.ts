// A spec with all that `check` says about its text: the rules, and what single failures do to its promises.
// Commands that deploy begin with it, so that they refuse exactly what `check` finds critical, before a host is asked.
import type { Cluster } from '../model/cluster.ts';
import { formatPosition } from '../model/error.ts';
import type { Position } from '../model/error.ts';
import type { Finding } from '../model/finding.ts';
import type { LoadedSpec } from '../spec/load.ts';

export const PROMISE_BROKEN = 'simulate.promise-broken';
const DEPLOYS: readonly string[] = ['plan', 'apply', 'rehearse', 'lab up'];

export interface OpenedSpec {
  readonly loaded: LoadedSpec;
  readonly cluster: Cluster;
  /** Why a command that deploys would refuse it, for one that goes on; empty when there is nothing to say. */
  readonly doubts: string;
}

/** For a command, by its name. One that deploys refuses every critical finding; one that only tends the cluster goes on where it can. */
export async function openSpec(command: string, path: string, today?: string): Promise<OpenedSpec> {
  const { requireCluster, requireResolved } = await import('../spec/check.ts');
  if (DEPLOYS.includes(command)) {
    const loaded = await loadChecked(path, today);
    return { loaded, cluster: requireCluster(loaded), doubts: '' };
  }
  const { loadSpec } = await import('../spec/load.ts');
  const loaded = await loadSpec(path);
  return { loaded, cluster: requireResolved(loaded), doubts: doubtsOf(loaded) };
}

function doubtsOf({ findings }: LoadedSpec): string {
  const [first, ...more] = findings.filter(({ severity }) => severity === 'critical');
  if (first === undefined) return '';
  const others = more.length === 0 ? '' : ` (and ${more.length} more)`;
  return `warning: ${formatPosition(first.at)}: ${first.message}${others}\n  apply would refuse this spec: see hastack check\n`;
}

export async function loadChecked(path: string, today?: string, edited?: string): Promise<LoadedSpec> {
  const { loadSpec } = await import('../spec/load.ts');
  const loaded = await loadSpec(path, today, edited);
  return { ...loaded, findings: [...loaded.findings, ...(await sharedPorts(loaded)), ...(await simulated(loaded))] };
}

async function sharedPorts(loaded: LoadedSpec): Promise<readonly Finding[]> {
  const { isCoherent } = await import('../spec/check.ts');
  const { cluster, positionOf } = loaded;
  if (cluster === undefined || !isCoherent(loaded)) return [];
  const { sharedPortFindings } = await import('../operations/check/vip-ports.ts');
  const { acmeVipFindings } = await import('../operations/check/acme-vips.ts');
  return [...sharedPortFindings(cluster, positionOf), ...acmeVipFindings(cluster, positionOf)];
}

async function simulated(loaded: LoadedSpec): Promise<readonly Finding[]> {
  const { isCoherent } = await import('../spec/check.ts');
  const { planned, positionOf } = loaded;
  if (planned === undefined || !isCoherent(loaded)) return [];
  const { idlePromiseFindings, pairFindings, promiseFindings } = await import('../operations/simulate/simulate.ts');
  const pairs = pairFindings(planned, positionOf(['hosts']));
  if (Object.keys(planned.availability.capabilities).length === 0) return pairs;
  const promised = (capability: string): Position => positionOf(['availability', 'capabilities', capability]);
  return [...pairs, ...promiseFindings(planned, promised), ...idlePromiseFindings(planned, promised)];
}
