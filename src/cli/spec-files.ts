// Files that a spec names, read and checked before a command begins: the certificate of the public VIP, the key of an
// apt mirror, what lets into an existing Ceph. On failure HastackError with the file's name; nothing was done then.
import type { Cluster } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import type { Finding } from '../model/finding.ts';
import type { RunInput } from '../run/run.ts';
import type { SpecCheck } from '../spec/check.ts';
import { backupFileReadings, readBackupFiles } from './backup-files.ts';
import { LDAP_CA_KEY, LDAP_PASSWORD_KEY, readCa, readLdapPassword, withLdapFiles } from './ldap-files.ts';
import { readSanFiles, sanFileReadings } from './san-files.ts';
import type { World } from './world.ts';
import { OIDC_CA_KEY, OIDC_SECRET_KEY, readOidcSecret, withOidcFiles } from './oidc-files.ts';

const ARCHIVE_KEY = 'apt.openstack.key';

const ACME_CA_KEY = 'tls.acme.ca';

/** The cluster with what its files say, but for secrets: these come beside it. */
export async function withSpecFiles(
  cluster: Cluster,
  world: Pick<World, 'files' | 'clock'>,
): Promise<
  Pick<
    RunInput,
    | 'cluster'
    | 'publicCertificate'
    | 'cephKeys'
    | 'mailPassword'
    | 'ldapPassword'
    | 'oidcSecret'
    | 'backupSecrets'
    | 'sanSecrets'
  >
> {
  const withKey = async <T extends { readonly key?: string }>(source: T, name: string): Promise<T> =>
    source.key === undefined ? source : { ...source, key: await readAptKey(source.key, world, name) };
  const { apt } = cluster;
  const openstack = apt.openstack && { openstack: await withKey(apt.openstack, ARCHIVE_KEY) };
  const keyed = { ...cluster, apt: { ...(await withKey(apt, 'apt.key')), ...openstack } };
  const read = {
    ...(await withCephFiles(await withAcmeCa(keyed, world), world)),
    ...(await readMailPassword(cluster, world)),
    ...(await readBackupFiles(cluster, world)),
    ...(await readSanFiles(cluster, world)),
  };
  const ofLdap = await withLdapFiles(read.cluster, world);
  return {
    ...read,
    ...ofLdap,
    ...(await withOidcFiles(ofLdap.cluster, world)),
    ...(await readPublicCertificate(cluster, world)),
  };
}

/** For `check`: what `apply` would refuse. The files of Ceph and the mail password have spec rules. */
export async function specFileFindings(
  { cluster, positionOf }: SpecCheck,
  world: Pick<World, 'files' | 'clock'>,
): Promise<readonly Finding[]> {
  if (cluster === undefined) return [];
  const { apt, tls, ldap, oidc } = cluster;
  const named = Object.entries({ 'tls.public.certificate': tls.publicCertificate, 'tls.public.key': tls.publicKey });
  const faults = await Promise.all(
    named.map(async ([key, file]) => (file === undefined ? [] : faultOf(readNamed(world, file, key), () => key))),
  );
  const keyOf = (file?: string): string => named.find((each) => each[1] === file)?.[0] ?? 'tls.public';
  if (faults.flat().length === 0) faults.push(await faultOf(readPublicCertificate(cluster, world), keyOf));
  for (const [name, key] of Object.entries({ 'apt.key': apt.key, [ARCHIVE_KEY]: apt.openstack?.key }))
    if (key !== undefined) faults.push(await faultOf(readAptKey(key, world, name), () => name));
  if (ldap !== undefined) faults.push(await faultOf(readLdapPassword(ldap, world), () => LDAP_PASSWORD_KEY));
  if (ldap?.ca !== undefined) faults.push(await faultOf(readCa(ldap.ca.file, world), () => LDAP_CA_KEY));
  if (oidc !== undefined) faults.push(await faultOf(readOidcSecret(oidc, world), () => OIDC_SECRET_KEY));
  if (oidc?.ca !== undefined) faults.push(await faultOf(readCa(oidc.ca.file, world, OIDC_CA_KEY), () => OIDC_CA_KEY));
  if (tls.acme?.ca !== undefined) faults.push(await faultOf(withAcmeCa(cluster, world), () => ACME_CA_KEY));
  for (const { key, read } of [...backupFileReadings(cluster, world), ...sanFileReadings(cluster, world)])
    faults.push(await faultOf(read(), () => key));
  return faults.flat().map(({ key, error: { at, message, hint } }) => ({
    rule: 'spec.named-file',
    severity: 'critical',
    impact: 'plan and apply stop at it.',
    message: `${at?.file ?? key}: ${message}.`,
    at: positionOf(key.split('.')),
    remediation: hint,
    source: 'the files that the spec names',
  }));
}

/** Throws an error of withSpecFiles again, with the position at which the spec names the file. */
export async function locatedInSpec(
  error: unknown,
  check: SpecCheck,
  world: Pick<World, 'files' | 'clock'>,
): Promise<never> {
  const [first] = await specFileFindings(check, world);
  if (first === undefined || !(error instanceof HastackError)) throw error;
  throw new HastackError({ code: error.code, at: first.at, message: first.message, hint: first.remediation });
}

async function faultOf(
  reading: Promise<unknown>,
  keyOf: (file?: string) => string,
): Promise<readonly { readonly key: string; readonly error: HastackError }[]> {
  try {
    await reading;
    return [];
  } catch (error) {
    if (!(error instanceof HastackError)) throw error;
    return [{ key: keyOf(error.at?.file), error }];
  }
}

async function readPublicCertificate(
  cluster: Cluster,
  world: Pick<World, 'files' | 'clock'>,
): Promise<Pick<RunInput, 'publicCertificate'>> {
  const { tls } = cluster;
  if (tls.publicCertificate === undefined || tls.publicKey === undefined) return {};
  const [{ publicCertificate }, certificateText, keyText] = await Promise.all([
    import('../run/identity/public-certificate.ts'),
    readNamed(world, tls.publicCertificate, 'tls.public.certificate'),
    readNamed(world, tls.publicKey, 'tls.public.key'),
  ]);
  const pair = publicCertificate(cluster, {
    certificate: { file: tls.publicCertificate, text: certificateText },
    key: { file: tls.publicKey, text: keyText },
    now: world.clock.now(),
  });
  return { publicCertificate: pair };
}

export async function withAcmeCa(cluster: Cluster, world: Pick<World, 'files'>): Promise<Cluster> {
  const { tls } = cluster;
  if (tls.acme?.ca === undefined) return cluster;
  const ca = { ...tls.acme.ca, text: await readCa(tls.acme.ca.file, world, ACME_CA_KEY) };
  return { ...cluster, tls: { ...tls, acme: { ...tls.acme, ca } } };
}

export async function withCephFiles(
  cluster: Cluster,
  { files }: Pick<World, 'files'>,
): Promise<Pick<RunInput, 'cluster' | 'cephKeys'>> {
  const { existingCeph } = cluster;
  if (existingCeph === undefined) return { cluster };
  const { filesOfCeph, readExistingCeph } = await import('../spec/existing-ceph.ts');
  const texts = await Promise.all(
    filesOfCeph(existingCeph).map(async (path) => [path, await files.readIfThere(path)] as const),
  );
  const { access, keys, faults } = readExistingCeph(cluster, existingCeph, (path) => new Map(texts).get(path));
  if (access !== undefined)
    return { cluster: { ...cluster, existingCeph: { ...existingCeph, access } }, cephKeys: keys };
  const fault = faults.find(({ severity }) => severity === 'critical');
  throw new HastackError({
    code: 'spec-invalid',
    message: fault?.message ?? `${existingCeph.config} cannot be used`,
    hint: fault?.remediation ?? 'run `hastack check`',
  });
}

async function readMailPassword(
  { alertReceivers }: Cluster,
  world: Pick<World, 'files'>,
): Promise<Pick<RunInput, 'mailPassword'>> {
  const file = alertReceivers?.mail?.password;
  if (file === undefined) return {};
  return { mailPassword: (await readNamed(world, file, 'services.monitoring.mail.password')).trim() };
}

async function readAptKey(file: string, world: Pick<World, 'files'>, name: string): Promise<string> {
  const text = await readNamed(world, file, name);
  if (text.includes('-----BEGIN PGP PUBLIC KEY BLOCK-----')) return `${text.trim()}\n`;
  throw new HastackError({
    code: 'spec-invalid',
    at: { file },
    message: 'this is no armored OpenPGP public key',
    hint: `${name} wants text that begins with BEGIN PGP PUBLIC KEY BLOCK; a keyring becomes that with: gpg --no-default-keyring --keyring ./FILE --export --armor`,
  });
}

async function readNamed({ files }: Pick<World, 'files'>, file: string, option: string): Promise<string> {
  const text = await files.readIfThere(file);
  if (text !== undefined) return text;
  throw new HastackError({
    code: 'spec-invalid',
    at: { file },
    message: `there is no such file; ${option} of the spec names it`,
    hint: 'Paths in a spec are relative to it. Put the file there, or correct the path.',
  });
}
