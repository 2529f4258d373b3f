// The certificate and password files that the spec names are not in the controllers' copy. The history has their hashes, so
// that an operator's old file does not undo a colleague's renewal.
import { stableJson } from '../../lib/hash.ts';
import { authorOf } from '../../store/state-history.ts';
import type { Revision } from '../../store/state-history.ts';
import type { RunInput } from '../run.ts';
import { hashesOf } from './secret-merge.ts';

export interface ReplacedFile {
  readonly name: string;
  readonly by: Revision;
}

/** Hashes of those that differ from the last recorded ones; undefined if none does. */
export function newFiles(input: RunInput, revisions: readonly Revision[]): Revision['secretFiles'] {
  const changed = ownFiles(input).filter(([name, hash]) => lastChange(revisions, name)?.secretFiles?.[name] !== hash);
  return changed.length === 0 ? undefined : Object.fromEntries(changed);
}

/** Those that were applied once, and that somebody else has replaced since. */
export function replacedFiles(input: RunInput, revisions: readonly Revision[]): readonly ReplacedFile[] {
  return Object.entries(newFiles(input, revisions) ?? {}).flatMap(([name, hash]) => {
    const by = lastChange(revisions, name);
    const wasApplied = revisions.some(({ secretFiles }) => secretFiles?.[name] === hash);
    return wasApplied && by !== undefined && by.by !== authorOf(input) ? [{ name, by }] : [];
  });
}

function lastChange(revisions: readonly Revision[], name: string): Revision | undefined {
  return revisions.findLast(({ secretFiles }) => secretFiles?.[name] !== undefined);
}

/** Empty for commands that do not read the files. The names are stored in the history. */
function ownFiles({
  publicCertificate,
  mailPassword,
  ldapPassword,
  oidcSecret,
  cephKeys = new Map(),
  backupSecrets = new Map(),
  sanSecrets = new Map(),
}: RunInput) {
  const files = Object.entries({
    'the certificate of tls.public': publicCertificate && stableJson(publicCertificate),
    'the mail password': mailPassword,
    'the LDAP password': ldapPassword,
    'the OpenID Connect client secret': oidcSecret,
    ...Object.fromEntries([...cephKeys].map(([user, key]) => [`the Ceph key of ${user}`, key])),
    ...Object.fromEntries([...backupSecrets, ...sanSecrets].map(([name, text]) => [`the file for ${name}`, text])),
  });
  return Object.entries(hashesOf(new Map(files.flatMap(([name, text]) => (text === undefined ? [] : [[name, text]])))));
}
