// The way into a host: a change that cuts it takes itself back before another host gets it, whatever becomes of hastack
// or the host meanwhile; and the firewall is there before the network at every boot, also with cloud-init.
// The hosts are set up as some are found: sshd listens on another port than 22, and a rule of the host forwards 22 to it.
// The firewall lets the port of the spec through, which is not the one that arrives.
// Needs root and the lab's packages. One lab for the whole file; the tests follow on each other.
import { readFile, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { RunEvent } from '../../src/model/event.ts';
import type { FindingReport } from '../../src/model/finding.ts';
import { Deployment, HOSTS } from './support/deployment.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';

/** Where sshd listens when the firewall lets the wrong port through. */
const ELSEWHERE = 2222;
const TABLE = 'inet hastack';

let cluster: Deployment;

beforeAll(async () => {
  cluster = await Deployment.up('proof-way-in', 95);
}, 15 * MINUTES);

afterAll(async () => {
  expect(await cluster.remove()).toEqual([]);
}, 10 * MINUTES);

async function listen(port: number): Promise<void> {
  const forward = `table ip forwarded { chain in { type nat hook prerouting priority dstnat; tcp dport 22 redirect to :${ELSEWHERE}; }; }`;
  await cluster.onAll(`sed -i 's/^Port .*/Port ${port}/' /etc/ssh/sshd_config.d/10-lab.conf
nft 'table ip forwarded {}; delete table ip forwarded'
${port === 22 ? '' : `nft '${forward}'`}
systemctl restart ssh`);
}

const hasTable = async (host: string): Promise<boolean> =>
  (await cluster.on(host, 'nft list tables')).includes(`table ${TABLE}\n`);

/** Hosts that have rules, now or for the next boot. */
async function withRules(): Promise<readonly string[]> {
  const answers = await cluster.onAll(`nft list tables | grep '${TABLE}'; ls /etc/hastack/nftables 2>/dev/null; :`);
  return [...answers].filter(([, text]) => text !== '').map(([host]) => host);
}

/** Begins to deploy; resolves when a host has the new rules, which cut it off. */
async function cutOff() {
  let host = '';
  const apply = cluster.startApply((event: RunEvent) => {
    if (event.event === 'batch-started' && event.resources.some((id) => id.startsWith('nftables:'))) host = event.host;
  });
  await until('the rules are loaded', 600, async () => host !== '' && hasTable(host));
  return { ...apply, host, since: performance.now() };
}

async function secondsUntilGone(host: string, since: number): Promise<number> {
  await until(`${host} takes the rules back`, 120, async () => !(await hasTable(host)));
  const seconds = (performance.now() - since) / 1000;
  say(`taken back after ${seconds.toFixed(1)} s`);
  return seconds;
}

/** The firewall is enough here: what comes after it is not waited for. */
async function applyUpToFirewall(): Promise<void> {
  const done: string[] = [];
  const { ended } = cluster.startApply((event, child) => {
    if (event.event !== 'component-finished' || !event.ok) return;
    done.push(event.component);
    if (event.component === 'firewall') child.kill('SIGKILL');
  });
  const { failures } = await ended;
  expect(failures).toEqual([]);
  expect(done).toContain('firewall');
}

describe('an external network on an interface that carries an address', () => {
  const SAID = /eno3 of ctl2 carries the address 198\.51\.100\.5\/24;/;
  const blank = async () => cluster.onAll('ls -d /var/lib/hastack /etc/hastack /etc/openvswitch 2>/dev/null; :');

  beforeAll(async () => {
    // With hosts for instances Open vSwitch takes the interface of the external network.
    const text = await readFile(cluster.spec, 'utf8');
    const services = 'services: { glance: { store: file, hosts: [ctl1] } }\n';
    await writeFile(cluster.spec, text.replaceAll('[control, network]', '[control, network, compute]') + services);
    await cluster.on('ctl2', 'ip address add 198.51.100.5/24 dev eno3');
  });

  afterAll(async () => {
    await cluster.on('ctl2', 'ip address del 198.51.100.5/24 dev eno3');
    await cluster.writeSpec();
  });

  it(
    'is found by `check --hosts`',
    async () => {
      const { code, stdout } = await cluster.cli(['check', '--hosts', '--lab', '--json']);
      const { findings } = JSON.parse(stdout) as FindingReport;
      const own = findings.filter(({ rule }) => rule === 'host.way-in');
      expect(own).toMatchObject([{ host: 'ctl2', severity: 'critical', message: expect.stringMatching(SAID) }]);
      expect(own[0]?.remediation).toContain('networks: { external: { interface: NAME } }');
      expect(code).toBe(1);
    },
    5 * MINUTES,
  );

  it(
    'is refused by `apply`, with its place in the spec, before any host is touched',
    async () => {
      const before = await blank();
      const { code, stdout, stderr } = await cluster.cli(['apply', '--lab', '--yes']);
      const text = await readFile(cluster.spec, 'utf8');
      const line = text.split('\n').findIndex((each) => each.startsWith('  external:')) + 1;
      expect(`${stdout}${stderr}`).toMatch(SAID);
      expect(`${stdout}${stderr}`).toContain(`cluster.yaml:${line}:`);
      expect(code).toBe(1);
      expect(await blank()).toEqual(before);
    },
    5 * MINUTES,
  );
});

describe('a firewall that leaves the operator out', () => {
  beforeAll(() => listen(ELSEWHERE), 5 * MINUTES);

  it('is taken back within 60 s, apply says so, and no other host has got it', { timeout: 15 * MINUTES }, async () => {
    const { host, since, ended } = await cutOff();
    expect(await secondsUntilGone(host, since)).toBeLessThan(60);
    const { code, failures } = await ended;
    expect(code).toBe(4);
    expect(failures).toHaveLength(1);
    expect(failures[0]?.message).toMatch(
      new RegExp(
        `^${host}: no new ssh connection came through after the change of nftables:inet:hastack \\(.*\\)\\. The host has rolled the change back and is reachable again\\. No other host received this change\\.$`,
      ),
    );
    expect(await withRules()).toEqual([]);
    // From where the operator sits.
    expect((await cluster.plan()).plan.unread).toEqual([]);
  });

  it('is taken back by the host alone when hastack is killed', { timeout: 15 * MINUTES }, async () => {
    const { child, host, since, ended } = await cutOff();
    child.kill('SIGKILL');
    expect((await ended).code).not.toBe(0);
    expect(await secondsUntilGone(host, since)).toBeLessThan(60);
    expect(await withRules()).toEqual([]);
  });

  it('is taken back at boot when the host goes down meanwhile', { timeout: 15 * MINUTES }, async () => {
    const { child, host, ended } = await cutOff();
    child.kill('SIGKILL');
    await ended;
    await cluster.change('power', 'reset', host);
    await booted(host);
    expect(await withRules()).toEqual([]);
  });

  it('goes everywhere once it lets the operator in', { timeout: 15 * MINUTES }, async () => {
    await listen(22);
    await applyUpToFirewall();
    expect(await withRules()).toEqual(HOSTS);
    expect([...(await cluster.onAll('ls /var/lib/hastack/undo/steps')).values()]).toEqual(['', '', '']);
  });
});

async function booted(host: string): Promise<void> {
  await until(`${host} has booted`, 180, async () => {
    const state = await cluster.on(host, 'systemctl is-system-running || :').catch(() => '');
    return /^(running|degraded)/.test(state);
  });
}

/** As on images of clouds: cloud-init takes part in the boot, with a data source in a file. */
const CLOUD_INIT = `mkdir -p /etc/cloud/cloud.cfg.d /var/lib/cloud/seed/nocloud
cat >/etc/cloud/cloud.cfg.d/90-test.cfg <<'END'
datasource_list: [NoCloud]
network: { config: disabled }
preserve_hostname: true
manage_etc_hosts: false
ssh_deletekeys: false
disable_root: false
END
printf 'instance-id: twin\\n' >/var/lib/cloud/seed/nocloud/meta-data
printf '#cloud-config\\n{}\\n' >/var/lib/cloud/seed/nocloud/user-data
apt-get install -y --no-install-recommends cloud-init >&2`;

const UNIT = '/etc/systemd/system/hastack-firewall.service';
const EARLIER_LINK = '/etc/systemd/system/multi-user.target.wants/hastack-firewall.service';
/** As hastack 0.1.0 wrote it. */
const EARLIER = `systemctl disable hastack-firewall
cat >${UNIT} <<'END'
[Unit]
Description=Firewall of the cluster
Before=network-pre.target
Wants=network-pre.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/nft -f /etc/hastack/nftables/inet-hastack.nft

[Install]
WantedBy=multi-user.target
END
systemctl daemon-reload
systemctl enable hastack-firewall`;

describe('a host with cloud-init', () => {
  const host = 'ctl1';

  /** What is wrong after a boot. */
  async function boot(): Promise<readonly string[]> {
    await cluster.change('power', 'reset', host);
    await booted(host);
    const text = await cluster.on(
      host,
      `journalctl -b -o cat | grep -E 'ordering cycle' | head -n 3
nft list table ${TABLE} >/dev/null 2>&1 || echo 'no firewall'
for address in ${cluster.address(host)} ${cluster.address(host, 'data')}; do ip -o address | grep -qF " $address/" || echo "no $address"; done
for unit in cloud-init-network hastack-firewall; do systemctl -q is-active $unit || echo "$unit did not run"; done
started() { systemctl show -P "$2" "$1"; }
[ "$(started hastack-firewall ActiveEnterTimestampMonotonic)" -lt "$(started systemd-networkd InactiveExitTimestampMonotonic)" ] || echo 'the network came first'`,
    );
    return text.split('\n').filter((line) => line !== '');
  }

  beforeAll(async () => {
    await cluster.on(host, CLOUD_INIT, 300);
  }, 6 * MINUTES);

  it('gets the right unit and loses the old link with the next apply', { timeout: 15 * MINUTES }, async () => {
    await cluster.on(host, EARLIER);
    await applyUpToFirewall();
    const links = await cluster.on(host, `ls -d ${EARLIER_LINK} /etc/systemd/system/*/hastack-firewall.service; :`);
    expect(links).toBe('/etc/systemd/system/sysinit.target.wants/hastack-firewall.service\n');
  });

  const times = 5;
  it(`boots with firewall and network, ${times} of ${times}`, { timeout: times * 4 * MINUTES }, async () => {
    for (let time = 1; time <= times; time += 1) {
      const started = performance.now();
      expect(await boot()).toEqual([]);
      say(
        `boot ${time} of ${times}: ${((performance.now() - started) / 1000).toFixed(0)} s, firewall and network there`,
      );
    }
  });
});
