// A snapshot of the running first instance becomes an active image, and the guest is not restarted by it.
import { isStatus } from '../../../openstack/api-error.ts';
import type { Session } from '../../../openstack/session.ts';
import { awaitState, need } from '../bench.ts';
import type { VerifyStep } from '../step.ts';
import { serverAction, settled } from './instances.ts';
import { BOOT_ID, instance, onInstance, untilItAnswers } from './reach.ts';

export const snapshotStep: VerifyStep = {
  name: 'snapshot',
  services: ['nova', 'glance'],
  after: ['from-outside'],
  deadlineSeconds: 720,
  act: async (bench, signal) => {
    const { id } = instance(bench, 0);
    const before = await onInstance(bench, { index: 0, text: BOOT_ID }, signal);
    const body = { createImage: { name: bench.name('snapshot') } };
    const { image_id: image } = await serverAction<{ readonly image_id: string }>(bench, { id, body }, signal);
    // Nova deletes the image of a snapshot that fails, so the instance's task is followed first.
    await settled(bench, { id, what: 'the snapshot', seconds: 600 }, signal);
    const { size } = await awaitState(bench, {
      what: 'the snapshot to be active',
      seconds: 60,
      signal,
      look: async () => readImage(need(bench, 'user'), image, signal),
      until: ({ status }) => status === 'active' || `it is ${status}`,
    });
    if (!size) throw new Error('the snapshot is empty');
    const after = await untilItAnswers(bench, { index: 0, text: BOOT_ID, seconds: 60 }, signal);
    if (after !== before) throw new Error('the instance was restarted during its snapshot');
    return `an image of ${Math.ceil(size / 2 ** 20)} MiB from the running instance`;
  },
};

interface Image {
  readonly status: string;
  readonly size: number | null;
}

async function readImage(user: Session, id: string, signal: AbortSignal): Promise<Image> {
  try {
    return await user.request<Image>('image', { path: `/images/${id}`, signal });
  } catch (cause) {
    if (!isStatus(cause, 404)) throw cause;
    throw new Error("Nova discarded the snapshot; nova-compute's log says why", { cause });
  }
}
