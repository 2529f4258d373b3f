// Which flavors, images and instances under `cloud:` have a TPM or PCI devices.
import { PCI_ALIAS, TPM_MARK, pinOf } from '../../model/pinned.ts';
import type { Pin } from '../../model/pinned.ts';
import { own } from '../lookup.ts';
import type { CloudSpec } from '../schema/cloud.ts';
import { propertiesOf } from './images.ts';

type Flavor = NonNullable<CloudSpec['flavors']>[string];
type Image = NonNullable<CloudSpec['images']>[string];

export function extraSpecsOf({ devices = {}, properties }: Partial<Flavor>): Readonly<Record<string, string>> {
  const requests = Object.entries(devices).map(([name, count]) => `${name}:${count}`);
  if (requests.length === 0) return properties ?? {};
  return { ...properties, [PCI_ALIAS]: [...requests, own(properties, PCI_ALIAS) ?? []].flat().join(',') };
}

export function hasTpm(image: Image): boolean {
  return 'hw_tpm_version' in propertiesOf(image);
}

export function declaredPin(
  files: readonly { readonly spec: CloudSpec }[],
  names: { readonly image: string; readonly flavor: string },
): Pin | undefined {
  const [image = {}] = files.flatMap(({ spec }) => own(spec.images, names.image) ?? []);
  const [flavor = {}] = files.flatMap(({ spec }) => own(spec.flavors, names.flavor) ?? []);
  return pinOf(hasTpm(image) ? { [TPM_MARK]: 'true' } : {}, extraSpecsOf(flavor));
}
