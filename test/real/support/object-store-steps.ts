// What must hold for both object stores, on deployed twins and with the stock clients.
import { randomBytes } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { parseDocument } from 'yaml';
import type { Lab } from '../../../src/lab/context.ts';
import type { DrillReport } from '../../../src/model/drill.ts';
import { say, scratch, until } from './lab-tools.ts';
import { SPEC, hastack, healthy, json } from './running-twins.ts';
import { labOf, stockClient } from './stock-client.ts';
import type { StockClient } from './stock-client.ts';
import { awsClient } from './swift-clients.ts';
import { CONTAINER } from './tenant/stored-objects.ts';

export const EDITED = `${SPEC}.${process.pid}.yaml`;

export interface Store {
  readonly lab: Lab;
  readonly client: StockClient;
  readonly directory: string;
}

export async function openStore(): Promise<Store> {
  const lab = await labOf(SPEC);
  await healthy();
  return { lab, client: stockClient(lab), directory: await scratch() };
}

export function closeStore({ client, directory }: Store): void {
  client.close();
  for (const path of [directory, EDITED]) rmSync(path, { recursive: true, force: true });
}

export async function verifies(): Promise<void> {
  expect(await hastack('verify', '--lab', SPEC)).toContain('object written and read back');
  await expectNoChanges(SPEC);
}

export async function servesBothApis({ lab, client, directory }: Store): Promise<void> {
  const aws = await awsClient(lab, client);
  const [bucket, sent, got] = [`bucket-${Date.now()}`, join(directory, 'sent'), join(directory, 'got')];
  const roundTrip = async (key: string): Promise<void> => {
    writeFileSync(sent, randomBytes(20 * 2 ** 20));
    await aws('s3', 'cp', sent, `s3://${bucket}/${key}`);
    expect(await aws('s3api', 'head-object', '--bucket', bucket, '--key', key)).toMatch(/"ETag": .*-3\\""/);
    await aws('s3', 'cp', `s3://${bucket}/${key}`, got);
    expect(readFileSync(got).equals(readFileSync(sent))).toBe(true);
    rmSync(got);
    await client.run('object save --file', got, bucket, key);
    expect(readFileSync(got).equals(readFileSync(sent))).toBe(true);
  };
  await aws('s3', 'mb', `s3://${bucket}`);
  await roundTrip('before');
  await hastack('rotate', '--keys', '--certificates', '--yes', '--lab', SPEC);
  // A new access key is in no cache: the store must ask Keystone, with the token that it had before.
  expect(await (await awsClient(lab, client))('s3', 'ls')).toContain(bucket);
  await roundTrip('after');
  await client.run('object create --name small', bucket, SPEC);
  expect(await aws('s3', 'cp', `s3://${bucket}/small`, '-')).toBe(readFileSync(SPEC, 'utf8'));
  await aws('s3', 'rb', '--force', `s3://${bucket}`);
}

export async function passesDrill(): Promise<void> {
  const [drill] = (await json<DrillReport>('drill', SPEC, 'object-host-off')).drills;
  const [{ timeline: _timeline, ...probe } = { timeline: undefined }] = drill?.probes ?? [];
  say(JSON.stringify(probe));
  expect(drill?.verdict, drill?.reason).toBe('pass');
  expect(drill?.probes[0]?.lostWrites).toBe(0);
  expect(drill?.probes[0]?.acknowledgedWrites).toBeGreaterThan(20);
}

export async function limitsAndKeepsProject({ lab, client, directory }: Store): Promise<void> {
  const [name, file] = [`pupil-${Date.now()}`, join(directory, 'upload')];
  const apply = async (projects: object): Promise<string> => {
    edit([['cloud'], { projects }]);
    return hastack('apply', '--cloud', '--yes', '--lab', EDITED);
  };
  await apply({ [name]: { quota: { objectStorage: '1M' } } });
  await hastack('plan', '--cloud', '--detailed-exitcode', '--lab', EDITED);
  await client.run('role add --user admin member --project', name);
  const aws = await awsClient(lab, client, name);
  await aws('s3', 'mb', 's3://homework');
  writeFileSync(file, randomBytes(2 * 2 ** 20));
  // Without --debug, the client hides the code of an error that has no message, as the gateway's have.
  const upload = async () => aws('--debug', 's3', 'cp', file, 's3://homework/');
  await expect(upload()).rejects.toThrow(/QuotaExceeded|EntityTooLarge/);
  await apply({ [name]: {} });
  await upload();
  edit([['cloud'], { projects: {} }]);
  expect(await refusal('apply', '--cloud', '--yes')).toMatch(/object storage \(AUTH_\w+\) has 1 container/);
  expect(await aws('s3', 'ls', 's3://homework')).toContain('upload');
  await aws('s3', 'rb', '--force', 's3://homework');
  await apply({});
  expect(await client.run('project list')).not.toContain(name);
}

/** Wipes the host and replaces it; an object that was stored before is still the same. */
export async function replacesHost(store: Store, host: string): Promise<void> {
  const { id } = await CONTAINER.create(store);
  const before = await CONTAINER.contents(store, id);
  await hastack('lab', 'wipe', '--spec', SPEC, host);
  await hastack('lab', 'up', SPEC);
  const read = async () => CONTAINER.contents(store, id).catch(() => undefined);
  await until('the other hosts serve the object', 120, async () => (await read()) === before);
  await hastack('host', 'replace', '--old-is-off', '--yes', '--lab', host, SPEC);
  expect(await CONTAINER.contents(store, id)).toBe(before);
}

export type Edit = readonly [path: readonly string[], value: unknown];

export function edit(...edits: readonly Edit[]): void {
  const spec = parseDocument(readFileSync(SPEC, 'utf8'));
  for (const [path, value] of edits) spec.setIn(path, value);
  writeFileSync(EDITED, spec.toString());
}

/** What a command says that must fail; of the edited spec, unless the words name the original. */
export async function refusal(...words: readonly string[]): Promise<string> {
  return hastack(...words, '--lab', ...(words.includes(SPEC) ? [] : [EDITED])).then(
    () => 'it succeeded',
    (error: { readonly stdout: string; readonly stderr: string }) => `${error.stdout}${error.stderr}`,
  );
}

export async function expectNoChanges(spec: string): Promise<void> {
  await hastack('plan', '--detailed-exitcode', '--lab', spec);
}
