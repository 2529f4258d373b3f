// The simulated watchdog of containers, used as sbd uses it. Needs root, as lab.test.ts does.
import { rm } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { type Lab, type LabOptions, openLab } from '../../src/lab/context.ts';
import { labDown } from '../../src/lab/down.ts';
import { initOf } from '../../src/lab/twin.ts';
import { labUp } from '../../src/lab/up.ts';
import { sh } from '../../src/remote/shell.ts';
import { MINUTES, optionsFor, pings, scratch, until } from './support/lab-tools.ts';

const TIMEOUT = 4;
const FEED = `import fcntl, struct, time
device = open("/dev/watchdog", "wb", buffering=0)
fcntl.ioctl(device, 0xC0045706, struct.pack("i", ${TIMEOUT}))
for _ in range(${TIMEOUT + 1}):
    time.sleep(1)
    device.write(b"0")`;

let options: LabOptions;
let lab: Lab;

beforeAll(async () => {
  const plain = optionsFor('watchdog', 82, await scratch());
  const services = { 'instance-ha': { fencing: 'watchdog' }, pacemaker: { hosts: ['ctl1'] } };
  options = { ...plain, cluster: { ...plain.cluster, services } };
  lab = await labUp({ ...options, bare: true });
}, 10 * MINUTES);
afterAll(async () => {
  await labDown(await openLab(options));
  await rm(options.stateDir, { recursive: true, force: true });
});

async function asService(program: string): Promise<void> {
  const { code, stderr } = await consoleRun(lab, 'ctl1', sh`systemd-run --quiet --pipe python3 -c ${program}`);
  expect(code, stderr).toBe(0);
}

it('only a twin that fences itself has a watchdog', async () => {
  expect((await consoleRun(lab, 'ctl1', 'test -c /dev/watchdog')).code).toBe(0);
  expect((await consoleRun(lab, 'ctl2', 'test -e /dev/watchdog')).code).toBe(1);
});

it('a watchdog that is fed and then stopped resets nothing', async () => {
  const before = await initOf(lab, 'ctl1');
  await asService(`${FEED}\ndevice.write(b"V")\ndevice.close()\ntime.sleep(${TIMEOUT + 1})`);
  expect(await initOf(lab, 'ctl1')).toBe(before);
});

it('a watchdog that is no longer fed resets the twin, which boots again', async () => {
  const before = await initOf(lab, 'ctl1');
  await asService(FEED);
  await until('it is reset', 3 * TIMEOUT, async () => (await initOf(lab, 'ctl1')) !== before);
  await until('it answers', 90, async () => pings(lab, 'ctl2', lab.cluster.hosts[0]?.sshAddress ?? ''));
});
