// The user resizes the first instance to a flavor with more memory and confirms; the guest must boot and answer.
// A resize takes the path of a cold migration, which needs SSH between compute hosts where live migration does not.
import { need } from '../bench.ts';
import type { Bench } from '../bench.ts';
import type { VerifyStep } from '../step.ts';
import { COMPUTE_VERSION, serverAction, settled } from './instances.ts';
import { instance, onInstance, untilItAnswers } from './reach.ts';

const MORE_MIB = 64;
/** Memory must be a multiple of the page size, which may be 1 GiB. */
const MORE_MIB_WITH_HUGE_PAGES = 1024;

export const resizeStep: VerifyStep = {
  name: 'resize',
  services: ['nova'],
  after: ['from-outside'],
  deadlineSeconds: 900,
  act: async (bench, signal) => {
    const { id } = instance(bench, 0);
    const flavor = await largerFlavor(bench, signal);
    const before = await settled(bench, { id, what: 'the instance to be idle', seconds: 60 }, signal);
    await onInstance(bench, { index: 0, text: 'sync' }, signal);
    await serverAction(bench, { id, body: { resize: { flavorRef: flavor.id } } }, signal);
    const resized = await settled(bench, { id, what: 'the resize', seconds: 420, or: 'VERIFY_RESIZE' }, signal);
    if (resized.status === 'ACTIVE' && resized.flavor?.ram !== flavor.ram)
      throw new Error('Nova rolled the resize back; `hastack doctor` looks for the reason in its logs');
    // With resize_confirm_window, Nova may have confirmed it already.
    if (resized.status !== 'ACTIVE') await serverAction(bench, { id, body: { confirmResize: null } }, signal);
    const after = await settled(bench, { id, what: 'the resize to be confirmed', seconds: 120 }, signal);
    await untilItAnswers(bench, { index: 0, text: 'hostname' }, signal);
    const [from, to] = [before, after].map((server) => server['OS-EXT-SRV-ATTR:host']);
    return `${before.flavor?.ram} to ${after.flavor?.ram} MiB, ${from === to ? `on ${to}` : `${from} to ${to}`}`;
  },
};

interface Flavor {
  readonly id: string;
  readonly ram: number;
  readonly vcpus: number;
  readonly disk: number;
  readonly swap?: number | '';
  readonly 'OS-FLV-EXT-DATA:ephemeral'?: number;
  readonly extra_specs?: Readonly<Record<string, string>>;
}

/** Otherwise the same as the instance's, which may be one of the cloud's own. */
async function largerFlavor(bench: Bench, signal: AbortSignal): Promise<Flavor> {
  const admin = need(bench, 'admin');
  const call = { version: COMPUTE_VERSION, signal };
  const { flavor: old } = await admin.request<{ readonly flavor: Flavor }>('compute', {
    ...call,
    path: `/flavors/${encodeURIComponent(need(bench, 'flavorId'))}`,
  });
  const specs = old.extra_specs ?? {};
  const wanted = {
    name: bench.name('larger'),
    ram: old.ram + ('hw:mem_page_size' in specs ? MORE_MIB_WITH_HUGE_PAGES : MORE_MIB),
    vcpus: old.vcpus,
    disk: old.disk,
    swap: Number(old.swap ?? 0),
    'OS-FLV-EXT-DATA:ephemeral': old['OS-FLV-EXT-DATA:ephemeral'] ?? 0,
  };
  const post = { ...call, method: 'POST' } as const;
  const { flavor } = await admin.request<{ readonly flavor: Flavor }>('compute', {
    ...post,
    path: '/flavors',
    body: { flavor: wanted },
  });
  if (Object.keys(specs).length > 0)
    await admin.request('compute', {
      ...post,
      path: `/flavors/${flavor.id}/os-extra_specs`,
      body: { extra_specs: specs },
    });
  return flavor;
}
