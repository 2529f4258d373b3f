// The resident tenant: an ordinary member's project with one object of every kind and guests that keep writing.
// Tests of a whole cloud call `moveIn` first and `assertTenantIntact` last.
import { readFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import type { Lab } from '../../../../src/lab/context.ts';
import { servicesOffered } from '../../../../src/model/object-store.ts';
import type { HttpClient } from '../../../../src/net/http.ts';
import { cloudLogin } from '../../../../src/openstack/clouds-file.ts';
import { type Session, openSession } from '../../../../src/openstack/session.ts';
import { say } from '../lab-tools.ts';
import { type Fields, type StockClient, stockClient } from '../stock-client.ts';
import { createAccount } from './account.ts';
import { type Context, OBJECTS, type TenantObject, WRITTEN_DISKS } from './objects.ts';
import { checkWriter, startWriter } from './records.ts';
import { loadState, saveState, tenantFile } from './state.ts';

export interface CheckOptions {
  /** For tests that power off compute hosts. A rebooted guest must hold the records of the previous check. */
  readonly mayReboot?: boolean;
}

export function tenantClient(lab: Lab): StockClient {
  return stockClient(lab, tenantFile(lab, 'clouds.yaml'));
}

export async function tenantSession(lab: Lab, client: HttpClient): Promise<Session> {
  const file = tenantFile(lab, 'clouds.yaml');
  return openSession(client, cloudLogin({ file, text: await readFile(file, 'utf8') }, lab.cluster.name).login);
}

/** Creates the objects that were never created, except those named in `without`. It never repairs one. */
export async function moveIn(lab: Lab, without: readonly string[] = []): Promise<void> {
  const state = (await loadState(lab)) ?? (await createAccount(lab));
  const offered = servicesOffered(lab.cluster);
  const missing = OBJECTS.filter(
    ({ name, services = [] }) =>
      !(name in state.expected) && !without.includes(name) && services.every((each) => offered.has(each)),
  );
  if (state.complete && missing.length === 0) return;
  state.complete = false;
  await saveState(lab, state);
  const context = { lab, state, client: tenantClient(lab) };
  try {
    for (const object of missing) if (!(object.name in state.ids)) await create(context, object);
    // What others were built on has been waited for, and may have another status by now.
    const used = new Set(missing.flatMap(({ after = [] }) => after));
    for (const object of missing) if (!used.has(object.name)) await waitFor(context, object);
    for (const object of missing) state.expected[object.name] = await observe(context, object);
    await startWriters(context);
    state.complete = true;
  } finally {
    context.client.close();
    await saveState(lab, state);
  }
}

/** Every object is unchanged, every acknowledged record is on its disk, and the guests never rebooted and still write. */
export async function assertTenantIntact(lab: Lab, { mayReboot = false }: CheckOptions = {}): Promise<void> {
  const state = await loadState(lab);
  if (state?.complete !== true) throw new Error('the tenant has not moved in: npm run tenant -- create SPEC');
  const context = { lab, state, client: tenantClient(lab) };
  const problems: string[] = [];
  const collect = async (subject: string, check: Promise<readonly string[]>): Promise<void> => {
    for (const problem of await check.catch((error: Error) => [error.message])) problems.push(`${subject}: ${problem}`);
  };
  const writers = Object.entries(state.writers);
  await Promise.all(
    writers.map(async ([name, writer]) => collect(`server ${name}`, checkWriter(lab, writer, mayReboot))),
  );
  const objects = OBJECTS.filter(({ name }) => name in state.expected);
  for (const object of objects) await collect(`${object.kind} ${object.name}`, changesOf(context, object));
  context.client.close();
  await saveState(lab, state);
  if (problems.length > 0) throw new Error(`the resident tenant is not intact:\n${problems.join('\n')}`);
  const records = writers.map(([name, { acknowledged }]) => `${acknowledged} records of ${name}`);
  say(`tenant intact: ${objects.length} objects, ${records.join(', ')}`);
}

async function create(context: Context, object: TenantObject): Promise<void> {
  for (const other of OBJECTS) if (object.after?.includes(other.name)) await waitFor(context, other);
  say(`tenant: creating ${object.kind} ${object.name}`);
  const made = await (typeof object.create === 'string' ? context.client.json(object.create) : object.create(context));
  context.state.ids[object.name] = String(made['id']);
  await saveState(context.lab, context.state);
}

async function waitFor({ client, state }: Context, { kind, name, status }: TenantObject): Promise<void> {
  if (status !== undefined) await client.wait(`${kind} show ${state.ids[name]}`, status);
}

async function observe(context: Context, { kind, name, fields, contents }: TenantObject): Promise<Fields> {
  const id = context.state.ids[name] ?? '';
  const shown = await context.client.json(`${kind} show ${id}`);
  const seen: Record<string, unknown> = {};
  for (const field of fields) {
    if (!(field in shown)) throw new Error(`${kind} show prints no ${field}`);
    const value = shown[field];
    // The APIs promise no order.
    seen[field] = Array.isArray(value)
      ? value.toSorted((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)))
      : value;
  }
  return contents === undefined ? seen : { ...seen, contents: await contents(context, id) };
}

async function changesOf(context: Context, object: TenantObject): Promise<readonly string[]> {
  const seen = await observe(context, object);
  return Object.entries(context.state.expected[object.name] ?? {})
    .filter(([field, value]) => !isDeepStrictEqual(seen[field], value))
    .map(([field, value]) => `${field} was ${JSON.stringify(value)}, is ${JSON.stringify(seen[field])}`);
}

async function startWriters({ lab, state }: Context): Promise<void> {
  for (const [name, disks] of Object.entries(WRITTEN_DISKS)) {
    const seed = state.ids[name];
    if (seed === undefined || name in state.writers) continue;
    say(`tenant: starting the writer in ${name}`);
    const address = String(state.expected[`${name}-ip`]?.['floating_ip_address']);
    const writer = { address, disks, seed, bootId: '', acknowledged: 0 };
    await startWriter(lab, writer);
    state.writers[name] = writer;
  }
}

/** What to move in without, to get only the instance that boots from an encrypted volume. */
export const SEALED_ONLY = [
  'shared-image',
  'root',
  'data',
  'archive',
  'volume-snapshot',
  'backup',
  'server-snapshot',
].concat(['from-image', 'from-volume'].flatMap((name) => [name, `${name}-port`, `${name}-ip`]));
