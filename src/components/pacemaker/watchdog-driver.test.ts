import { mkdirSync, symlinkSync } from 'node:fs';
import { expect, it } from 'vitest';
import { scratchRoot } from '../../../test/support/scratch-root.ts';
import type { Resource } from '../../model/resource.ts';
import { runKind } from '../../resources/run.ts';
import { watchdogDriver } from './watchdog-driver.ts';

const DEVICE = '/sys/class/watchdog/watchdog0';
const driver = watchdogDriver().find(({ kind }) => kind === 'run') as Resource;

function machine(files: Readonly<Record<string, string>>) {
  const made = scratchRoot(runKind);
  for (const [path, text] of Object.entries({ '/bin/systemd-detect-virt': 'exit 1', ...files }))
    made.write(path, `${text}\n`);
  return made;
}

it.each([
  ['softdog', { [`${DEVICE}/identity`]: 'Software Watchdog' }],
  ['ipmi_watchdog', {}],
  ['iTCO_wdt', { [`${DEVICE}/identity`]: 'iTCO_wdt', [`${DEVICE}/options`]: '0x8180' }],
])('loads %s at the next boot', (module, files) => {
  const { root, plan, apply, read } = machine({ ...files, [`/sys/module/${module}/initstate`]: 'live' });
  if (module === 'iTCO_wdt') {
    mkdirSync(`${root}${DEVICE}/device/driver`, { recursive: true });
    symlinkSync(`${root}/sys/module/${module}`, `${root}${DEVICE}/device/driver/module`);
  }
  expect(plan(driver)?.reason).toBe(`${module} must be loaded at boot`);
  expect(apply(driver)?.code).toBe(0);
  expect(read('/etc/modules-load.d/hastack-watchdog.conf')).toMatch(new RegExp(`^#.*\\n${module}\\n$`));
  expect(plan(driver)).toBeUndefined();
});

it('records nothing for a driver that is built into the kernel', () => {
  expect(machine({ [`${DEVICE}/identity`]: 'Software Watchdog' }).plan(driver)).toBeUndefined();
});

it.each([{ [`${DEVICE}/identity`]: 'iamt_wdt' }, { [`${DEVICE}/options`]: '0x8480' }])(
  'refuses the alarm-only device %o',
  (files) => {
    expect(machine(files).apply(driver)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('only raises an alarm'),
    });
    expect(machine({ ...files, '/bin/systemd-detect-virt': 'exit 0' }).plan(driver)).toBeUndefined();
  },
);
