// Instance HA reads a host's uptime to learn that it has been off. Needs root, as lab.test.ts does.
import { rm } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { openLab } from '../../src/lab/context.ts';
import { labDown } from '../../src/lab/down.ts';
import { power } from '../../src/lab/power.ts';
import { labUp } from '../../src/lab/up.ts';
import { systemClock } from '../../src/lib/system-clock.ts';
import { MINUTES, optionsFor, scratch } from './support/lab-tools.ts';

it("a twin's uptime starts again after a power cut", { timeout: 10 * MINUTES }, async () => {
  const stateDir = await scratch();
  const options = optionsFor('uptime', 81, stateDir);
  onTestFinished(async () => {
    await labDown(await openLab(options));
    await rm(stateDir, { recursive: true, force: true });
  }, 2 * MINUTES);
  const lab = await labUp({ ...options, bare: true });
  const cutAt = systemClock.monotonic();
  await power(lab, 'ctl2', 'reset');
  // As the console sees it, and as a service does.
  const { stdout } = await consoleRun(lab, 'ctl2', 'cat /proc/uptime; systemd-run --quiet --pipe cat /proc/uptime');
  const uptimes = stdout.match(/^[\d.]+/gm)?.map(Number) ?? [];
  expect(uptimes, stdout).toHaveLength(2);
  expect(Math.max(...uptimes)).toBeLessThan((systemClock.monotonic() - cutAt) / 1000 + 1);
});
