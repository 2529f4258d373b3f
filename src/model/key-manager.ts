// What the spec, the components and `verify` know of Barbican.
import type { Cluster } from './cluster.ts';

export const ENCRYPTED_TYPE = 'encrypted';

/** The name of the encrypted volume type. Undefined without Barbican or Cinder. */
export function encryptedType({ services }: Pick<Cluster, 'services'>): string | undefined {
  if (!('barbican' in services && 'cinder' in services)) return undefined;
  const name = services['barbican']?.['volumeType'];
  return typeof name === 'string' ? name : ENCRYPTED_TYPE;
}
