// A twin with a kernel of its own beside a container, on the same networks: reached, rebooted from inside, cut off, and its
// power cut while it writes. What the kernel of this machine would have kept must be lost, what was synced must not.
import { rm } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { type Lab, type LabOptions, openLab } from '../../src/lab/context.ts';
import { labDown } from '../../src/lab/down.ts';
import { cut, healFaults } from '../../src/lab/faults.ts';
import { leftovers } from '../../src/lab/leftovers.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { power } from '../../src/lab/power.ts';
import { sshCommand } from '../../src/lab/ssh.ts';
import { labUp } from '../../src/lab/up.ts';
import { labCluster } from './support/lab-cluster.ts';
import { MINUTES, optionsFor, pings, run, scratch, until } from './support/lab-tools.ts';

describe('a twin with a kernel of its own', () => {
  let stateDir = '';
  let lab: Lab;
  let options: LabOptions;
  const inside = async (script: string): Promise<string> => (await consoleRun(lab, 'ctl1', script)).stdout.trim();

  beforeAll(async () => {
    stateDir = await scratch();
    options = { ...optionsFor('kernel', 86, stateDir), cluster: labCluster('kernel', 86, ['ctl1', 'ctl2']) };
    lab = await labUp({ ...options, bare: true, ownKernel: ['ctl1'], memoryMiB: 1024 });
  }, 20 * MINUTES);

  afterAll(async () => {
    const opened = await openLab(options);
    await labDown(opened);
    expect(await leftovers(opened)).toEqual([]);
    await rm(stateDir, { recursive: true, force: true });
  }, 2 * MINUTES);

  it(
    'has another kernel than this machine, and the addresses and keys of any twin',
    async () => {
      const [own, other] = await Promise.all([inside('uname -r'), consoleRun(lab, 'ctl2', 'uname -r')]);
      expect(own).not.toBe(other.stdout.trim());
      expect(await pings(lab, 'ctl2', '10.86.0.11')).toBe(true);
      expect((await consoleRun(lab, 'ctl2', 'ping -c 1 -W 1 -M do -s 8972 10.86.1.11')).code).toBe(0);
      const ssh = ['ssh', ...sshCommand(lab.cluster, stateDir, 'ctl1').slice(1), 'hostname; sudo -n id -un'];
      const [program, ...parameters] = inLab(lab.names, ['timeout', '60', ...ssh]);
      expect((await run(program, parameters)).stdout).toBe('ctl1\nroot\n');
    },
    2 * MINUTES,
  );

  it(
    'is cut from a network and still has its console',
    async () => {
      await cut(lab, { host: 'ctl1', network: 'management' });
      expect(await pings(lab, 'ctl2', '10.86.0.11')).toBe(false);
      // It must also survive sending into the cut link.
      expect(await inside('ping -q -c 2 -W 1 10.86.0.12 >/dev/null || echo lost')).toBe('lost');
      await healFaults(lab);
      expect(await pings(lab, 'ctl2', '10.86.0.11')).toBe(true);
    },
    2 * MINUTES,
  );

  it(
    'reboots from inside, and is on its networks again',
    async () => {
      const before = await inside('cat /proc/sys/kernel/random/boot_id');
      await inside('systemctl reboot');
      await until('it is back', 300, async () => {
        const boot = await inside('cat /proc/sys/kernel/random/boot_id').catch(() => '');
        return boot !== '' && boot !== before && (await pings(lab, 'ctl2', '10.86.0.11'));
      });
    },
    6 * MINUTES,
  );

  it(
    'loses in a power cut what it had not synced, and nothing else',
    async () => {
      await inside('echo kept > /root/kept; sync; echo gone > /root/gone');
      await power(lab, 'ctl1', 'off');
      await power(lab, 'ctl1', { action: 'on', bootSeconds: 300 });
      expect(await inside('cat /root/kept /root/gone')).toBe('kept');
    },
    6 * MINUTES,
  );
});
