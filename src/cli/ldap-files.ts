// Reads the files that `services.keystone.ldap` names. Errors never quote them, nor the value of `bind.password`: it may be
// the password itself, written there by mistake.
import { X509Certificate } from 'node:crypto';
import type { Cluster } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import type { Ldap } from '../model/ldap.ts';
import type { RunInput } from '../run/run.ts';
import type { World } from './world.ts';

type Files = Pick<World, 'files'>;

export const LDAP_CA_KEY = 'services.keystone.ldap.ca';
export const LDAP_PASSWORD_KEY = 'services.keystone.ldap.bind.password';

export async function withLdapFiles(
  cluster: Cluster,
  world: Files,
): Promise<Pick<RunInput, 'cluster' | 'ldapPassword'>> {
  const { ldap } = cluster;
  if (ldap === undefined) return { cluster };
  const ca = ldap.ca === undefined ? {} : { ca: { ...ldap.ca, text: await readCa(ldap.ca.file, world) } };
  return { cluster: { ...cluster, ldap: { ...ldap, ...ca } }, ldapPassword: await readLdapPassword(ldap, world) };
}

export async function readLdapPassword({ bind }: Ldap, { files }: Files): Promise<string> {
  // Spaces can be part of a password; an editor's byte-order mark and last line break are not.
  const password = (await files.readIfThere(bind.passwordFile))?.replaceAll(/^\uFEFF|[\r\n]+$/g, '');
  if (password !== undefined && /^[^\0\r\n]+$/.test(password)) return password;
  throw new HastackError({
    code: 'spec-invalid',
    message: `the file of the LDAP bind password ${password === undefined ? 'does not exist' : 'is not one line of UTF-8 text'}`,
    hint: `Write the password into a file, and its path, relative to the spec, into ${LDAP_PASSWORD_KEY}.`,
  });
}

/** Only its certificates: the copy on the hosts is world-readable, and the file may also hold a key. */
export async function readCa(file: string, { files }: Files, key = LDAP_CA_KEY): Promise<string> {
  const text = await files.readIfThere(file);
  const certificates = text?.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  if (certificates.length > 0 && certificates.every(isCertificate)) return `${certificates.join('\n')}\n`;
  throw new HastackError({
    code: 'spec-invalid',
    at: { file },
    message: text === undefined ? `there is no such file; ${key} names it` : 'this is not a PEM certificate',
    hint:
      text === undefined
        ? 'Paths in a spec are relative to it. Put the file there, or correct the path.'
        : 'Convert a DER file with: openssl x509 -inform der -in FILE -out ca.pem',
  });
}

function isCertificate(pem: string): boolean {
  try {
    return new X509Certificate(pem).raw.length > 0;
  } catch {
    return false;
  }
}
