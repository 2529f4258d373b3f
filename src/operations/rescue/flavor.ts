// The flavor of the new instance, found before anything is copied: the old one's may have been deleted since.
import { HastackError } from '../../model/error.ts';
import { listAll } from '../../openstack/pages.ts';
import type { Session } from '../../openstack/session.ts';
import type { LostInstance } from './found.ts';

interface Choice {
  readonly admin: Session;
  /** Name or id; the old instance's unless given. */
  readonly flavor?: string | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Resolves with its id. */
export async function flavorFor({ admin, flavor, signal }: Choice, lost: LostInstance): Promise<string> {
  const call = { path: '/flavors?is_public=None', key: 'flavors', signal };
  const all = await listAll<{ readonly id: string; readonly name: string }>(admin, 'compute', call);
  const found = all.find(({ id }) => id === (flavor ?? lost.flavor)) ?? all.find(({ name }) => name === flavor);
  if (found !== undefined) return found.id;
  const { vcpus, ram } = lost.size;
  throw new HastackError({
    code: 'refused',
    message:
      flavor === undefined
        ? `the flavor of ${lost.name} (${vcpus} vCPU, ${ram} MiB) has been deleted`
        : `there is no flavor ${flavor}`,
    hint: 'choose one with --flavor NAME; to list them: hastack openstack -- flavor list --all',
  });
}
