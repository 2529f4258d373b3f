// hastack export in a world of its own: what it writes is what Prometheus reads.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { parse } from 'yaml';
import { fakeWorld } from './fake-world.ts';
import { runCli } from './run.ts';

vi.setConfig({ testTimeout: 60_000 });

const folder = mkdtempSync(join(tmpdir(), 'hastack-export-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const EXAMPLE = readFileSync(new URL('../../examples/three-controllers.yaml', import.meta.url), 'utf8');

async function exported(services: string) {
  const spec = join(folder, 'cluster.yaml');
  writeFileSync(spec, `${EXAMPLE}\nservices: ${services}\n`);
  const written = new Map<string, string>();
  const world = fakeWorld({
    files: { ...fakeWorld().files, write: async (path, text) => void written.set(path, text) },
  });
  const code = await runCli(['export', '--to', 'prom', spec], world);
  return { code, written, said: world.printed.out + world.printed.err };
}

interface Board {
  readonly panels: readonly { readonly title: string }[];
}

interface Jobs {
  readonly scrape_configs: readonly {
    readonly job_name: string;
    readonly static_configs: readonly { readonly targets: readonly string[]; readonly labels: object }[];
  }[];
}

it('writes whom to ask and what to watch for, from the spec alone', async () => {
  const { code, written, said } = await exported('{ exporters: true }');
  expect([code, said]).toEqual([
    0,
    'wrote prom/hastack-jobs.yml\nwrote prom/hastack-rules.yml\nwrote prom/hastack-grafana.json\n',
  ]);
  const { scrape_configs: jobs } = parse(written.get('prom/hastack-jobs.yml') ?? '') as Jobs;
  expect(jobs.map(({ job_name: name }) => name).toSorted()).toEqual(['haproxy', 'mariadb', 'node', 'rabbitmq']);
  expect(jobs.find(({ job_name: name }) => name === 'node')?.static_configs).toContainEqual({
    targets: ['10.10.10.12:9100'],
    labels: { host: 'ctl2' },
  });
  expect(written.get('prom/hastack-rules.yml')).toContain('alert: HostSilent');
  const { panels } = JSON.parse(written.get('prom/hastack-grafana.json') ?? '') as Board;
  const titles = panels.map(({ title }) => title);
  expect(titles).toContain('Members that the database sees');
  expect(titles).not.toContain('Room that is taken in Ceph');
});

it('says what is missing where nothing is measured', async () => {
  const { code, written, said } = await exported('{ keystone: {} }');
  expect([code, written.size]).toEqual([2, 0]);
  expect(said).toContain('services: { exporters: true }');
});
