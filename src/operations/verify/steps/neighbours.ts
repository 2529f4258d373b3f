// For drills that lose a compute host: more instances on the host of the first one, each with a volume and a floating address.
// The first one is the most important. The second one of `verify` is not among them, and stays with its host.
import { need } from '../bench.ts';
import type { Bench } from '../bench.ts';
import type { VerifyStep } from '../step.ts';
import { boot } from './instances.ts';
import { moveLive } from './migration.ts';
import { floatingAddressFor, instance } from './reach.ts';

const NAMES = ['three', 'four', 'five', 'six'];

export const neighboursStep: VerifyStep = {
  name: 'neighbours',
  services: ['nova', 'neutron', 'cinder'],
  after: ['from-outside'],
  deadlineSeconds: 600,
  act: async (bench, signal) => {
    const tell = async (index: 0 | 1, metadata: Readonly<Record<string, string>>) =>
      need(bench, 'user').request('compute', {
        method: 'POST',
        path: `/servers/${instance(bench, index).id}/metadata`,
        body: { metadata },
        signal,
      });
    await Promise.all([tell(0, { HA_Priority: '10' }), tell(1, { HA_Enabled: 'False' })]);
    await bootNeighbours(
      bench,
      NAMES.map(() => instance(bench, 0).host),
      signal,
    );
    return `${NAMES.length} more on ${instance(bench, 0).host}, each with a volume`;
  },
};

/** For random drills: one such instance on each of up to four other hosts, so that a fault is likely to hit a writer. */
export function writersStep(hosts: readonly string[]): VerifyStep {
  return {
    ...neighboursStep,
    name: 'writers',
    act: async (bench, signal) => {
      const first = instance(bench, 0).host;
      const others = hosts.filter((host) => host !== first).slice(0, NAMES.length);
      await bootNeighbours(bench, others, signal);
      return `an instance with a volume on ${[first, ...others].join(', ')}`;
    },
  };
}

async function bootNeighbours(bench: Bench, hosts: readonly string[], signal: AbortSignal): Promise<void> {
  // Nothing may still be made when the clean-up after a failure begins.
  const made = await Promise.allSettled(
    hosts.map(async (to, index) => neighbour(bench, { name: bench.name(NAMES[index] ?? to), to }, signal)),
  );
  bench.made.neighbours = made.map((each) => {
    if (each.status === 'rejected') throw each.reason;
    return each.value;
  });
}

/** Resolves with its floating address. Users cannot name a host, so the administrator moves it. */
async function neighbour(
  bench: Bench,
  { name, to }: { name: string; to: string },
  signal: AbortSignal,
): Promise<string> {
  const disks = [
    { source_type: 'image', destination_type: 'local', uuid: need(bench, 'imageId'), boot_index: 0 },
    { source_type: 'blank', destination_type: 'volume', volume_size: 1 },
  ];
  const { id, host, portId } = await boot(bench, { name, also: { block_device_mapping_v2: disks } }, signal);
  if (host !== to) await moveLive(bench, { id, from: host, to }, signal);
  return floatingAddressFor(bench, portId, signal);
}
