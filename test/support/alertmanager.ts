// Debian's Alertmanager on loopback, for hosts that are no hosts: sessions on this machine that ask it instead of their own.
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '../../src/lib/system-clock.ts';
import { localTransport } from '../../src/remote/testing/local.ts';
import type { Session } from '../../src/remote/transport.ts';

const PROGRAM = '/usr/bin/prometheus-alertmanager';
/**
 * The host and port of every URL: scripts run on this machine, and must never contact the addresses of a sample cluster.
 * Alertmanager also answers the /-/ready that is meant for Prometheus.
 */
const ADDRESS = /(?<=https?:\/\/)[^/\s'"]+/g;

export const hasAlertmanager = existsSync(PROGRAM);

export interface TestAlertmanager {
  /** `http://127.0.0.1:40123` */
  readonly url: string;
  /** As a Prometheus does. */
  raise(alerts: readonly { readonly labels: Readonly<Record<string, string>> }[]): Promise<void>;
  /** A host whose Alertmanager is this one. */
  host(name: string): Promise<Session>;
  /** Resolves when it is gone. */
  close(): Promise<void>;
}

export async function openAlertmanager(config: string): Promise<TestAlertmanager> {
  const folder = mkdtempSync(join(tmpdir(), 'hastack-alertmanager-'));
  const probe = createServer();
  const address = `127.0.0.1:${await freePort(probe)}`;
  await new Promise((done) => probe.close(done));
  writeFileSync(join(folder, 'alertmanager.yml'), config);
  const flags = [`--web.listen-address=${address}`, '--cluster.listen-address=', `--storage.path=${folder}`];
  const manager = spawn(PROGRAM, [`--config.file=${join(folder, 'alertmanager.yml')}`, ...flags], { stdio: 'ignore' });
  const ended = new Promise((done) => manager.once('exit', done));
  const url = `http://${address}`;
  await until(async () => (await fetch(`${url}/-/ready`)).ok);
  return {
    url,
    async raise(alerts) {
      const headers = { 'content-type': 'application/json' };
      const answer = await fetch(`${url}/api/v2/alerts`, { method: 'POST', headers, body: JSON.stringify(alerts) });
      if (!answer.ok) throw new Error(await answer.text());
    },
    async host(name) {
      const session = await localTransport({ clock: systemClock }).connect(name);
      return {
        host: name,
        run: async ({ text, ...script }, signal) =>
          session.run({ ...script, text: text.replace(ADDRESS, address) }, signal),
        close: async () => session.close(),
      };
    },
    async close() {
      manager.kill();
      await ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export async function freePort(server: Server): Promise<number> {
  await new Promise<void>((done) => {
    server.listen(0, '127.0.0.1', done);
  });
  return (server.address() as AddressInfo).port;
}

export async function until(holds: () => Promise<boolean> | boolean): Promise<void> {
  for (let tries = 0; tries < 600; tries += 1) {
    // oxlint-disable-next-line no-await-in-loop
    if (await Promise.resolve(holds()).catch(() => false)) return;
    // oxlint-disable-next-line no-await-in-loop
    await systemClock.sleep(100);
  }
  throw new Error(`never: ${holds.toString()}`);
}
