import { describe, expect, it } from 'vitest';
import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { fakeIdentity } from '../../test/support/fake-identity.ts';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import type { HealthCheck } from '../model/component.ts';
import type { Session } from '../remote/transport.ts';
import { clusterComponents } from './desired.ts';
import { checksScript } from './health-script.ts';
import { areServicesUp, followHealth, isWaitedFor, parseChecks } from './health.ts';

const check = (name: string, script: string) => ({ component: 'x', check: { name, script } });
const scriptOf = (checks: readonly { readonly check: HealthCheck }[]): string =>
  checksScript(checks.map((each) => each.check));

describe('health checks of a host', () => {
  it('run in a real shell side by side and keep their results apart', () => {
    const checks = [
      check('green', 'echo fine'),
      check('red', "echo 'it''s bad'; echo more; exit 3"),
      check('silent', 'true'),
      check('quoted', `set -- $(printf '%s' "a b"); echo "$2 'x'"`),
    ];
    const output = execFileSync('sh', ['-c', scriptOf(checks)], { encoding: 'utf8' });
    expect(parseChecks('ctl1', checks, output).map(({ name, ok, detail }) => [name, ok, detail])).toEqual([
      ['green', true, 'fine'],
      ['red', false, 'its bad'],
      ['silent', true, ''],
      ['quoted', true, "b 'x'"],
    ]);
  });

  it('never show a script, which may hold a password, in an argument list', () => {
    const checks = [
      check('slow', "SECRET='hunter2'; tr '\\0' ' ' </proc/$$/cmdline; ps -eo args | grep -c '[h]unter2'"),
    ];
    const output = execFileSync('sh', ['-s'], { encoding: 'utf8', input: scriptOf(checks) });
    expect(output).toMatch(/^0 \d+ sh -s/m);
    expect(output).not.toContain('hunter2');
  });

  it('may be advisory: then a failure or a time-out is a warning, which nobody waits for', () => {
    const outside = { component: 'x', check: { name: 'outside', script: '', advisory: true as const } };
    const results = parseChecks('ctl1', [outside, outside, outside], '0 0 fine\n1 1 down\n2 124');
    expect(results.map(({ warning }) => warning)).toEqual([undefined, true, true]);
    expect(results.filter(isWaitedFor)).toEqual([]);
  });

  it('may say that they will be green without help, which nobody waits for', () => {
    const results = parseChecks('ctl1', [check('copies', ''), check('service', '')], '0 75 9 % missing\n1 1 down');
    expect(parseChecks('ctl1', [check('late', '')], '0 124 valid')).toMatchObject([
      { ok: false, detail: 'the check timed out after 25 s' },
    ]);
    expect(results.map(isWaitedFor)).toEqual([false, true]);
    expect(results.map(({ ok }) => ok)).toEqual([false, false]);
  });

  it('ask all URLs with one curl: a status below 400 is green', async () => {
    const server = createServer((request, response) => response.writeHead(Number(request.url?.slice(1))).end('x'));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    const asked = (name: string, answers: string) => ({ component: 'x', check: { name, answers } });
    const checks = [
      asked('up', `http://127.0.0.1:${port}/200`),
      check('between', 'echo fine'),
      asked('choices', `http://127.0.0.1:${port}/300`),
      asked('sick', `http://127.0.0.1:${port}/503`),
      asked('away', 'http://127.0.0.1:1/'),
    ];
    const { stdout } = await promisify(execFile)('sh', ['-c', scriptOf(checks)]);
    server.close();
    expect(parseChecks('ctl1', checks, stdout).map(({ name, ok, detail }) => [name, ok, detail.slice(0, 3)])).toEqual([
      ['up', true, '200'],
      ['between', true, 'fin'],
      ['choices', true, '300'],
      ['sick', false, '503'],
      ['away', false, '000'],
    ]);
  });

  it.each([
    ['after the URLs have answered', 500, ['answered', 'script']],
    ['without waiting for a URL that hangs', 6000, ['script', 'answered']],
  ])('start the scripts %s', { timeout: 20_000 }, async (_name, delay, expected) => {
    const events: string[] = [];
    const server = createServer(({ url = '' }, response) => {
      const answer = () => {
        events.push(url.slice(1));
        response.end();
      };
      setTimeout(answer, url === '/script' ? 0 : delay);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const checks = [check('script', `curl -s ${base}/script`), { check: { name: 'api', answers: `${base}/answered` } }];
    await promisify(execFile)('sh', ['-c', scriptOf(checks)]);
    server.close();
    expect(events).toEqual(expected);
  });

  it('are red when the host said nothing about them', () => {
    expect(parseChecks('ctl1', [check('a', 'true')], '')).toMatchObject([{ ok: false, detail: 'no answer' }]);
  });
});

describe('followHealth', () => {
  it('asks again only for what was red, and for everything before it says that all is green', async () => {
    const cluster = sampleCluster();
    const deployed = clusterComponents(cluster, COMPONENTS);
    let sick = true;
    const asked: number[] = [];
    const session = (host: string) => ({
      host,
      run: async ({ text }: { readonly text: string }) => {
        const count = text.match(/<<'END_OF_CHECK_|^url = |\b\d+=[a-z-]+/gm)?.length ?? 0;
        asked.push(count);
        const line = (_: unknown, index: number) => `${index} ${sick && host === 'ctl2' && index === 0 ? 1 : 0} text`;
        return { code: 0, stdout: Array.from({ length: count }, line).join('\n'), stderr: '' };
      },
    });
    const sessions = new Map(
      cluster.hosts.map(({ name }) => [name, session(name) as Partial<Session> as Session] as const),
    );
    const look = followHealth({ cluster, deployed, identity: fakeIdentity(cluster, deployed) }, sessions);
    const reds = async (): Promise<number> => (await look()).filter(({ ok }) => !ok).length;
    expect(await reds()).toBe(1);
    const all = asked.splice(0);
    expect([await reds(), asked.splice(0)]).toEqual([1, [1]]);
    sick = false;
    expect([await reds(), asked.splice(0)]).toEqual([0, [1, ...all]]);
  });
});

it.each([
  [0, true],
  [7, false],
])('areServicesUp asks one host, runs no script check, and takes status %d as %s', async (status, isUp) => {
  const cluster = sampleCluster();
  const deployed = clusterComponents(cluster, COMPONENTS);
  const scripts: string[] = [];
  const run = async ({ text }: { readonly text: string }) => {
    scripts.push(text);
    const lines = Array.from({ length: 100 }, (_, index) => `${index} ${index === 0 ? status : 0} text`);
    return { code: 0, stdout: lines.join('\n'), stderr: '' };
  };
  const sessions = new Map([['ctl2', { host: 'ctl2', run } as Partial<Session> as Session]]);
  expect(await areServicesUp({ cluster, deployed, identity: fakeIdentity(cluster, deployed) }, sessions)).toBe(isUp);
  expect(scripts).toEqual([expect.stringContaining('url = ')]);
  expect(scripts[0]).not.toContain('END_OF_CHECK');
});
