// Adding hosts to running twins and removing them, as a user does. The edits accumulate in a copy of the spec, and the kills
// in a file beside it, so a step that failed can be run again alone, with -t.
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { appendFileSync, copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text as textOf } from 'node:stream/consumers';
import { expect } from 'vitest';
import { parse } from 'yaml';
import type { Status } from '../../../src/operations/status/flow.ts';
import { consoleRun } from '../../../src/lab/console.ts';
import { inLab } from '../../../src/lab/namespace.ts';
import type { RunEvent } from '../../../src/model/event.ts';
import { sh } from '../../../src/remote/shell.ts';
import { withoutHost } from '../../../src/spec/without-host.ts';
import { MINUTES, run, say } from './lab-tools.ts';
import { withHostsLike } from './more-hosts.ts';
import { HASTACK, SPEC, hastack } from './running-twins.ts';
import { labOf, stockClient } from './stock-client.ts';
import type { Fields } from './stock-client.ts';
import { soon } from './twin-cloud.ts';

const KILLED = `${SPEC}.kills`;

/** The path of the spec as it is now. */
export function resized(): string {
  const path = `${SPEC}.resized.yaml`;
  if (!existsSync(path)) copyFileSync(SPEC, path);
  return path;
}

export function hostsWith(role: string, spec = resized()): readonly string[] {
  const { hosts } = parse(readFileSync(spec, 'utf8')) as { hosts: Record<string, { roles: readonly string[] }> };
  return Object.keys(hosts).filter((name) => hosts[name]?.roles.includes(role));
}

/** On the console of any twin, whichever spec names it. */
export async function on(host: string, script: string): Promise<string> {
  const text = sh`sh -ec ${script} </dev/null`;
  const { code, stdout, stderr } = await consoleRun(await labOf(SPEC), host, { text, timeout: 300 });
  if (code !== 0) throw new Error(`${host}: exit ${code}: ${stderr}${stdout}`);
  return stdout;
}

/** Its output is shown as it comes. */
export async function shown(...words: readonly string[]): Promise<void> {
  const running = run(HASTACK, words, { maxBuffer: 2 ** 28 });
  running.child.stdout?.pipe(process.stdout, { end: false });
  await timed(`hastack ${words.join(' ')}`, async () => running);
}

/** All that a command says, whatever its exit status, on one line. */
export async function said(...words: readonly string[]): Promise<string> {
  const { stdout, stderr } = await run(HASTACK, words, { maxBuffer: 2 ** 28 }).catch(
    (error: { readonly stdout: string; readonly stderr: string }) => error,
  );
  return `${stdout} ${stderr}`.replaceAll(/\s+/g, ' ');
}

export async function addHosts(like: string, digits: readonly number[]): Promise<void> {
  writeFileSync(resized(), withHostsLike(readFileSync(resized(), 'utf8'), like, digits));
  await shown('lab', 'up', resized());
  await shown('apply', '--yes', '--lab', resized());
}

/** One run is killed after the first step that matches each of `kills`; the last one must finish. */
export async function removeHost(host: string, kills: readonly RegExp[] = []): Promise<void> {
  const text = readFileSync(resized(), 'utf8');
  const smaller = withoutHost(text, host);
  if (smaller.paths.length === 0) return say(`${host} was removed by an earlier run`);
  await killedThenFinished(['host', 'remove', host], kills);
  expect(await said('plan', '--lab', resized())).toContain('the spec still names it');
  await expectIdle(host);
  await hastack('lab', 'power', 'reset', '--spec', SPEC, host);
  await expectIdle(host);
  await hastack('lab', 'power', 'off', '--spec', SPEC, host);
  writeFileSync(resized(), smaller.text);
}

/** Runs a command that is killed after the first step that matches each of `kills`, and then once more to its end. */
export async function killedThenFinished(words: readonly string[], kills: readonly RegExp[]): Promise<void> {
  const name = words.join(' ');
  for (let open = openKills(name, kills); open.length > 0; open = openKills(name, kills)) {
    const { ending, killedAt } = await runKilled(words, open);
    // The steps that a finished run did not have will not come in another one.
    for (const step of ending === 0 ? open : killedAt === undefined ? [] : [killedAt])
      appendFileSync(KILLED, `${name} ${step}\n`);
    expect(ending, `killed at one of ${open.join(', ')}`).toBe('SIGKILL');
  }
  expect((await timed(name, async () => runKilled(words, []))).ending).toBe(0);
}

/** So that the next run of this command is killed again. */
export function forgetKills(name: string): void {
  if (!existsSync(KILLED)) return;
  const others = readFileSync(KILLED, 'utf8')
    .split('\n')
    .filter((line) => !line.startsWith(`${name} `));
  writeFileSync(KILLED, others.join('\n'));
}

export async function removeDeadHost(host: string): Promise<void> {
  await hastack('lab', 'power', 'off', '--spec', SPEC, host);
  await shown('host', 'remove', '--is-off', '--yes', '--lab', host, resized());
  writeFileSync(resized(), withoutHost(readFileSync(resized(), 'utf8'), host).text);
}

function openKills(name: string, kills: readonly RegExp[]): readonly RegExp[] {
  const made = existsSync(KILLED) ? readFileSync(KILLED, 'utf8').split('\n') : [];
  return kills.filter((step) => !made.includes(`${name} ${step}`));
}

const SERVICES =
  /^(nova|neutron|cinder|glance|heat|keystone|mariadb|rabbit|etcd|ceph-|ovn-|libvirt|haproxy|keepalived|memcached|swift|valkey|corosync|pacemaker|prometheus|hastack-backups)/;

async function expectIdle(host: string): Promise<void> {
  const active = await on(
    host,
    `systemctl is-system-running --wait >/dev/null || :
systemctl list-units --type=service,timer,socket --state=active,activating --plain --no-legend --full | cut -d' ' -f1`,
  );
  expect(active).toContain('hastack-firewall');
  expect(active.split('\n').filter((unit) => SERVICES.test(unit))).toEqual([]);
}

async function runKilled(
  command: readonly string[],
  kills: readonly RegExp[],
): Promise<{ readonly ending: unknown; readonly killedAt: RegExp | undefined }> {
  const { names } = await labOf(SPEC);
  const [program, ...words] = inLab(names, [HASTACK, ...command, '--yes', '--json', '--lab', resized()]);
  const child = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'], detached: true });
  const ended = once(child, 'close');
  const started = performance.now();
  let kill: NodeJS.Timeout | undefined;
  let killedAt: RegExp | undefined;
  let last = '';
  for await (const line of createInterface({ input: child.stdout })) {
    const event = line.startsWith('{"') ? (JSON.parse(line) as RunEvent) : undefined;
    const step = event?.event === 'member-step' ? event.does : event?.event === 'waiting' ? event.what : undefined;
    const isNews = step === undefined ? !/^(change|batch|component)-/.test(event?.event ?? '') : step !== last;
    if (isNews) say(`${((performance.now() - started) / 1000).toFixed(0)} s ${line}`);
    last = step ?? last;
    killedAt ??= kills.find((each) => each.test(step ?? ''));
    if (killedAt !== undefined) kill ??= setTimeout(() => process.kill(-(child.pid ?? Number.NaN), 'SIGKILL'), 300);
  }
  clearTimeout(kill);
  const [code, signal] = (await ended) as readonly unknown[];
  if (signal === 'SIGKILL' && killedAt === undefined) throw new Error('the command was killed by somebody else');
  return { ending: signal ?? code, killedAt };
}

/** Healthy, with an empty plan. Swift may need an apply for each round of rebalancing. */
export async function settle(): Promise<void> {
  const look = async (): Promise<void> => {
    const text = await hastack('status', '--json', '--lab', resized()).catch(
      (error: { stdout: string }) => error.stdout,
    );
    if (text.includes('makes the next round')) await shown('apply', '--yes', '--lab', resized());
    const { healthy, checks } = JSON.parse(text) as Status;
    for (const { host, name, detail } of checks.filter(({ ok }) => !ok)) say(`${host}: ${name}: ${detail}`);
    expect(healthy).toBe(true);
  };
  await soon('all is healthy', look, ('swift' in (await labOf(SPEC)).cluster.services ? 30 : 8) * MINUTES);
  await shown('plan', '--detailed-exitcode', '--lab', resized());
}

const LISTS = {
  nova: ['compute service list', 'hypervisor list'],
  neutron: ['network agent list'],
  cinder: ['volume service list'],
  heat: ['orchestration service list'],
};

/** The stock client has no commands for these. */
const MAPPINGS = 'SELECT name FROM placement.resource_providers; SELECT host FROM nova_api.host_mappings';

/** No service lists these hosts, and none lists a dead one. */
export async function expectNoRecords(hosts: readonly string[]): Promise<void> {
  const lab = await labOf(SPEC);
  const { services } = lab.cluster;
  const commands = Object.entries(LISTS).flatMap(([name, lists]) => (name in services ? lists : []));
  if (commands.length === 0) return;
  const wrong = new RegExp(`${hosts.join('|')}|"down"|"Alive":false`);
  const client = stockClient(lab);
  try {
    for (const command of commands) {
      const rows = await client.json<readonly Fields[]>(command);
      expect(rows.length, command).toBeGreaterThan(0);
      expect(
        rows.filter((row) => wrong.test(JSON.stringify(row))),
        command,
      ).toEqual([]);
    }
  } finally {
    client.close();
  }
  if (!('nova' in services)) return;
  const mapped = await on(hostsWith('control')[0] ?? '', sh`mariadb -N -e ${MAPPINGS}`);
  expect([...new Set(mapped.trim().split('\n'))].toSorted()).toEqual(hostsWith('compute').toSorted());
}

/**
 * Numbered rows through the VIP; afterwards every controller must have each one that was acknowledged.
 * `everyMs` is the pause between rows. Its default is long because five controllers leave little CPU time.
 */
export async function underWrites(act: () => Promise<void>, everyMs = 400): Promise<void> {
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
    String(everyMs),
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
