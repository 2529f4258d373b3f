// `host authorize` on twins that are as Debian's installer leaves a server: one user with a password, and no key.
// On ctl1 that user has sudo; on ctl2 and ctl3, root has a password. script(1) provides the terminal.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { sh } from '../../src/remote/shell.ts';
import { Deployment } from './support/deployment.ts';
import { MINUTES } from './support/lab-tools.ts';
import { HASTACK } from './support/running-twins.ts';

const [USER, ROOT] = ['secret-of-installer', 'secret-of-root'];
let twins: Deployment;

beforeAll(async () => {
  twins = await Deployment.up('proof-authorize', 87);
  await twins.onAll(`useradd --create-home installer; echo installer:${USER} | chpasswd; rm -r /root/.ssh`);
  await twins.on('ctl1', 'usermod --append --groups sudo installer');
  for (const host of ['ctl2', 'ctl3']) await twins.on(host, `echo root:${ROOT} | chpasswd`);
}, 15 * MINUTES);

afterAll(async () => expect(await twins.remove()).toEqual([]), 3 * MINUTES);

/** Types one answer at each password prompt. */
async function authorize(...answers: string[]) {
  const command = sh`${HASTACK} host authorize --lab --user installer ${twins.spec}`;
  const child = spawn('script', ['--quiet', '--return', '--command', command, '/dev/null']);
  let screen = '';
  child.stdout.on('data', (chunk: Buffer) => {
    screen += chunk.toString();
    if (/password( for \w+)?: $/i.test(screen)) child.stdin.write(`${answers.shift()}\n`);
  });
  const [code] = (await once(child, 'close')) as readonly unknown[];
  expect(answers, screen).toEqual([]);
  expect(screen).not.toContain('secret-of');
  return { code, hosts: screen.match(/ctl\d: (key [\w ]+|failed)/g) };
}

it('installs the key through sudo or su, and continues after a wrong password', { timeout: 5 * MINUTES }, async () => {
  expect(await authorize(USER, USER, USER, 'wrong', USER, ROOT)).toEqual({
    code: 1,
    hosts: ['ctl1: key installed', 'ctl2: failed', 'ctl3: key installed'],
  });
});

it('asks again only for the host that failed', { timeout: 5 * MINUTES }, async () => {
  expect(await authorize(USER, ROOT)).toEqual({
    code: 0,
    hosts: ['ctl1: key accepted already', 'ctl2: key installed', 'ctl3: key accepted already'],
  });
  expect((await twins.cli(['plan', '--lab'])).code).toBe(0);
});
