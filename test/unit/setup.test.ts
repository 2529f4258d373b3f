// What each level of scripts/setup.sh asks for. The script finds no program, not even apt, so it only lists packages.
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { LAB_PACKAGES } from '../../src/lab/prerequisites.ts';

function setUp(...words: string[]) {
  const script = 'command() { return 1; }; . scripts/setup.sh';
  const { status, stdout } = spawnSync('sh', ['-c', script, 'setup', ...words], { encoding: 'utf8' });
  return { status, packages: stdout.match(/(?<=^ {2})\S+/gm) ?? [], stdout };
}

it('installs what the lab checks for in the demo, and nothing for tests', () => {
  const demo = setUp('--demo');
  const programs = Object.entries(LAB_PACKAGES).filter(([program]) => !program.startsWith('/'));
  expect(demo.packages).toEqual(expect.arrayContaining(programs.map(([, name]) => name)));
  expect(demo.packages).not.toContain('ipmitool');
  expect(setUp().stdout).not.toContain('tests');
});

it('adds packages at each level', () => {
  const levels = [['--demo'], [], ['--tests'], ['--full']].map((words) => setUp(...words).packages);
  const firstWith = (name: string): number => levels.findIndex((packages) => packages.some((each) => each === name));
  expect(['mmdebstrap', 'ipmitool', 'chromium', 'virt-v2v'].map(firstWith)).toEqual([0, 1, 2, 3]);
  for (const [index, packages] of levels.entries())
    expect(packages).toEqual(expect.arrayContaining([...(levels[index - 1] ?? [])]));
});

it('refuses an unknown option', () => {
  expect(setUp('--test')).toMatchObject({ status: 2, packages: [] });
});
