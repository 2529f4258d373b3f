// The operator's state as one encrypted text, to be kept elsewhere (decision 5): secrets.yaml as it is, the spec and
// the known host keys, encrypted with age for everybody who can read secrets.yaml. The operator's own identity is not
// in it: any recipient opens it with theirs. Encryption never gives the same text twice, so `hash` says whether the
// content is what a copy has already. On failure HastackError `environment`. Manual: https://age-encryption.org/v1
import { copyFileSync, existsSync, mkdirSync, readFileSync, renameSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { dirname, join, resolve } from 'node:path';
import { armor, Decrypter, Encrypter } from 'age-encryption';
import { parse } from 'yaml';
import { z } from 'zod';
import { HastackError } from '../model/error.ts';
import { writeAtomically } from './atomic-write.ts';
import { secretKeys, secretsText } from './secrets.ts';
import { hasSecrets } from './state-directory.ts';
import type { StateDirectory } from './state-directory.ts';
import { History } from './state-history.ts';

const Bundle = z.object({
  hastackState: z.literal(1),
  cluster: z.string(),
  secrets: z.string(),
  spec: z.string().optional(),
  /** Base64, by path relative to the spec. */
  specFiles: z.record(z.string(), z.string()).optional(),
  knownHosts: z.string().optional(),
  /** Only in the controllers' copy, as shared-lists.ts reads them. */
  rights: z.array(z.string()).optional(),
  history: History.optional(),
});
export type StateBundle = z.infer<typeof Bundle>;

export interface SealedState {
  /** SHA-256 of what is in it and for whom. */
  readonly hash: string;
  /** ASCII armor. */
  seal(): Promise<string>;
}

export interface StateSource {
  readonly cluster: string;
  readonly secrets: string;
  readonly knownHosts: string;
  readonly specText?: string | undefined;
  readonly specFiles?: ReadonlyMap<string, Uint8Array> | undefined;
}

/** Undefined when there are no secrets yet. The paths are those of the state directory. */
export function sealedState(source: StateSource): SealedState | undefined {
  const text = secretsText(source.secrets);
  return text === undefined ? undefined : sealedBundle(stateBundle(source, text, encodedFiles(source.specFiles)));
}

export function encodedFiles(files: StateSource['specFiles']): Record<string, string> {
  const encoded = [...(files ?? [])].map(([path, bytes]) => [path, Buffer.from(bytes).toString('base64')] as const);
  return Object.fromEntries(encoded.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

/** `secrets`: the text of secrets.yaml. */
export function stateBundle(
  { cluster, knownHosts, specText }: Pick<StateSource, 'cluster' | 'knownHosts' | 'specText'>,
  secrets: string,
  specFiles: Readonly<Record<string, string>>,
): StateBundle {
  return {
    hastackState: 1,
    cluster,
    secrets,
    ...(specText === undefined ? {} : { spec: specText }),
    ...(Object.keys(specFiles).length === 0 ? {} : { specFiles }),
    ...(existsSync(knownHosts) ? { knownHosts: readFileSync(knownHosts, 'utf8') } : {}),
  };
}

export function sealedBundle(bundle: StateBundle): SealedState {
  const { recipients } = z.object({ recipients: z.array(z.string()).min(1) }).parse(parse(bundle.secrets));
  const plain = JSON.stringify(bundle);
  // As 0.2.0 computes it, which then leaves a copy of the same state, and its history, alone.
  const compared = JSON.stringify({ ...bundle, rights: undefined, history: undefined });
  return {
    hash: createHash('sha256')
      .update(JSON.stringify([recipients, compared]))
      .digest('hex'),
    async seal() {
      const encrypter = new Encrypter();
      for (const recipient of recipients) encrypter.addRecipient(recipient);
      return armor.encode(await encrypter.encrypt(plain));
    },
  };
}

/** `identity`: the text of an age identity file. */
export async function openSealedState(sealed: string, identity: string, cluster: string): Promise<StateBundle> {
  const keys = secretKeys(identity);
  const decrypter = new Decrypter();
  for (const key of keys) decrypter.addIdentity(key);
  let plain: string;
  try {
    plain = await decrypter.decrypt(armor.decode(sealed), 'text');
  } catch (cause) {
    throw new HastackError({
      code: 'environment',
      message: 'the copy of the state is not encrypted for this identity, or it is damaged',
      hint: 'Give the identity of one of the recipients in the spec: --identity FILE.',
      cause,
    });
  }
  const bundle = Bundle.parse(JSON.parse(plain));
  if (bundle.cluster === cluster) return bundle;
  throw new HastackError({
    code: 'refused',
    message: `the copy is of the cluster ${bundle.cluster}, not of ${cluster}`,
    hint: 'Give the spec of that cluster.',
  });
}

/** Into a state directory without secrets; returns what was written. Nothing that is there is overwritten. */
export function restoreState(state: StateDirectory, bundle: StateBundle, identity: string): readonly string[] {
  refuseState(state);
  const kept = keepIdentity(state.identity, identity);
  const files = [
    { path: state.knownHosts, text: bundle.knownHosts },
    ...specCopies(state, bundle),
    // Last: a directory with secrets is one that is complete.
    { path: state.secrets, text: bundle.secrets },
  ];
  const written = files.flatMap(({ path, text }) => {
    if (text === undefined || existsSync(path)) return [];
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeAtomically(path, text, 0o600);
    return [path];
  });
  return [...kept, ...written];
}

/** Brings the directory's copy of the applied spec up to date, unless the operator works on it: `inUse`. Returns what was written. */
export function writeSpecCopy(state: StateDirectory, bundle: StateBundle, inUse = ''): readonly string[] {
  const copies = specCopies(state, bundle);
  if (copies.some(({ path }) => resolve(path) === resolve(inUse))) return [];
  return copies.flatMap(({ path, text }) => {
    if (text === undefined || (existsSync(path) && readFileSync(path).equals(text))) return [];
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    writeAtomically(path, text, 0o600);
    return [path];
  });
}

function specCopies({ root }: StateDirectory, { spec, specFiles = {} }: StateBundle) {
  return [
    { path: `${root}/spec.yaml`, text: spec === undefined ? undefined : Buffer.from(spec) },
    ...Object.entries(specFiles).map(([path, base64]) => ({
      path: join(root, 'spec-files', ...path.split('/').map((part) => (part === '..' ? '__' : part))),
      text: Buffer.from(base64, 'base64'),
    })),
  ];
}

/** Keeps a file that is about to be replaced, and returns where; undefined if there is none. */
export function setAside(path: string, now: number, how: 'copy' | 'move' = 'copy'): string | undefined {
  if (!existsSync(path)) return undefined;
  const aside = `${path}.replaced-${new Date(now).toISOString().replaceAll(/[-:.]/g, '')}`;
  (how === 'copy' ? copyFileSync : renameSync)(path, aside);
  return aside;
}

/** The first key of the file is the one that is used; another one that is there already stays behind it. */
export function keepIdentity(path: string, identity: string): readonly string[] {
  const keys = secretKeys(identity);
  const there = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const used = there.split('\n').find((line) => line.startsWith('AGE-SECRET-KEY-'));
  if (used !== undefined && keys.includes(used.trim())) return [];
  writeAtomically(path, `${keys.join('\n')}\n${there}`, 0o600);
  return [path];
}

/** HastackError `refused` when the directory has secrets: those of the copy may be older. */
function refuseState(state: StateDirectory): void {
  if (!hasSecrets(state)) return;
  throw new HastackError({
    code: 'refused',
    message: `there is a state already: ${state.secrets}`,
    hint: '`hastack state pull` updates it from the controllers. Otherwise move it away, or name another directory with --state DIR.',
  });
}
