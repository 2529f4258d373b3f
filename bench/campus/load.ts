// What the control plane holds and uses: memory, CPU time, connections and queues.
import { join } from 'node:path';
import { memoryOf } from '../../src/lab/cgroup.ts';
import { cpuSeconds, unifiedRoot } from '../lib/measure.mjs';
import { CONTROLLERS } from './site.ts';
import type { Site } from './site.ts';

/** A multiple of Nova's periodic tasks, which run each minute. */
const IDLE_SECONDS = 60;
const PORTS = { database: 3306, messaging: 5671, cache: 11211, southbound: 6642 };

const HOSTS = [...CONTROLLERS, 'aux1'];

/** Sums over the hosts of the control plane. */
export async function noteLoad(site: Site, name: string): Promise<void> {
  const { cgroup } = (await site.lab()).names;
  const used = (): number => sum(HOSTS.map((host): number => cpuSeconds(join(unifiedRoot(), cgroup, host))));
  const before = used();
  await new Promise((done) => setTimeout(done, IDLE_SECONDS * 1000));
  const cores = (used() - before) / IDLE_SECONDS;
  const memory = await Promise.all(HOSTS.map(async (host) => memoryOf(cgroup, host)));
  const connections = await Promise.all(
    Object.entries(PORTS).map(async ([service, port]) => {
      const count = `ss -Htn state established "( sport = :${port} and src $(getent hosts $(hostname) | cut -d' ' -f1) )" | wc -l`;
      return [service, sum(await Promise.all(HOSTS.map(async (host) => Number(await site.on(host, count)))))];
    }),
  );
  const queues = (await replicatedQueues(site)).length;
  site.note(name, { cores, memoryMiB: sum(memory), ...Object.fromEntries(connections), queues });
}

/** Quorum queues and streams, sorted. */
export async function replicatedQueues(site: Site): Promise<readonly string[]> {
  const list = `for vhost in $(rabbitmqctl -q --no-table-headers list_vhosts); do rabbitmqctl -q --no-table-headers list_queues -p "$vhost" name type; done`;
  return (await site.on('ctl1', list))
    .split('\n')
    .filter((line) => /\t(quorum|stream)$/.test(line))
    .toSorted();
}

function sum(values: readonly number[]): number {
  return values.reduce((total, each) => total + each, 0);
}
