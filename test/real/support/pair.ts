// The pair of campaigns/pair.yaml, deployed, with a table that a user writes to through the VIP.
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect } from 'vitest';
import { Deployment } from './deployment.ts';

export const SERVERS = ['srv1', 'srv2'] as const;
const DATABASE_VIP = '10.10.10.10';
const LOOP = new URL('write-loop.mjs', import.meta.url).pathname;

export interface Written {
  readonly acknowledged: readonly number[];
  /** Seconds. */
  readonly pauses: readonly number[];
}

export async function campaignSpec(name: string): Promise<string> {
  return readFile(new URL(`../../../campaigns/${name}.yaml`, import.meta.url), 'utf8');
}

export async function pairUp(): Promise<Deployment> {
  return Deployment.of('campus', await campaignSpec('pair'));
}

export async function deployPair(pair: Deployment): Promise<void> {
  expect((await pair.apply()).failures).toEqual([]);
  const password = randomUUID();
  await writeFile(join(pair.directory, 'password'), password);
  const sql = `CREATE DATABASE proof; CREATE TABLE proof.numbers (number BIGINT PRIMARY KEY);
GRANT INSERT ON proof.* TO proof@'%' IDENTIFIED BY '${password}';`;
  await pair.on(await primaryOf(pair), `mariadb <<'SQL'\n${sql}\nSQL`);
}

/** Who has the mirror mounted. */
export async function primaryOf(pair: Deployment): Promise<string> {
  const said = await Promise.all(SERVERS.map((host) => pair.on(host, '! mountpoint -q /srv/mirror || hostname')));
  return said.join('').trim();
}

export async function standbyOf(pair: Deployment): Promise<string> {
  return (await primaryOf(pair)) === SERVERS[0] ? SERVERS[1] : SERVERS[0];
}

export async function whileWriting(pair: Deployment, act: () => Promise<void>): Promise<Written> {
  const [program, ...words] = pair.inLab([
    process.execPath,
    LOOP,
    DATABASE_VIP,
    'proof',
    join(pair.directory, 'password'),
  ]);
  const child = spawn(program, words, { stdio: ['ignore', 'pipe', 'inherit'] });
  const told = text(child.stdout);
  try {
    await act();
  } finally {
    child.kill();
  }
  return JSON.parse(await told) as Written;
}

export async function expectRows(pair: Deployment, host: string, { acknowledged }: Written): Promise<void> {
  const rows = new Set((await pair.on(host, "mariadb -N -e 'SELECT * FROM proof.numbers'")).split('\n').map(Number));
  expect(acknowledged.length).toBeGreaterThan(0);
  expect(acknowledged.filter((number) => !rows.has(number))).toEqual([]);
}

/** Names of the checks that are red. */
export async function redChecks(pair: Deployment): Promise<readonly string[]> {
  const { checks } = JSON.parse((await pair.cli(['status', '--lab', '--json'])).stdout) as {
    checks: readonly { host: string; name: string; ok: boolean }[];
  };
  return checks.filter(({ ok }) => !ok).map(({ host, name }) => `${host}: ${name}`);
}

export async function expectWhole(pair: Deployment): Promise<void> {
  expect((await pair.plan()).changes).toEqual([]);
  expect(await redChecks(pair)).toEqual([]);
  expect((await pair.cli(['verify', '--lab'])).code).toBe(0);
}
