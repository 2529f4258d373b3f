// The operator's state as one encrypted text, to be kept elsewhere (decision 5): secrets.yaml as it is, the spec and
// the known host keys, encrypted with age for everybody who can read secrets.yaml. The operator's own identity is not
// in it: any recipient opens it with theirs. Encryption never gives the same text twice, so `hash` says whether the
// content is what a copy has already. On failure HastackError `environment`. Manual: https://age-encryption.org/v1
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { dirname, join } from 'node:path';
import { armor, Decrypter, Encrypter } from 'age-encryption';
import { parse } from 'yaml';
import { z } from 'zod';
import { HastackError } from '../model/error.ts';
import { writeAtomically } from './atomic-write.ts';
import { hasSecrets } from './state-directory.ts';
import type { StateDirectory } from './state-directory.ts';

const Bundle = z.object({
  hastackState: z.literal(1),
  cluster: z.string(),
  secrets: z.string(),
  spec: z.string().optional(),
  /** Base64, by path relative to the spec. */
  specFiles: z.record(z.string(), z.string()).optional(),
  knownHosts: z.string().optional(),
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
export function sealedState({
  cluster,
  secrets,
  knownHosts,
  specText,
  specFiles,
}: StateSource): SealedState | undefined {
  if (!existsSync(secrets)) return undefined;
  const text = readFileSync(secrets, 'utf8');
  const recipients = z.object({ recipients: z.array(z.string()).min(1) }).parse(parse(text)).recipients;
  const files = [...(specFiles ?? [])]
    .map(([path, bytes]) => [path, Buffer.from(bytes).toString('base64')] as const)
    .toSorted(([a], [b]) => (a < b ? -1 : 1));
  const bundle: StateBundle = {
    hastackState: 1,
    cluster,
    secrets: text,
    ...(specText === undefined ? {} : { spec: specText }),
    ...(files.length === 0 ? {} : { specFiles: Object.fromEntries(files) }),
    ...(existsSync(knownHosts) ? { knownHosts: readFileSync(knownHosts, 'utf8') } : {}),
  };
  const plain = JSON.stringify(bundle);
  return {
    hash: createHash('sha256')
      .update(JSON.stringify([recipients, plain]))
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
  const specCopy = `${state.root}/spec.yaml`;
  const kept = keepIdentity(state.identity, secretKeys(identity));
  const files = [
    { path: state.knownHosts, text: bundle.knownHosts },
    { path: specCopy, text: bundle.spec },
    ...Object.entries(bundle.specFiles ?? {}).map(([path, base64]) => ({
      path: join(state.root, 'spec-files', ...path.split('/').map((part) => (part === '..' ? '__' : part))),
      text: Buffer.from(base64, 'base64'),
    })),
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

/** The first key of the file is the one that is used; another one that is there already stays behind it. */
function keepIdentity(path: string, keys: readonly string[]): readonly string[] {
  const there = existsSync(path) ? readFileSync(path, 'utf8') : '';
  const used = there.split('\n').find((line) => line.startsWith('AGE-SECRET-KEY-'));
  if (used !== undefined && keys.includes(used.trim())) return [];
  writeAtomically(path, `${keys.join('\n')}\n${there}`, 0o600);
  return [path];
}

/** HastackError `refused` when the directory has secrets: those of the copy may be older. */
export function refuseState(state: StateDirectory): void {
  if (!hasSecrets(state)) return;
  throw new HastackError({
    code: 'refused',
    message: `there is a state already: ${state.secrets}`,
    hint: 'Move it away first, or pull into another directory with --state DIR.',
  });
}

function secretKeys(identity: string): readonly string[] {
  const keys = identity.split('\n').filter((line) => line.startsWith('AGE-SECRET-KEY-'));
  if (keys.length > 0) return keys.map((key) => key.trim());
  throw new HastackError({
    code: 'usage',
    message: 'there is no AGE-SECRET-KEY in the identity file',
    hint: 'Give the file that age-keygen wrote: --identity FILE.',
  });
}
