// The cluster's identity: every secret and certificate the components ask for, made at first use and kept
// (encrypted) ever after. A certificate is made anew when its names changed or another CA signed it; besides, what is
// due is renewed by who deploys the whole cluster (`renew`). One whose names changed is stored only with the new spec.
import type { Clock } from '../../model/clock.ts';
import { MAIL_SECRET } from '../../components/monitoring/alertmanager.ts';
import { CEPH_FSID_SECRET } from '../../model/volume-store.ts';
import { cephUser } from '../../model/ceph.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { CertificateContribution, Contributed, SecretContribution } from '../../model/component.ts';
import { LDAP_SECRET } from '../../model/ldap.ts';
import { secondSecret } from '../../model/rotation.ts';
import { formatRing } from '../../lib/key-ring.ts';
import { leafFacts } from '../../lib/certificate-facts.ts';
import type { LeafRequest, PemPair } from '../../lib/x509.ts';
import { ensureAuthorities, keptAuthorities } from './authorities.ts';
import { hasBoard, keptAccess } from '../bmc/bmc-access.ts';
import { contributionsOf } from '../context.ts';
import type { Deployed, Identity } from '../context.ts';
import { ensureRings, wantedRing } from './key-rings.ts';
import { placeholderIdentity } from './placeholder-identity.ts';
import { vipsWithOwnCertificate } from './public-certificate.ts';
import { RENEW_CA_DAYS, RENEW_DAYS, isDue } from './renewal.ts';
import { CA_CERTIFICATE, CA_KEY } from './ca-secrets.ts';
import { keptRotation } from './rotation.ts';
import { OIDC_SECRET } from '../../model/oidc.ts';

/** What is made anew though it still serves. */
export type Renewal = 'none' | 'due' | 'all';

export interface Renewals {
  readonly certificates: Renewal;
  readonly keys: Renewal;
}

export const NO_RENEWAL: Renewals = { certificates: 'none', keys: 'none' };
export const WHAT_IS_DUE: Renewals = { certificates: 'due', keys: 'due' };

export interface SecretReader {
  get(name: string): string;
  has(name: string): boolean;
}

/** What identity needs of the secret store (store/secrets.ts); every write is durable when it returns. */
export interface SecretKeeper extends SecretReader {
  ensure(wanted: readonly SecretContribution[]): readonly string[];
  generate(kind: SecretContribution['kind']): string;
  set(name: string, value: string): void;
}

export interface UserCertificate {
  readonly certificate: string;
  readonly key: string;
}

interface Deployment {
  readonly cluster: Cluster;
  readonly deployed: readonly Deployed[];
}

export interface IdentityWish extends Deployment {
  readonly clock: Pick<Clock, 'now'>;
  readonly renew: Renewals;
  /** The user's own certificate for the public VIP. */
  readonly publicCertificate?: UserCertificate;
  /** Keys of the users of an existing Ceph, by their names. */
  readonly cephKeys?: ReadonlyMap<string, string>;
  /** With which Alertmanager logs in to the mail server. */
  readonly mailPassword?: string;
  /** With which Keystone binds to the directory. */
  readonly ldapPassword?: string;
  readonly oidcSecret?: string;
  /** The files that `backups` names, by the names of their secrets. */
  readonly backupSecrets?: ReadonlyMap<string, string>;
  /** The same for Cinder's SAN backends. */
  readonly sanSecrets?: ReadonlyMap<string, string>;
  /** What all boards let in, where none was kept for each: those of twins. */
  readonly access?: { readonly bmc?: { readonly password: string } };
}

export interface IdentityInput extends IdentityWish {
  readonly keeper: SecretKeeper;
}

export async function ensureIdentity(input: IdentityInput): Promise<Identity> {
  const { cluster, deployed, keeper } = input;
  const brought = broughtSecrets(input);
  const wanted = contributionsOf('secret', cluster, deployed).filter(({ name }) => !brought.has(name));
  ensureRings(input, keeper, wanted);
  keeper.ensure(wanted);
  const secrets = new Map([...wanted.map(({ name }) => [name, keeper.get(name)] as const), ...brought]);
  const ca = await ensureCa(input);
  const identity = {
    secrets: new Map([...secrets, ...(await ensureAuthorities(input))]),
    ...(await ensureCertificates(input, ca)),
    caCertificate: ca.certificate,
    boards: boardPasswords(input, keeper),
  };
  return withKeptRotation(identity, input, keeper);
}

/**
 * For who only looks: what is kept, and placeholders for all that an apply would make or renew. Writes nothing.
 * Without a keeper all of it are placeholders.
 */
export function keptIdentity(wish: IdentityWish, keeper?: SecretReader): Identity {
  const { cluster, deployed } = wish;
  const placeholders = placeholderIdentity(cluster, deployed);
  const rings = contributionsOf('secret', cluster, deployed).flatMap((secret) => {
    const fresh = (): string => `secret:${secret.name}`;
    const ring = keeper === undefined ? undefined : wantedRing(wish, keeper, { secret, fresh });
    return ring === undefined ? [] : [[secret.name, formatRing(ring)] as const];
  });
  const good = contributionsOf('certificate', cluster, deployed).flatMap((wanted) =>
    wanted.hosts.flatMap((host) => {
      const pair = goodLeaf(wish, keeper, { wanted, host });
      return pair === undefined ? [] : [[`${host}/${wanted.name}`, pair] as const];
    }),
  );
  const identity = {
    secrets: new Map([
      ...placeholders.secrets,
      ...contributionsOf('secret', cluster, deployed).flatMap(({ name }) =>
        keeper?.has(name) === true ? [[name, keeper.get(name)] as const] : [],
      ),
      ...(keeper === undefined ? [] : keptAuthorities(wish, keeper)),
      ...rings,
      ...broughtSecrets(wish),
    ]),
    certificates: new Map([...placeholders.certificates, ...good]),
    caCertificate: goodCa(wish, keeper) ?? placeholders.caCertificate,
    boards: boardPasswords(wish, keeper),
  };
  return keeper === undefined ? identity : withKeptRotation(identity, wish, keeper);
}

function withKeptRotation(identity: Identity, wish: IdentityWish, keeper: SecretReader): Identity {
  const rotation = keptRotation(wish, keeper);
  if (rotation === undefined) return identity;
  const retired = rotation.retired.secret.map(({ name }) => [name, keeper.get(name)] as const);
  return {
    ...identity,
    secrets: new Map([...retired, ...identity.secrets]),
    caCertificate: identity.caCertificate + (secondSecret({ rotation }, CA_CERTIFICATE) ?? ''),
    rotation,
  };
}

export function identityWish(
  {
    cluster,
    clock,
    publicCertificate,
    cephKeys,
    mailPassword,
    ldapPassword,
    oidcSecret,
    backupSecrets,
    sanSecrets,
    access,
  }: Omit<IdentityWish, 'deployed' | 'renew'>,
  deployed: readonly Deployed[],
  renew: Renewals,
): IdentityWish {
  return {
    cluster,
    deployed,
    clock,
    renew,
    ...(publicCertificate === undefined ? {} : { publicCertificate }),
    ...(cephKeys === undefined ? {} : { cephKeys }),
    ...(mailPassword === undefined ? {} : { mailPassword }),
    ...(ldapPassword === undefined ? {} : { ldapPassword }),
    ...(oidcSecret === undefined ? {} : { oidcSecret }),
    ...(backupSecrets === undefined ? {} : { backupSecrets }),
    ...(sanSecrets === undefined ? {} : { sanSecrets }),
    ...(access === undefined ? {} : { access }),
  };
}

/** Those in files of the operator, never made or kept here. */
export function broughtSecrets(wish: IdentityWish): ReadonlyMap<string, string> {
  const { mailPassword, ldapPassword, oidcSecret } = wish;
  return new Map([
    ...secretsOfCeph(wish),
    ...(wish.backupSecrets ?? []),
    ...(wish.sanSecrets ?? []),
    ...(mailPassword === undefined ? [] : [[MAIL_SECRET, mailPassword] as const]),
    ...(ldapPassword === undefined ? [] : [[LDAP_SECRET, ldapPassword] as const]),
    ...(oidcSecret === undefined ? [] : [[OIDC_SECRET, oidcSecret] as const]),
  ]);
}

function secretsOfCeph({ cluster, deployed, cephKeys }: IdentityWish): ReadonlyMap<string, string> {
  const access = cluster.existingCeph?.access;
  if (access === undefined) return new Map();
  const keys = contributionsOf('cephUser', cluster, deployed).flatMap(({ client, secret }) => {
    const key = cephKeys?.get(cephUser(cluster, client));
    return key === undefined ? [] : [[secret, key] as const];
  });
  return new Map([[CEPH_FSID_SECRET, access.fsid], ...keys]);
}

function boardPasswords({ cluster, access }: IdentityWish, keeper?: SecretReader): ReadonlyMap<string, string> {
  return new Map(
    cluster.hosts.filter(hasBoard).flatMap(({ name }) => {
      const password = access?.bmc?.password ?? keptAccess(keeper, name)?.password;
      return password === undefined ? [] : [[name, password] as const];
    }),
  );
}

/** The cluster has been given its identity: an apply made it, here or where this state comes from. */
export function hasIdentity(keeper: SecretReader): boolean {
  return keeper.has(CA_CERTIFICATE);
}

/** All that were issued for today's hosts, as PEM. */
export function keptCertificates({ cluster, deployed }: Deployment, keeper: SecretReader): readonly string[] {
  return contributionsOf('certificate', cluster, deployed).flatMap((wanted) =>
    wanted.hosts.flatMap((host) => keptPair(keeper, secretOf({ wanted, host }))?.certificate ?? []),
  );
}

async function ensureCa(input: IdentityInput): Promise<PemPair> {
  const { cluster, keeper, clock } = input;
  const good = goodCa(input, keeper);
  if (good !== undefined) return { certificate: good, key: keeper.get(CA_KEY) };
  const { createCa, renewCa } = await import('../../lib/x509.ts');
  const made = hasIdentity(keeper)
    ? await renewCa({ certificate: keeper.get(CA_CERTIFICATE), key: keeper.get(CA_KEY) }, clock.now())
    : await createCa(`${cluster.name} internal CA`, clock.now());
  // The key first: a run killed in between makes another pair, and no certificate without a key is ever used.
  keeper.set(CA_KEY, made.key);
  keeper.set(CA_CERTIFICATE, made.certificate);
  return made;
}

/** The kept one when it need not be renewed. */
function goodCa({ clock, renew }: IdentityWish, keeper: SecretReader | undefined): string | undefined {
  if (keeper === undefined || !hasIdentity(keeper)) return undefined;
  const certificate = keeper.get(CA_CERTIFICATE);
  const due = renew.certificates !== 'none' && isDue(certificate, RENEW_CA_DAYS, clock);
  return due ? undefined : certificate;
}

type Leaves = Pick<Identity, 'certificates' | 'unsaved'>;

async function ensureCertificates(input: IdentityInput, ca: PemPair): Promise<Leaves> {
  const certificates = new Map<string, PemPair>();
  const unsaved = new Map<string, string>();
  for (const wanted of contributionsOf('certificate', input.cluster, input.deployed)) {
    for (const host of wanted.hosts) {
      // One after another: each is written before the next is made.
      // oxlint-disable-next-line no-await-in-loop
      certificates.set(`${host}/${wanted.name}`, await ensureLeaf(input, { ca, unsaved }, { wanted, host }));
    }
  }
  return { certificates, ...(unsaved.size > 0 && { unsaved }) };
}

interface Leaf {
  readonly wanted: Contributed<CertificateContribution>;
  readonly host: string;
}

async function ensureLeaf(
  input: IdentityInput,
  { ca, unsaved }: { readonly ca: PemPair; readonly unsaved: Map<string, string> },
  leaf: Leaf,
): Promise<PemPair> {
  const good = goodLeaf(input, input.keeper, leaf);
  if (good !== undefined) return good;
  const { issueLeaf } = await import('../../lib/x509.ts');
  const request = leafRequest(input.cluster, leaf);
  const fresh = await issueLeaf(ca, request, input.clock.now());
  const kept = keptPair(input.keeper, secretOf(leaf));
  // The spec with the new names may yet be refused, and the hosts then go on with the stored certificate.
  const store = kept === undefined || hasNames(kept, request) ? input.keeper : unsaved;
  // One value, so that a kill cannot part a certificate from its key.
  store.set(secretOf(leaf), fresh.certificate + fresh.key);
  return fresh;
}

/** The user's own, or the kept one when it need not be renewed. */
function goodLeaf(wish: IdentityWish, keeper: SecretReader | undefined, leaf: Leaf): PemPair | undefined {
  if (vipsWithOwnCertificate(wish).some((vip) => leaf.wanted.name === `haproxy-${vip}`)) return wish.publicCertificate;
  if (keeper === undefined || !hasIdentity(keeper)) return undefined;
  const kept = keptPair(keeper, secretOf(leaf));
  const { issuer } = leafFacts(keeper.get(CA_CERTIFICATE));
  return kept !== undefined && isGood(kept, { ...leafRequest(wish.cluster, leaf), issuer }, wish) ? kept : undefined;
}

function secretOf({ wanted, host }: Leaf): string {
  return `certificate/${host}/${wanted.name}`;
}

function keptPair(keeper: SecretReader, name: string): PemPair | undefined {
  if (!keeper.has(name)) return undefined;
  const text = keeper.get(name);
  const at = text.indexOf('-----BEGIN PRIVATE KEY-----');
  return { certificate: text.slice(0, at), key: text.slice(at) };
}

function leafRequest(cluster: Cluster, { wanted, host }: Leaf): LeafRequest {
  const named = wanted.ofAllMembers === true ? wanted.hosts : [host];
  const hosts = cluster.hosts.filter(({ name }) => named.includes(name));
  const networks = wanted.uses.flatMap((use) => cluster.uses[use] ?? []);
  const vips = cluster.vips.filter((vip) => wanted.vips?.includes(vip.name) === true);
  const own = networks.flatMap((network) => hosts.flatMap(({ addresses }) => addresses[network] ?? []));
  return {
    commonName: host,
    dnsNames: [
      ...(wanted.uses.length > 0 ? named : []),
      ...(wanted.addressesOnly === true ? [] : vips.flatMap((vip) => vip.dnsName ?? [])),
    ],
    addresses: [...new Set([...own, ...vips.map((vip) => vip.address)])],
  };
}

function isGood(
  pair: PemPair,
  request: LeafRequest & { readonly issuer: string },
  { clock, renew }: IdentityWish,
): boolean {
  const due = isDue(pair.certificate, RENEW_DAYS, clock);
  return (
    renew.certificates !== 'all' &&
    !(renew.certificates === 'due' && due) &&
    leafFacts(pair.certificate).issuer === request.issuer &&
    hasNames(pair, request)
  );
}

function hasNames({ certificate }: PemPair, request: LeafRequest): boolean {
  const { dnsNames, addresses } = leafFacts(certificate);
  return sameSet(dnsNames, request.dnsNames) && sameSet(addresses, request.addresses);
}

function sameSet(a: readonly string[], b: readonly string[]): boolean {
  return a.length === b.length && a.every((each) => b.includes(each));
}
