// What the components of the two object stores share.
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { delegated } from '../../resources/delegated.ts';

export const STORE_UNITS = { swift: 'swift-proxy', radosgw: 'ceph-radosgw@radosgw' } as const;

/** The catalogue has one object store. Pointing it at a new, empty one would hide all objects of the one that runs. */
export function refuseWhileRunning(unit: string): Resource {
  const reason = `refuse ${unit} serves this cloud's objects, and they would not move to the new object store`;
  const hint = `hint keep the present store in the spec; or copy the objects out, then stop and disable ${unit} on every host`;
  return delegated('object-store:other', {
    plan: sh`if systemctl is-active -q ${unit}; then printf '%s\\n' ${reason} ${hint}; fi`,
    apply: ':',
    untilReadable: 'checks that no other object store runs',
    timeout: 30,
  });
}
