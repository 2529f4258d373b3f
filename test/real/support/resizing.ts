// Adding hosts to running twins and removing them, as a user does. The edits accumulate in a copy of the spec.
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text as textOf } from 'node:stream/consumers';
import { expect } from 'vitest';
import { parse, parseDocument } from 'yaml';
import type { Status } from '../../../src/flows/status.ts';
import { inLab } from '../../../src/lab/namespace.ts';
import type { RunEvent } from '../../../src/model/event.ts';
import { withoutHost } from '../../../src/spec/without-host.ts';
import { say, until } from './lab-tools.ts';
import { HASTACK, SPEC, hastack, on } from './running-twins.ts';
import { labOf, stockClient } from './stock-client.ts';
import type { Fields } from './stock-client.ts';

/** It outlives the test, so that single steps can be repeated on the same twins. */
export const RESIZED = `${SPEC}.resized.yaml`;

function specText(): string {
  return readFileSync(existsSync(RESIZED) ? RESIZED : SPEC, 'utf8');
}

interface Written {
  readonly hosts: Readonly<Record<string, { readonly roles: readonly string[] }>>;
  readonly services?: { readonly swift?: { readonly devices?: Readonly<Record<string, unknown>> } };
}

export function hostsWith(role: string): readonly string[] {
  const { hosts } = parse(specText()) as Written;
  return Object.keys(hosts).filter((name) => hosts[name]?.roles.includes(role));
}

/** Copies of a host, whose names, addresses and racks end in these digits instead of its own. */
export async function addHosts(like: string, digits: readonly number[]): Promise<readonly string[]> {
  const document = parseDocument(specText());
  const { hosts, services } = document.toJS() as Written;
  const names = digits.map((digit) => {
    const name = like.replace(/\d$/, String(digit));
    document.setIn(
      ['hosts', name],
      JSON.parse(JSON.stringify(hosts[like]).replaceAll(/(\.\d+|"r)\d"/g, `$1${digit}"`)),
    );
    const disks = services?.swift?.devices?.[like];
    if (disks !== undefined) document.setIn(['services', 'swift', 'devices', name], structuredClone(disks));
    return name;
  });
  writeFileSync(RESIZED, document.toString());
  await hastack('lab', 'up', RESIZED);
  await timed(`apply with ${names.join(', ')}`, async () => hastack('apply', '--yes', '--lab', RESIZED));
  return names;
}

/** One run is killed after the first step that matches each of `kills`; the last one must finish. */
export async function removeHost(host: string, kills: readonly RegExp[] = []): Promise<void> {
  for (const step of kills) expect(await runRemoval(host, step), `killed at ${step}`).toBe('SIGKILL');
  expect(await timed(`host remove ${host}`, async () => runRemoval(host))).toBe(0);
  const planned = await hastack('plan', '--lab', RESIZED).catch((error: { stdout: string }) => error.stdout);
  expect(planned).toContain('the spec still names it');
  const running = await on(host, 'systemctl list-units --state=running --plain --no-legend');
  expect(running).not.toMatch(
    /nova|neutron|keystone|mariadb|rabbit|etcd|ceph-|ovn-|haproxy|keepalived|swift|valkey|corosync/,
  );
  writeFileSync(RESIZED, withoutHost(specText(), host).text);
  await hastack('plan', '--detailed-exitcode', '--lab', RESIZED);
  // Deletes its twin.
  await hastack('lab', 'up', RESIZED);
}

async function runRemoval(host: string, killAt?: RegExp): Promise<unknown> {
  const { names } = await labOf(SPEC);
  const [program, ...words] = inLab(names, [HASTACK, 'host', 'remove', '--yes', '--json', '--lab', host, RESIZED]);
  const child = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'], detached: true });
  const ended = once(child, 'close');
  let kill: NodeJS.Timeout | undefined;
  for await (const line of createInterface({ input: child.stdout })) {
    const event = JSON.parse(line) as RunEvent;
    const step = event.event === 'member-step' ? event.does : event.event === 'waiting' ? event.what : '';
    if (!['waiting', 'change-finished', 'batch-started'].includes(event.event)) say(line);
    if (kill === undefined && killAt?.test(step) === true)
      kill = setTimeout(() => process.kill(-(child.pid ?? Number.NaN), 'SIGKILL'), 300);
  }
  clearTimeout(kill);
  const [code, signal] = (await ended) as readonly unknown[];
  return signal ?? code;
}

/** Healthy, with an empty plan. Swift may need an apply for each round of rebalancing. */
export async function settle(): Promise<void> {
  await until('all is healthy', 1800, async () => {
    const said = await hastack('status', '--json', '--lab', RESIZED).catch((error: { stdout: string }) => error.stdout);
    if (said.includes('makes the next round')) await hastack('apply', '--yes', '--lab', RESIZED);
    return (JSON.parse(said) as Status).healthy;
  });
  await hastack('plan', '--detailed-exitcode', '--lab', RESIZED);
}

const LISTS = {
  nova: ['compute service list', 'hypervisor list', 'resource provider list'],
  neutron: ['network agent list'],
  cinder: ['volume service list'],
  heat: ['orchestration service list'],
};

/** No service lists these hosts, and none lists a dead one. */
export async function expectNoRecords(hosts: readonly string[]): Promise<void> {
  const lab = await labOf(SPEC);
  const client = stockClient(lab);
  try {
    for (const command of Object.entries(LISTS).flatMap(([name, lists]) =>
      name in lab.cluster.services ? lists : [],
    )) {
      const rows = await client.json<readonly Fields[]>(command);
      expect(rows.length, command).toBeGreaterThan(0);
      const wrong = new RegExp(`${hosts.join('|')}|"down"|"Alive":false`);
      expect(
        rows.filter((row) => wrong.test(JSON.stringify(row))),
        command,
      ).toEqual([]);
    }
  } finally {
    client.close();
  }
}

/** Numbered rows through the VIP; afterwards every controller must have each one that was acknowledged. */
export async function underWrites(act: () => Promise<void>): Promise<void> {
  const lab = await labOf(SPEC);
  const [password, file] = [randomUUID(), join(lab.stateDir, 'proof-password')];
  writeFileSync(file, password, { mode: 0o600 });
  const sql = `CREATE DATABASE IF NOT EXISTS proof; CREATE TABLE IF NOT EXISTS proof.numbers (number BIGINT PRIMARY KEY);
GRANT INSERT ON proof.* TO proof@'%' IDENTIFIED BY '${password}';`;
  await on(hostsWith('control')[0] ?? '', `mariadb <<'SQL'\n${sql}\nSQL`);
  const vip = lab.cluster.vips.find(({ name }) => name === 'internal')?.address ?? '';
  const [program, ...words] = inLab(lab.names, [
    process.execPath,
    join(import.meta.dirname, 'write-loop.mjs'),
    vip,
    'proof',
    file,
  ]);
  const writer = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  const told = textOf(writer.stdout);
  try {
    await act();
  } finally {
    writer.kill();
  }
  const { acknowledged, pauses } = JSON.parse(await told) as { acknowledged: number[]; pauses: number[] };
  say(`${acknowledged.length} rows; pauses of ${pauses.join(', ')} s`);
  expect(acknowledged.length).toBeGreaterThan(100);
  expect(Math.max(0, ...pauses)).toBeLessThan(60);
  for (const host of hostsWith('control')) {
    const rows = new Set((await on(host, "mariadb -N -e 'SELECT * FROM proof.numbers'")).split('\n').map(Number));
    expect(
      acknowledged.filter((number) => !rows.has(number)),
      host,
    ).toEqual([]);
  }
}

async function timed<T>(what: string, act: () => Promise<T>): Promise<T> {
  const started = performance.now();
  const result = await act();
  say(`${what}: ${((performance.now() - started) / 1000).toFixed(0)} s`);
  return result;
}
