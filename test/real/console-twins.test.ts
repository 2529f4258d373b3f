// The console in a real browser, before twins of a whole cloud with monitoring: what an operator does on a usual day, and on a
// bad one. The tests follow on each other. SCREENSHOTS=DIR keeps pictures. On twins that are up and deployed to, whose spec has
// `services: { monitoring: {} }` and the hosts of examples/five-servers.yaml:
//   HASTACK_TWINS=cluster.yaml npm run real -- test/real/console-twins.test.ts
import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { guestImage } from '../../src/lab/guest-image.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { isOn, power } from '../../src/lab/power.ts';
import { listInstances } from '../../src/openstack/instances.ts';
import { DESKTOP, PHONE, openTab, screenshot } from '../support/chromium.ts';
import type { Tab } from '../support/chromium.ts';
import { handsOn, says } from '../support/console-hands.ts';
import type { Hands } from '../support/console-hands.ts';
import { MINUTES, run, say } from './support/lab-tools.ts';
import { SPEC, on } from './support/running-twins.ts';
import { NOTHING, TWINS, soon, twinCloud } from './support/twin-cloud.ts';
import type { TwinCloud } from './support/twin-cloud.ts';
import { withResidentTenant } from './support/tenant/hooks.ts';

withResidentTenant();

const HASTACK = resolve(import.meta.dirname, '../../hastack');
const CONTROLLERS = ['ctl1', 'ctl2', 'ctl3'];
const SAFE = 'the loss of any one server';
const PROJECT = '<img src=x onerror=document.title=1>';
const INSTANCE = '=1+1';

/** As after systemd has tried often enough. */
const GIVES_UP = `cd /run/systemd/system; mkdir -p memcached.service.d; printf '[Service]\nRestart=no\n' >memcached.service.d/zz.conf
systemctl daemon-reload; systemctl kill --signal KILL memcached; sleep 2; rm -r memcached.service.d; systemctl daemon-reload`;

const cloudWith = (image: string): string => `
flavors: { proof-tiny: { vcpus: 1, ram: 128M, disk: 1 } }
images: { proof-guest: { file: ${image}, format: raw, guest: linux } }
projects:
  proof-console:
    users: { admin: member }
    networks: { own: { cidr: 192.168.12.0/24 } }
    instances: { proof-one: { image: proof-guest, flavor: proof-tiny, networks: [own] } }
`;

let twins: TwinCloud;
let server: ChildProcess;
let tab: Tab;
let page: Page;
let hands: Hands;

async function picture(name: string): Promise<void> {
  const directory = process.env['SCREENSHOTS'];
  if (directory === undefined) return;
  await page.emulateMedia({ colorScheme: 'dark', media: 'screen' });
  await page.setViewportSize(PHONE);
  await screenshot(page, join(directory, `${name}-phone.png`));
  await page.emulateMedia({ colorScheme: 'light', media: 'screen' });
  await page.setViewportSize(DESKTOP);
  await screenshot(page, join(directory, `${name}.png`));
}

/** The address of its first page. */
async function serve(): Promise<string> {
  const words = ['serve', '--lab', '--keystone', '--json', '--listen', '127.0.0.1:18470', SPEC];
  const child = spawn(HASTACK, words, { stdio: ['ignore', 'pipe', 'inherit'], detached: true });
  server = child;
  const line = await new Promise<string>((heard, failed) => {
    createInterface({ input: child.stdout }).once('line', heard);
    child.once('exit', (code) => failed(new Error(`hastack serve: exit ${code}`)));
  });
  return new URL((JSON.parse(line) as { readonly link: string }).link).origin;
}

function endServer(): void {
  if (server.pid !== undefined && server.exitCode === null && server.signalCode === null)
    process.kill(-server.pid, 'SIGKILL');
}

describe.skipIf(TWINS === undefined)('the console before twins', { timeout: 15 * MINUTES }, () => {
  beforeAll(async () => {
    twins = await twinCloud();
    tab = await openTab();
    ({ page } = tab);
    hands = handsOn(page);
    await page.goto(await serve());
  }, 5 * MINUTES);

  afterAll(async () => {
    endServer();
    await tab.close();
    if (!(await isOn(twins.lab, 'ctl2'))) await power(twins.lab, 'ctl2', 'on');
    await twins.close();
  }, 5 * MINUTES);

  it('lets the administrator of the cloud in by his password, and nobody by another', async () => {
    await hands.send({ user: 'admin', password: 'guessed' });
    await hands.until(says('Name or password is wrong'));
    await hands.send({ user: 'admin', password: twins.login.password });
    await hands.until(says(SAFE), 300);
    await hands.until(says('No alert.'), 300);
    await picture('safe');
  });

  it('shows how busy a server is and was', async () => {
    await hands.go('servers');
    await hands.press('ctl1');
    await hands.until(says('on average'));
    await picture('servers');
    await hands.press('ctl1');
  });

  it("shows HAProxy's backends and Ceph's capacity", async () => {
    await hands.go('servers');
    await hands.until(`document.querySelectorAll('.haproxy table, .ceph table').length === 2`);
    await hands.until(`document.querySelector('.haproxy').textContent.includes('ctl1, ctl2, ctl3')`);
    for (const part of ['haproxy', 'ceph']) await page.click(`.${part} summary`);
    expect(await page.innerText('.haproxy')).toMatch(/keystone\s+ctl1: up\s*ctl2: up\s*ctl3: up/);
    expect(await page.innerText('.ceph')).toMatch(/ of [\d.]+ [GT]iB raw.*images/s);
    await picture('services');
  });

  it('repairs a service that has failed, when the plan was seen', async () => {
    await hands.go('safe');
    await on('ctl3', GIVES_UP);
    await hands.press('Repair …');
    await hands.until(says('awaiting confirmation'), 180);
    await picture('repair');
    await expect(on('ctl3', 'systemctl is-active memcached')).rejects.toThrow('is-active');
    await hands.press('Confirm');
    await hands.until(says('Repaired: all is healthy.'), 300);
    await hands.press('Close');
    await hands.go('happened');
    await hands.until(says('console-admin@'));
  });

  it('makes a drill, and shows what it measured', async () => {
    await hands.go('proof');
    await hands.choose('main select', 'haproxy-killed');
    await hands.press('Run it …');
    await hands.press('Confirm');
    await hands.until(says('running'));
    await hands.until(`document.querySelector('.task .chip').innerText !== 'running'`, 600);
    expect(await page.evaluate(`document.querySelector('.task').innerText`)).toContain('It passed');
    await hands.until(says('haproxy-killed · '));
    await picture('proof');
    await hands.press('Close');
  });

  it('stops, starts and moves an instance, keeps its disk and leads to its screen; names stay text', async () => {
    const { admin } = twins;
    await twins.apply(cloudWith(await guestImage(twins.lab)));
    const now = async () => (await listInstances(admin)).find(({ name }) => ['proof-one', INSTANCE].includes(name));
    const { id = '', project, host } = (await now()) ?? {};
    const rename = async (instance: string, name: string) => {
      await admin.request('compute', { method: 'PUT', path: `/servers/${id}`, body: { server: { name: instance } } });
      await admin.request('identity', { method: 'PATCH', path: `/projects/${project}`, body: { project: { name } } });
    };
    const act = async (button: string, after: object): Promise<void> => {
      await hands.press(button);
      await hands.press('Confirm');
      await soon(button, async () => expect(await now()).toMatchObject({ ...after, task: undefined }));
    };
    await rename(INSTANCE, PROJECT);
    try {
      await hands.go('instances');
      await hands.until(says(PROJECT));
      await hands.press(INSTANCE);
      await act('Migrate', { status: 'ACTIVE', host: host === 'cmp1' ? 'cmp2' : 'cmp1' });
      await hands.press('VNC console');
      await hands.until(says('Open the VNC console'));
      const url = new URL(String(await page.evaluate(`document.querySelector('.open a').href`)));
      expect(await greetingOf(url)).toContain('RFB 003');
      await picture('instances');
      await act('Stop', { status: 'SHUTOFF' });
      await hands.press('Snapshot');
      await hands.press('Confirm');
      await takeSnapshotAway();
      await soon('it is left alone', async () => expect(await now()).toMatchObject({ task: undefined }));
      await act('Start', { status: 'ACTIVE' });
      expect(await page.evaluate(`document.querySelectorAll('main img').length`)).toBe(0);
    } finally {
      await rename('proof-one', 'proof-console');
      await twins.apply(NOTHING, '--yes');
    }
  });

  it('follows a power cut, with its alert, until all is well again', async () => {
    await hands.go('safe');
    await hands.until(says(SAFE), 300);
    const began = performance.now();
    const seconds = (): string => `${((performance.now() - began) / 1000).toFixed(1)} s after the power cut`;
    const seen = hands.until(says('Unreachable: ctl2.')).then(() => say(`the page says so ${seconds()}`));
    await power(twins.lab, 'ctl2', 'off');
    say(`the last process of the twin is gone ${seconds()}`);
    await seen;
    await hands.until(says('hastack host power on ctl2'), 180);
    say(`it shows the alert ${seconds()}`);
    await hands.until(says('ctl1 and ctl3 must not fail'));
    await picture('power-cut');
    await power(twins.lab, 'ctl2', 'on');
    await hands.until(says(SAFE), 420);
    await hands.until(says('No alert.'), 420);
    await hands.go('happened');
    await hands.until(says('ctl2 unreachable'));
    await picture('happened');
  });

  it('says what it does not know when monitoring is dead, and the cloud does not notice', async () => {
    const all = async (verb: string) =>
      Promise.all(CONTROLLERS.map(async (host) => on(host, `systemctl ${verb} prometheus`)));
    await hands.go('safe');
    await all('stop');
    try {
      await hands.until(says('monitoring does not answer on any server'));
      await picture('no-prometheus');
      await hands.go('servers');
      // The 30 days of ctl1 were read before, and are kept for some minutes.
      await hands.press('ctl3');
      await hands.until(says('Prometheus does not answer'));
      expect((await listInstances(twins.admin)).map(({ name }) => name)).toContain('from-image');
    } finally {
      await all('start');
    }
  });

  it('says that what it shows is old when the console is dead', async () => {
    endServer();
    await hands.until(says('The console has not answered since'));
    expect(tab.errors).toEqual([]);
  });
});

/** What the VNC server of the instance says first, through the WebSocket that the page at `url` opens. */
async function greetingOf(url: URL): Promise<string> {
  const { lab } = twins;
  const address = lab.cluster.vips.find(({ name }) => name === 'public')?.address ?? '';
  const headers = [
    'Connection: Upgrade',
    'Upgrade: websocket',
    'Sec-WebSocket-Version: 13',
    'Sec-WebSocket-Protocol: binary',
    'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==',
  ].flatMap((header) => ['--header', header]);
  const way = ['--cacert', join(lab.stateDir, 'credentials/ca.crt'), '--connect-to', `::${address}:`];
  const socket = `${url.origin}/${url.searchParams.get('path') ?? ''}`;
  const [program, ...words] = inLab(lab.names, ['curl', '-sN', '--http1.1', '-m', '15', ...way, ...headers, socket]);
  // It stays open until the time is up.
  return (await run(program, words).catch((error: { readonly stdout: string }) => error)).stdout;
}

async function takeSnapshotAway(): Promise<void> {
  const path = `/images?name=${encodeURIComponent(`snapshot of ${INSTANCE}`)}`;
  const id = await soon('the snapshot is an image', async () => {
    const { images } = await twins.admin.request<{ readonly images: readonly { id: string }[] }>('image', { path });
    expect(images).toMatchObject([{ status: 'active' }]);
    return images[0]?.id;
  });
  await twins.admin.request('image', { method: 'DELETE', path: `/images/${id}` });
}
