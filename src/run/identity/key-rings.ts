// Keys that are rotated (lib/key-ring.ts), as components ask for them and the secret store keeps them.
import { formatRing, newRing, parseRing, ringDue, rotateRing, settleRing } from '../../lib/key-ring.ts';
import type { KeyRing } from '../../lib/key-ring.ts';
import type { SecretContribution } from '../../model/component.ts';
import { contributionsOf } from '../context.ts';
import type { IdentityWish, SecretKeeper, SecretReader } from './identity.ts';

/** Rotates what is asked for. Each ring is one value: a kill leaves the one before or the one after. */
export function ensureRings(wish: IdentityWish, keeper: SecretKeeper, secrets: readonly SecretContribution[]): void {
  for (const secret of secrets) {
    const ring = wantedRing(wish, keeper, { secret, fresh: () => keeper.generate('fernet-key') });
    if (ring !== undefined) keep(keeper, secret.name, ring);
  }
}

/** All hosts have what is kept: it may be rotated again. Writes only when that was not known yet. */
export function settleRings({ cluster, deployed, clock }: Omit<IdentityWish, 'renew'>, keeper: SecretKeeper): void {
  for (const secret of contributionsOf('secret', cluster, deployed)) {
    const ring = keptRing(keeper, secret);
    if (ring !== undefined) keep(keeper, secret.name, settleRing(ring, clock.now()));
  }
}

/** As it is to be on the hosts; undefined for other secrets, and before there is one. */
export function wantedRing(
  { cluster, clock, renew }: IdentityWish,
  reader: SecretReader,
  { secret, fresh }: { readonly secret: SecretContribution; readonly fresh: () => string },
): KeyRing | undefined {
  const ring = keptRing(reader, secret);
  if (ring === undefined || secret.ring === undefined || renew.keys === 'none') return ring;
  const now = clock.now();
  if (renew.keys === 'due' && (ringDue(ring) ?? Infinity) > now) return ring;
  return rotateRing(ring, { fresh: fresh(), now, lifeMs: secret.ring.life(cluster) * 1000 });
}

/** When the first is due, milliseconds since the epoch; `unknown`: one may not be on all hosts yet. */
export function ringsDue(
  { cluster, deployed }: Pick<IdentityWish, 'cluster' | 'deployed'>,
  reader: SecretReader,
): number | 'unknown' | undefined {
  const rings = contributionsOf('secret', cluster, deployed).flatMap((secret) => keptRing(reader, secret) ?? []);
  const due = rings.flatMap((ring) => ringDue(ring) ?? []);
  if (due.length < rings.length) return 'unknown';
  return due.length === 0 ? undefined : Math.min(...due);
}

function keptRing(reader: SecretReader, { name, ring }: SecretContribution): KeyRing | undefined {
  if (ring === undefined) return undefined;
  if (reader.has(name)) return parseRing(reader.get(name));
  const [next, signing] = ring.formerly;
  return reader.has(next) && reader.has(signing) ? newRing(reader.get(next), reader.get(signing)) : undefined;
}

function keep(keeper: SecretKeeper, name: string, ring: KeyRing): void {
  const text = formatRing(ring);
  if (!keeper.has(name) || keeper.get(name) !== text) keeper.set(name, text);
}
