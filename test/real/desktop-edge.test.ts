// The edge, the marks, the monitoring and the drills of desktops, on deployed twins of specs/desktops.yaml:
//   HASTACK_DEPLOY=desktops npm run real -- test/real/desktop-edge.test.ts
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import type { DrillReport } from '../../src/model/drill.ts';
import { desktopPath } from '../../src/model/portal.ts';
import type { DesktopList } from '../../src/model/portal.ts';
import { MINUTES, run, say, until } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json, on } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import { TestCloud } from './support/test-cloud.ts';

const HOSTS = ['srv1', 'srv2', 'srv3'];
const [VIP, NAME] = ['10.10.1.15', 'desk.example.org'];
const ORIGIN = `https://${NAME}`;
const LOG_IN = `${ORIGIN}/api/login -H 'Origin: ${ORIGIN}' -H 'Content-Type: application/json'`;

let lab: Lab;
let cloud: TestCloud;

/** From outside the cluster, trusting only its CA. Resolves with the headers and the body, or with curl's exit status. */
async function curl(words: string): Promise<string> {
  const ca = join(lab.stateDir, 'credentials', 'ca.crt');
  const script = `curl -si --noproxy '*' -m 20 --cacert ${ca} --resolve ${NAME}:443:${VIP} ${words} || echo "exit $?"`;
  const [program, ...rest] = inLab(lab.names, ['sh', '-c', script]);
  return (await run(program, rest)).stdout;
}

async function onAll(script: string): Promise<string> {
  return (await Promise.all(HOSTS.map(async (host) => on(host, script)))).join('');
}

async function prometheus(query: string): Promise<readonly string[]> {
  const text = await on('srv1', `curl -sf --data-urlencode 'query=${query}' http://10.10.1.11:9090/api/v1/query`);
  const { result } = (JSON.parse(text) as { data: { result: readonly { value: [number, string] }[] } }).data;
  return result.map(({ value }) => value[1]);
}

/** Arguments of curl with her cookie. */
async function asAnna(): Promise<string> {
  const users = parse(readFileSync(join(lab.stateDir, 'credentials', 'users.yaml'), 'utf8')) as Record<string, string>;
  const login = { user: 'anna', domain: 'Default', password: users['Default/anna'] };
  const entered = await curl(`${LOG_IN} -d '${JSON.stringify(login)}'`);
  return `-H 'Origin: ${ORIGIN}' -H 'Cookie: ${/__Host-session=[^;]+/.exec(entered)?.[0]}'`;
}

async function desktopsOf(headers: string): Promise<DesktopList['desktops']> {
  const [, body = ''] = (await curl(`${headers} ${ORIGIN}/api/desktops`)).split('\r\n\r\n');
  return (JSON.parse(body) as DesktopList).desktops;
}

describe.skipIf(TWINS === undefined)('desktops', { timeout: 30 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    cloud = await TestCloud.open('');
  });
  afterAll(async () => cloud.close(), 5 * MINUTES);

  it('edge: redirects, sends HSTS, and answers on no other port', async () => {
    expect(await curl(`'http://${VIP}/a?b'`)).toMatch(/^HTTP\/1.1 301[^]*location: https:\/\/desk.example.org\/a\?b\r/);
    expect(await curl(ORIGIN)).toMatch(/^HTTP\/1.1 200[^]*strict-transport-security: max-age=\d{8}\r/);
    expect(await curl(`${ORIGIN}/metrics`)).not.toContain('hastack_portal');
    // Without a server name, as a SPICE viewer comes.
    expect(await curl(`https://${VIP}/health`)).toMatch(/^HTTP\/1.1 200/);
    // 28: timed out. A port without a firewall would refuse or answer.
    const others = await Promise.all([22, 5000, 6080, 8590].map(async (port) => curl(`-m 2 http://${VIP}:${port}`)));
    expect(new Set(others)).toEqual(new Set(['exit 28\n']));
  });

  it('edge: logs the real address, and takes PROXY headers from the listed one only', async () => {
    const user = `nobody-${Date.now()}`;
    const attempt = (who: string): string =>
      `${LOG_IN} -d '{"user":"${user}-${who}","domain":"Default","password":"x"}'`;
    const proxy = '--haproxy-clientip 198.51.100.7';
    expect(await curl(`${attempt('direct')} -H 'X-Forwarded-For: 198.51.100.9'`)).toMatch(/^HTTP\/1.1 401/);
    const fromHost = async (host: string, address: string, more: string): Promise<string> =>
      on(host, `curl -s -m 20 --interface ${address} -o /dev/null -w '%{http_code}' ${more} || true`);
    expect(await fromHost('srv3', '10.10.1.13', `${proxy} ${attempt('proxied')}`)).toBe('401');
    expect(await fromHost('srv3', '10.10.1.13', attempt('bare'))).toBe('000');
    expect(await fromHost('srv2', '10.10.1.12', `${proxy} ${attempt('unlisted')}`)).toBe('000');
    const logged = await onAll(`journalctl -u hastack-portal -o cat | grep ${user} || true`);
    expect(logged.trim().split('\n').toSorted()).toEqual([
      expect.stringMatching(/-direct .*client=10\.10\.1\.\d+$/),
      expect.stringMatching(/-proxied .*client=198\.51\.100\.7$/),
    ]);
  });

  it('edge: runs the portal without privileges or the password of the other process', async () => {
    const said = await on(
      'srv1',
      `pid=$(systemctl show -P MainPID hastack-portal); grep -E '^(Uid|CapEff|NoNewPrivs)' /proc/$pid/status
uid=$(stat -c %u /proc/$pid)
for file in /etc/hastack/hastack-idle-desktops.json /run/credentials/hastack-idle-desktops.service/settings; do
  test -s $file; setpriv --reuid $uid --regid $uid --clear-groups test -r $file || echo unreadable
done`,
    );
    expect(said).toMatch(/^Uid:\s+6\d{4}\b.*\nCapEff:\s+0+\nNoNewPrivs:\s+1\nunreadable\nunreadable\n$/);
  });

  it('marks: changes those of a running instance, and nothing else of it', async () => {
    const openstack = stockClient(lab);
    const [desk] = await openstack.json<readonly { ID: string }[]>('server list --project algo-anna');
    const headers = await asAnna();
    const seen = async () => {
      const listed = (await desktopsOf(headers)).length;
      const { properties, status } = await openstack.json(`server show ${desk?.ID}`);
      return { listed, properties, status, events: await openstack.run(`server event list ${desk?.ID}`) };
    };
    const write = async (desktop: unknown) =>
      cloud.change((spec) => spec.setIn(['cloud', 'courses', 'algo', 'instances', 'desk', 'desktop'], desktop));
    try {
      const before = await seen();
      expect(before).toMatchObject({ listed: 1, status: 'ACTIVE', properties: { hastack_course: 'algo' } });
      await write(false);
      expect(await seen()).toEqual({
        ...before,
        listed: 0,
        properties: { hastack_name: 'desk' },
      });
      await write({ stopAfter: '12h' });
      expect((await seen()).properties).toMatchObject({ hastack_course: 'algo', hastack_stop_after: '43200' });
      await write(true);
      expect(await seen()).toEqual(before);
    } finally {
      openstack.close();
    }
  });

  it('verify: sees a key change the picture, and a second apply would change nothing', async () => {
    const said = await hastack('verify', '--lab', SPEC);
    say(said);
    expect(said).toMatch(/key to pixel \d+ ms/);
    await hastack('plan', '--detailed-exitcode', '--lab', SPEC);
  });

  it('monitoring: measures portals and desktops, and alerts when screens fail', async () => {
    expect(await prometheus('up{job="portal"}')).toEqual(['1', '1', '1']);
    expect(await prometheus('hastack_instance_cpu_seconds_total{name="desk",project=~"algo-.*"} > 0')).toHaveLength(2);
    const headers = await asAnna();
    const [hers = expect.unreachable()] = await desktopsOf(headers);
    const upgrade = `-H 'Connection: Upgrade' -H 'Upgrade: websocket' -H 'Sec-WebSocket-Version: 13' -H 'Sec-WebSocket-Key: ${'A'.repeat(22)}=='`;
    const screen = `${headers} ${upgrade} ${ORIGIN}${desktopPath(hers, 'screen')}`;
    await onAll('systemctl stop nova-novncproxy');
    try {
      await until('ScreensFail fires', 300, async () => {
        expect(await curl(screen)).toMatch(/^HTTP\/1.1 50[23]/);
        return (await prometheus('ALERTS{alertname="ScreensFail",alertstate="firing"}')).length > 0;
      });
    } finally {
      await onAll('systemctl start nova-novncproxy');
    }
  });

  it.each(['desktop-portal-killed', 'desktop-migrated', 'desktop-edge-off', 'server-lost', 'desktop-power-cut'])(
    'drill: the screen comes back after %s',
    async (name) => {
      await healthy();
      const [drill] = (await json<DrillReport>('drill', '--yes', SPEC, name)).drills;
      expect(drill?.verdict, drill?.reason).toBe('pass');
      // The fault hit the screen.
      expect(drill?.probes.find((probe) => probe.name === 'desktop-echo')?.failed).toBeGreaterThan(0);
    },
  );
});
