// Reads a spec from disk: the only I/O of this room. A file that cannot be read is a HastackError with a hint.
import { readFile, stat } from 'node:fs/promises';
import { dirname, isAbsolute, join, relative } from 'node:path';
import { encodingOf } from '../lib/encoding.ts';
import { HastackError, formatPosition } from '../model/error.ts';
import type { Position } from '../model/error.ts';
import type { Finding } from '../model/finding.ts';
import { checkSpec, withDesktops } from './check.ts';
import { filesOfCeph } from './existing-ceph.ts';
import type { SpecCheck } from './check.ts';
import { CLOUD_RULE, checkCloud, parseCloudFile } from './cloud/check.ts';
import type { ParsedCloudFile } from './cloud/check.ts';
import { desktopCount } from './cloud/desktop-count.ts';
import { loginDomains } from './cloud/domains.ts';
import type { CloudFile } from './cloud/objects.ts';
import { rosterError } from './cloud/roster/error.ts';
import { withRosters } from './cloud/roster/resolve.ts';

export interface LoadedSpec extends SpecCheck {
  readonly text: string;
  readonly file: string;
  /** `cloud:` and the files that it names, as far as they can be read. */
  readonly cloudFiles: readonly CloudFile[];
  /** The contents of `cloud.files` and of rosters, by path relative to the spec. */
  readonly specFiles: ReadonlyMap<string, Uint8Array>;
}

/** `today`: from `courseDay`, for the warnings that depend on the date. `edited`: read in place of the file's text. */
export async function loadSpec(path: string, today?: string, edited?: string): Promise<LoadedSpec> {
  const text = edited ?? decode(path, await read(path, 'the spec'));
  const check = await checkWithFiles(text, path);
  const { files: cloudFiles, findings, specFiles } = await loadCloud({ ...check, text }, path, today);
  const sized = withDesktops(check, desktopCount(cloudFiles));
  return {
    ...withLoginDomains(sized, cloudFiles),
    findings: [...sized.findings, ...findings],
    text,
    file: path,
    cloudFiles,
    specFiles,
  };
}

function withLoginDomains(check: SpecCheck, files: readonly CloudFile[]): SpecCheck {
  // The users of single sign-on have no password.
  const domains = loginDomains(files, check.cluster?.ldap?.domain).filter(
    (name) => name !== check.cluster?.oidc?.domain,
  );
  if (check.cluster === undefined || domains.length === 0) return check;
  return { ...check, cluster: { ...check.cluster, loginDomains: domains } };
}

async function checkWithFiles(text: string, path: string): Promise<SpecCheck> {
  const check = checkSpec(text, path);
  const { existingCeph, alertReceivers } = check.cluster ?? {};
  const named = [
    ...(existingCeph === undefined ? [] : filesOfCeph(existingCeph)),
    ...[alertReceivers?.mail?.password].flatMap((file) => file ?? []),
  ];
  if (named.length === 0) return check;
  const files = await Promise.all(named.map(async (file) => [file, await readIfThere(file)] as const));
  return checkSpec(text, path, new Map(files));
}

/** For a file that is too large or too secret to be read only for this. */
export async function isThere(path: string): Promise<boolean> {
  return (await stat(path).catch(() => undefined)) !== undefined;
}

/** A file that the spec names. One that may not be read is as good as missing; the finding names it. */
async function readIfThere(path: string): Promise<string | undefined> {
  try {
    return await readFile(path, 'utf8');
  } catch {
    return undefined;
  }
}

interface LoadedCloud extends Pick<LoadedSpec, 'specFiles'> {
  readonly files: readonly CloudFile[];
  readonly findings: readonly Finding[];
}

async function loadCloud(
  { cloud, cluster, positionOf, text }: SpecCheck & Pick<LoadedSpec, 'text'>,
  path: string,
  today?: string,
): Promise<LoadedCloud> {
  const specFiles = new Map<string, Uint8Array>();
  if (cloud === undefined) return { files: [], findings: [], specFiles };
  const keep = (file: string, bytes: Uint8Array): Uint8Array => {
    specFiles.set(relative(dirname(path), file), bytes);
    return bytes;
  };
  const { files: names = [], ...spec } = cloud;
  const own: CloudFile = { spec, text, locate: (below) => positionOf(['cloud', ...below]) };
  const others = await Promise.all(
    names.map(async (name, index) => {
      const file = isAbsolute(name) ? name : join(dirname(path), name);
      try {
        return parseCloudFile(decode(file, keep(file, await read(file, 'the file'))), file);
      } catch (error) {
        if (!(error instanceof HastackError)) throw error;
        return { findings: [unreadable(file, error, positionOf(['cloud', 'files', index]))] };
      }
    }),
  );
  const resolved = await Promise.all(
    [own, ...others.flatMap(({ file }) => file ?? [])].map(async (each) =>
      withRosters(each, async (file, at) => keep(file, await readRosterFile(file, at))),
    ),
  );
  const files = resolved.map(({ file }) => file);
  const findings = [...others, ...resolved].flatMap((each) => each.findings);
  return { files, findings: [...findings, ...checkCloud(files, cluster, today)], specFiles };
}

/** Of a file that belongs to it, and stands by itself where hastack did not deploy the cloud. */
export async function loadCloudFile(path: string, today?: string): Promise<ParsedCloudFile> {
  const { file, findings } = parseCloudFile(decode(path, await read(path, 'the file')), path);
  if (file === undefined) return { findings };
  const resolved = await withRosters(file, readRosterFile);
  return {
    ...resolved,
    findings: [...findings, ...resolved.findings, ...checkCloud([resolved.file], undefined, today)],
  };
}

/** 1 KiB for each student of the largest course. */
const LARGEST_ROSTER_MIB = 1;

async function readRosterFile(path: string, at: Position): Promise<Uint8Array> {
  const refuse = (why: string, fix = 'Correct the path, or restore the file.'): never => {
    throw rosterError(at, `The roster ${path} ${why}.`, fix);
  };
  const failed = (cause: unknown): never => refuse(reasonOf(cause).why);
  const stats = await stat(path).catch(failed);
  if (!stats.isFile()) refuse('is not a regular file');
  if (stats.size > LARGEST_ROSTER_MIB * 2 ** 20)
    refuse(`is larger than ${LARGEST_ROSTER_MIB} MiB`, 'Save only the rows and columns you need, as "CSV UTF-8".');
  return readFile(path).catch(failed);
}

function unreadable(file: string, { message, at: place }: HastackError, at: Position): Finding {
  return {
    rule: CLOUD_RULE,
    severity: 'critical',
    impact: 'Nothing of what is in it is made.',
    message: `${formatPosition(place ?? { file })}: ${message}.`,
    at,
    remediation: 'Correct the path or the file, or take it out of cloud.files.',
    source: 'the spec itself',
  };
}

async function read(path: string, what: string): Promise<Uint8Array> {
  try {
    return await readFile(path);
  } catch (cause) {
    const { why, hint } = reasonOf(cause);
    throw new HastackError({ code: 'usage', message: `${what} ${why}`, hint, at: { file: path }, cause });
  }
}

function reasonOf(cause: unknown): { readonly why: string; readonly hint: string } {
  const code = cause instanceof Error && 'code' in cause ? cause.code : undefined;
  if (code === 'ENOENT') return { why: 'does not exist', hint: 'write one with: hastack init' };
  if (code === 'EISDIR') return { why: 'is a directory', hint: 'name the file in it' };
  if (code === 'EACCES' || code === 'EPERM') return { why: 'may not be read', hint: 'change its owner or mode' };
  return {
    why: `cannot be read (${cause instanceof Error ? cause.message : String(cause)})`,
    hint: 'name another file',
  };
}

function decode(path: string, bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (cause) {
    throw new HastackError({ code: 'spec-invalid', ...wrongLetter(bytes, encoding), cause, at: { file: path, ...placeOf(bytes, encoding) } }); // prettier-ignore
  }
}

/** What Windows calls ANSI: one byte for each letter. */
const OLD_ENCODING = 'windows-1252';

function wrongLetter(bytes: Uint8Array, encoding: string): { readonly message: string; readonly hint: string } {
  const { line } = placeOf(bytes, encoding);
  const text = new TextDecoder(OLD_ENCODING).decode(bytes).split('\n')[line - 1] ?? '';
  const korean = /[가-힣]{2,}/.exec(new TextDecoder('euc-kr').decode(bytes).split('\n')[line - 1] ?? '')?.[0];
  const word = korean ?? text.split(/\s+/).find((each) => /[\u0080-\uFFFF]/.test(each)) ?? '';
  const binary = bytes.includes(0);
  return {
    message: binary ? 'this is no text' : `${JSON.stringify(word.slice(0, 40))} is not UTF-8`,
    hint: binary
      ? 'name the spec, a text file'
      : 'save the file as UTF-8: editors ask for the encoding under "Save as"; or: iconv --from-code=ENCODING --to-code=UTF-8 OLD >NEW, with CP949 for Korean Windows or WINDOWS-1252 for Western European',
  };
}

/** Of the first byte that is no letter. */
function placeOf(bytes: Uint8Array, encoding: string): { readonly line: number; readonly column: number } {
  const before = new TextDecoder(encoding).decode(bytes).split('\uFFFD')[0] ?? '';
  const lines = before.split('\n');
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}
