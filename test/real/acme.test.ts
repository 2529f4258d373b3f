// Certificates from Pebble, in a running cloud. Needs the twins `acme` of specs/twins.json. The steps build on each
// other; the last one switches ACME off again.
//   HASTACK_DEPLOY=acme npm run real -- test/real/acme.test.ts
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { power } from '../../src/lab/power.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import { sh } from '../../src/remote/shell.ts';
import { CTL1, NAME, VIP, acmeCloud, hastack } from './support/acme-cloud.ts';
import type { AcmeCloud } from './support/acme-cloud.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { prometheusAt } from './support/monitoring-looks.ts';
import { SPEC, TWINS, hastack as plainly } from './support/running-twins.ts';
import { apiOf, soon } from './support/twin-cloud.ts';

const BALANCERS = ['lb1', 'lb2'];
/** Seconds. Its last third must hold a run of the timer and an order. */
const SHORT = 300;
const UNCHANGED = 'plan --detailed-exitcode';
const WORKER = 'echo show info | socat - /run/haproxy/admin.sock | grep ^Pid:';

describe.skipIf(TWINS === undefined)('certificates by ACME', { timeout: 15 * MINUTES }, () => {
  let twins: AcmeCloud;

  /** Both load balancers serve one certificate from Pebble, which is none of these. */
  async function served(...earlier: readonly string[]): Promise<string> {
    return soon('both serve a certificate from Pebble', async () => {
      const { issuer, serialNumber } = await twins.presented();
      expect(issuer).toContain('Pebble');
      expect(earlier).not.toContain(serialNumber);
      expect(await Promise.all(BALANCERS.map(twins.loaded))).toEqual([serialNumber, serialNumber]);
      return serialNumber;
    });
  }

  /** curl, with the password and the CA file that the operator has. */
  const logIn = async () => apiOf(twins.lab);
  const holder = async (): Promise<string> =>
    (await twins.on('lb1', `ip -o address show to ${VIP}`)) === '' ? 'lb2' : 'lb1';
  const checks = async () => (await twins.status()).checks.filter(({ component }) => component === 'acme');
  const alerts = async () => {
    const firing = await prometheusAt(CTL1, twins.on)('ALERTS{alertname=~"Certificate.*",alertstate="firing"}');
    return firing.map(({ metric }) => `${metric['alertname']} ${metric['host']}`).toSorted();
  };

  beforeAll(async () => {
    twins = await acmeCloud();
    await twins.startPebble(SHORT);
  });
  afterAll(async () => twins.close());

  it('are switched on in a running cloud, with one order for both load balancers', async () => {
    expect((await twins.presented()).issuer).toContain('internal CA');
    const before = await twins.issued();
    await hastack('apply --yes');
    await served();
    expect(await twins.issued()).toBe(before + 1);
    await logIn();
    const { healthy, lifetimes } = await twins.status();
    expect(healthy).toBe(true);
    expect(lifetimes.map(({ name }) => name)).toContain('public-certificate');
  });

  it('are renewed with the ordering host off, and apply does not put the old one back', async () => {
    const old = await twins.presented();
    const orderer = await holder();
    const other = orderer === 'lb1' ? 'lb2' : 'lb1';
    expect(await twins.on(orderer, 'journalctl -u hastack-acme')).toContain('ordering a certificate');
    const worker = await twins.on(other, WORKER);
    await power(twins.lab, orderer, 'off');
    await soon('the VIP is back', logIn);
    const ca = join(twins.lab.stateDir, 'credentials', 'ca.crt');
    let requests = 0;
    let now = await twins.presented();
    expect(now.serialNumber).toBe(old.serialNumber);
    // No request may fail, nor the old certificate expire, meanwhile.
    for (; now.serialNumber === old.serialNumber; now = await twins.presented(), requests += 1) {
      await twins.outside(sh`curl -fsS -m 20 --cacert ${ca} --connect-to ${`::${VIP}:`} ${`https://${NAME}:5000/v3`}`);
      await systemClock.sleep(500);
    }
    const age = (Date.parse(now.validFrom) - Date.parse(old.validFrom)) / 1000;
    say(`renewed after ${age} of ${SHORT} s, during ${requests} requests`);
    expect(now.issuer).toContain('Pebble');
    expect(age).toBeGreaterThanOrEqual((SHORT * 2) / 3 - 1);
    expect(await twins.on(other, WORKER)).toBe(worker);

    await power(twins.lab, orderer, 'on');
    await served(old.serialNumber);
    await soon('all is healthy', async () => expect((await twins.status()).healthy).toBe(true));
    await hastack(UNCHANGED);
    await hastack('apply --yes');
    for (const host of BALANCERS) expect(await twins.loaded(host)).not.toBe(old.serialNumber);
    await served(old.serialNumber);
  });

  it('warn while the CA is down, and give way to the internal CA when they expire', async () => {
    // CertificateEnds would fire for a certificate that lives five minutes.
    expect(await alerts()).toEqual([]);
    await twins.on('ctl1', 'systemctl stop pebble');
    const expired = async () => expect((await twins.presented()).issuer).toContain('internal CA');
    await soon('the internal CA is back', expired, 7 * MINUTES);
    await logIn();
    const failing = { ok: true, warning: true, detail: expect.stringContaining('cannot be reached') as string };
    await soon('both warn', async () => expect(await checks()).toMatchObject([failing, failing]));
    const raised = BALANCERS.map((host) => `CertificateNotRenewed ${host}`);
    await soon('the alert fires', async () => expect(await alerts()).toEqual(raised), 5 * MINUTES);
  });

  it('come back with the CA', async () => {
    await twins.startPebble(86_400);
    await hastack('apply --yes');
    await twins.on(await holder(), '/usr/local/lib/hastack/acme/agent.py retry');
    await served();
    await soon('the alert ends', async () => expect(await alerts()).toEqual([]));
    expect((await checks()).map(({ warning }) => warning)).toEqual([undefined, undefined]);
  });

  it('get a new key from rotate', async () => {
    const [old, before] = [await twins.presented(), await twins.issued()];
    await hastack('rotate --certificates --yes');
    await served(old.serialNumber);
    expect((await twins.presented()).publicKey.equals(old.publicKey)).toBe(false);
    expect(await twins.issued()).toBe(before + 1);
  });

  async function keptThrough(work: () => Promise<unknown>): Promise<void> {
    const [serial, before] = [await served(), await twins.issued()];
    await work();
    expect(await Promise.all(BALANCERS.map(twins.loaded))).toEqual([serial, serial]);
    expect(await twins.issued()).toBe(before);
  }

  it('reach a replaced host without an order', async () =>
    keptThrough(async () => {
      const lost = await holder();
      await plainly('lab', 'wipe', '--spec', SPEC, lost);
      await plainly('lab', 'up', SPEC);
      await hastack(`host replace --yes --old-is-off ${lost}`);
    }));

  it('outlast a drill, whose probes trust them', async () =>
    keptThrough(async () => hastack('drill --yes', { after: ['certificate-expired'] })));

  it('outlast a restore', async () =>
    keptThrough(async () => {
      const backups = join(twins.lab.stateDir, 'acme-backups');
      await hastack(`backup --to ${backups}`);
      await hastack(`restore --yes --from ${backups}`);
      await rm(backups, { recursive: true });
    }));

  it('are switched off without leaving a key, a unit or port 80 behind', async () => {
    const challenge = `curl -s -m 3 http://${VIP}/.well-known/acme-challenge/token || echo closed`;
    expect(await twins.outside(challenge)).toMatch(/^token\.[\w-]{43}$/);
    await hastack('apply --yes', { original: true });
    expect((await twins.presented()).issuer).toContain('internal CA');
    expect(await twins.outside(challenge)).toBe('closed\n');
    await logIn();
    for (const host of BALANCERS) {
      const serial = await twins.on(host, 'openssl x509 -in /etc/hastack/tls/haproxy-public.crt -noout -serial');
      expect(serial).toBe(`serial=${await twins.loaded(host)}`);
      const places = '/etc/hastack /etc/systemd /var/lib/hastack /usr/local/lib/hastack /var/lib/prometheus';
      const left = `find ${places} -name acme -o -name 'hastack-acme*'; systemctl list-units --no-legend hastack-acme.timer hastack-acme-share.socket`;
      expect(await twins.on(host, left)).toBe('');
    }
    await hastack(UNCHANGED, { original: true });
  });
});
