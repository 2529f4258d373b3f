// Who comes last for the processors: a twin that boots, until another one loses its power. Needs root, as lab.test.ts does.
import { rm } from 'node:fs/promises';
import { expect, it, onTestFinished } from 'vitest';
import { consoleRun } from '../../src/lab/console.ts';
import { openLab } from '../../src/lab/context.ts';
import { labDown } from '../../src/lab/down.ts';
import { power } from '../../src/lab/power.ts';
import { labUp } from '../../src/lab/up.ts';
import { MINUTES, optionsFor, scratch } from './support/lab-tools.ts';

it('a twin that has just booted comes last, until another one loses its power', { timeout: 10 * MINUTES }, async () => {
  const stateDir = await scratch();
  const options = optionsFor('yielding', 81, stateDir);
  onTestFinished(async () => {
    await labDown(await openLab(options));
    await rm(stateDir, { recursive: true, force: true });
  }, 2 * MINUTES);
  const lab = await labUp({ ...options, bare: true });
  const niceness = async (): Promise<string> => (await consoleRun(lab, 'ctl3', "cut -d' ' -f19 /proc/1/stat")).stdout;
  await power(lab, 'ctl3', 'reset');
  expect(await niceness()).toBe('10\n');
  await power(lab, 'ctl2', 'off');
  expect(await niceness()).toBe('0\n');
});
