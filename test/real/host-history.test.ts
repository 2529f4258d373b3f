// What a host had to do in the last days, asked of a real Prometheus on loopback that was given the past. Needs Debian's
// prometheus; no lab.
import { execFileSync, spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { COMPONENTS } from '../../src/components/registry.gen.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import { clusterComponents } from '../../src/run/desired.ts';
import { hostHistory } from '../../src/operations/monitoring/host-history.ts';
import { localTransport } from '../../src/remote/testing/local.ts';
import type { Transport } from '../../src/remote/transport.ts';
import { fakeIdentity } from '../support/fake-identity.ts';
import { monitoredCluster } from '../support/monitored-cluster.ts';
import { sampleCluster } from '../support/sample-cluster.ts';

/** Where the cluster has it. */
const ADDRESS = /10\.10\.10\.1[123]:9090/g;
const HOUR = 3600;

const folder = mkdtempSync(join(tmpdir(), 'hastack-history-'));
const cluster = monitoredCluster();
const context = contextOf(cluster);
let prometheus: ChildProcess;
let url: string;

beforeAll(async () => {
  url = `127.0.0.1:${await freePort()}`;
  writeFileSync(join(folder, 'prometheus.yml'), 'global: { scrape_interval: 15s }\n');
  writeFileSync(join(folder, 'past'), past());
  execFileSync('promtool', ['tsdb', 'create-blocks-from', 'openmetrics', join(folder, 'past'), join(folder, 'data')]);
  const flags = [`--web.listen-address=${url}`, `--storage.tsdb.path=${join(folder, 'data')}`];
  prometheus = spawn('prometheus', [`--config.file=${join(folder, 'prometheus.yml')}`, ...flags], { stdio: 'ignore' });
  for (let tries = 0; tries < 300; tries += 1) {
    // oxlint-disable-next-line no-await-in-loop
    if (
      await fetch(`http://${url}/-/ready`).then(
        ({ ok }) => ok,
        () => false,
      )
    )
      return;
    // oxlint-disable-next-line no-await-in-loop
    await systemClock.sleep(100);
  }
  throw new Error('Prometheus did not begin');
});
afterAll(() => {
  prometheus.kill();
  rmSync(folder, { recursive: true, force: true });
});

it('is known for as long as it was measured, whichever of them is asked', async () => {
  const history = await hostHistory({ context, transport: hosts(['ctl1']) }, 'ctl2');
  if (history === 'none' || 'why' in history) throw new Error(JSON.stringify(history));
  const last = history.series.map(({ what, points }) => [what, Math.round((points.at(-1)?.[1] ?? 0) * 100)]);
  expect(Object.fromEntries(last)).toEqual({ processors: 25, memory: 60, disk: 90 });
  // Two days, every two hours.
  expect(history.series[0]?.points.length).toBeGreaterThanOrEqual(22);
  expect(await hostHistory({ context, transport: hosts([]) }, 'ctl3')).toEqual({ series: [] });
});

it('says why it is not known', async () => {
  const away = await hostHistory({ context, transport: hosts(['ctl1', 'ctl2', 'ctl3']) }, 'ctl2');
  expect(away).toEqual({ why: 'ctl1 is off; ctl2 is off; ctl3 is off' });
  expect(await hostHistory({ context: contextOf(sampleCluster()), transport: hosts([]) }, 'ctl2')).toBe('none');
});

function contextOf(of: typeof cluster) {
  const deployed = clusterComponents(of, COMPONENTS);
  return { cluster: of, deployed, identity: fakeIdentity(of, deployed) };
}

/** Each has the Prometheus that is here. */
function hosts(off: readonly string[]): Transport {
  return {
    async connect(name) {
      if (off.includes(name)) throw new Error(`${name} is off`);
      const session = await localTransport({ clock: systemClock }).connect(name);
      return {
        ...session,
        host: name,
        close: async () => session.close(),
        run: async ({ text, ...script }) => session.run({ ...script, text: text.replace(ADDRESS, url) }),
      };
    },
  };
}

/** Two days of ctl2, until now: a quarter of its two processors was busy. */
function past(): string {
  const end = Math.floor(Date.now() / 1000);
  const times = Array.from({ length: 48 * 60 }, (_, minute) => end - 48 * HOUR + (minute + 1) * 60);
  const series = (name: string, labels: string, value: (at: number) => number): readonly string[] =>
    times.map((at) => `${name}{host="ctl2"${labels}} ${value(at - end + 48 * HOUR)} ${at}`);
  return [
    '# TYPE node_cpu_seconds counter',
    ...series('node_cpu_seconds_total', ',cpu="0",mode="idle"', (passed) => passed),
    ...series('node_cpu_seconds_total', ',cpu="1",mode="idle"', (passed) => passed / 2),
    '# TYPE node_memory_MemAvailable_bytes gauge',
    ...series('node_memory_MemAvailable_bytes', '', () => 4e9),
    '# TYPE node_memory_MemTotal_bytes gauge',
    ...series('node_memory_MemTotal_bytes', '', () => 1e10),
    '# TYPE node_filesystem_avail_bytes gauge',
    ...series('node_filesystem_avail_bytes', ',mountpoint="/"', () => 5e10),
    ...series('node_filesystem_avail_bytes', ',mountpoint="/var"', () => 1e10),
    '# TYPE node_filesystem_size_bytes gauge',
    ...series('node_filesystem_size_bytes', ',mountpoint="/"', () => 1e11),
    ...series('node_filesystem_size_bytes', ',mountpoint="/var"', () => 1e11),
    '# EOF\n',
  ].join('\n');
}

async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((done) => {
    server.listen(0, '127.0.0.1', done);
  });
  const { port } = server.address() as AddressInfo;
  await new Promise((done) => server.close(done));
  return port;
}
