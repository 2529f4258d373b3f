// An identity whose secrets and certificates say what they are: what is rendered with it can be shown and is the same
// in every run. For looking at what would be written, and for tests; never for a host.
import { sha256Hex } from '../../lib/hash.ts';
import { formatRing, newRing } from '../../lib/key-ring.ts';
import { secretsOfAuthority } from '../../model/authority.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { SecretContribution } from '../../model/component.ts';
import { authoritiesOf } from './authorities.ts';
import { contributionsOf } from '../context.ts';
import type { Deployed, Identity } from '../context.ts';

export function placeholderIdentity(cluster: Cluster, deployed: readonly Deployed[]): Identity {
  const secrets = contributionsOf('secret', cluster, deployed).map(
    (secret) => [secret.name, placeholder(secret)] as const,
  );
  const certificates = contributionsOf('certificate', cluster, deployed).flatMap(({ name, hosts }) =>
    hosts.map(
      (host) =>
        [
          `${host}/${name}`,
          { certificate: `certificate ${name} of ${host}\n`, key: `key ${name} of ${host}\n` },
        ] as const,
    ),
  );
  const authorities = authoritiesOf(deployed)
    .flatMap(secretsOfAuthority)
    .map((name) => [name, name.endsWith('/certificate') ? `${name}\n` : `secret:${name}\n`] as const);
  return { secrets: new Map([...secrets, ...authorities]), certificates: new Map(certificates), caCertificate: 'CA\n' };
}

function placeholder({ name, kind }: SecretContribution): string {
  // Identifiers are no secrets, and two of them differ.
  if (kind === 'uuid') return `6d2b1e40-0000-4000-8000-${sha256Hex(name).slice(0, 12)}`;
  return kind === 'key-ring' ? formatRing(newRing(`secret:${name}/0`, `secret:${name}/1`)) : `secret:${name}`;
}
