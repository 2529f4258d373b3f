// What instances boot that hastack makes itself: --image and --ssh-user, or a small image made on this machine.
import { HastackError } from '../model/error.ts';
import type { GuestImage } from '../operations/verify/bench.ts';
import type { RunInput } from '../run/run.ts';

export interface ImageFlags {
  readonly image?: string;
  readonly sshUser?: string;
}

export const word = (placeholder: string, brief: string) =>
  ({ kind: 'parsed', parse: (text: string) => text, optional: true, placeholder, brief }) as const;

export const imageFlags = {
  image: word('FILE', "Boot this image (.qcow2 or raw) instead of hastack's test image"),
  sshUser: word('NAME', 'SSH user of that image; root unless given'),
};

/** The user's, or the lab's own: made at first use, which needs root and a Debian mirror. */
export async function imageFor({ image, sshUser }: ImageFlags, input: RunInput): Promise<GuestImage | undefined> {
  if (image !== undefined) {
    return { file: image, format: image.endsWith('.qcow2') ? 'qcow2' : 'raw', user: sshUser ?? 'root' };
  }
  if (!('glance' in input.cluster.services)) return undefined;
  const [{ openLab }, { guestImage }] = await Promise.all([
    import('../lab/context.ts'),
    import('../lab/guest-image.ts'),
  ]);
  const { cluster, stateRoot: stateDir, clock, random } = input;
  try {
    return { file: await guestImage(await openLab({ cluster, stateDir, clock, random })), format: 'raw', user: 'root' };
  } catch (cause) {
    if (!(cause instanceof HastackError)) throw cause;
    throw new HastackError({
      code: 'environment',
      message: `there is no image to boot: ${cause.message}`,
      hint: `name one with --image FILE, or: ${cause.hint}`,
      cause,
    });
  }
}
