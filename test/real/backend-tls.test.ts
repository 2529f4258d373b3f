// Turns `tls.backends` on and off on twins with the controllers ctl1 to ctl3, which begin without it. The steps run in order.
//   HASTACK_DEPLOY=backend-tls npm run real -- test/real/backend-tls.test.ts
import { spawn } from 'node:child_process';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { parse, parseDocument } from 'yaml';
import type { Lab } from '../../src/lab/context.ts';
import { inLab } from '../../src/lab/namespace.ts';
import { MINUTES, say, until } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, on } from './support/running-twins.ts';
import { adminCloudsFile, labOf } from './support/stock-client.ts';

interface Load {
  readonly perSecond: number;
  /** Milliseconds. */
  readonly longest: number;
  readonly failures: readonly string[];
}

const CONTROLLERS = ['ctl1', 'ctl2', 'ctl3'];
const ENCRYPTED = join(dirname(SPEC), 'backend-tls.yaml');
const CAPTURE = '/var/tmp/backend-tls.pcap';
/** The beginning of every Fernet token until 2106. */
const TOKEN = 'gAAAAA[A-Za-z0-9_-]{100}';

let lab: Lab;
let password: string;

describe.skipIf(TWINS === undefined)('TLS to the API servers', { timeout: 40 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    password = parse(await readFile(adminCloudsFile(lab), 'utf8')).clouds[lab.cluster.name].auth.password;
    const spec = parseDocument(await readFile(SPEC, 'utf8'));
    spec.setIn(['tls', 'backends'], true);
    await writeFile(ENCRYPTED, spec.toString());
  });
  afterAll(async () => rm(ENCRYPTED));

  it('step 1: without it, a capture holds the password and tokens', async () => {
    expect(await captured(async () => measure('in clear'))).toEqual({ password: true, token: true });
  });

  it('step 2: a running cloud turns it on without a failed request', async () => {
    await applyUnderLoad(ENCRYPTED);
  });

  it('step 3: with it, a capture holds neither, also during verify', async () => {
    const found = await captured(async () => {
      await measure('with TLS');
      await hastack('verify', '--lab', ENCRYPTED);
    });
    expect(found).toEqual({ password: false, token: false });
  });

  it('step 4: requests that are never sent twice go elsewhere when a server stops', async () => {
    const holder = await vipHolder();
    const other = CONTROLLERS.find((host) => host !== holder) ?? '';
    onTestFinished(async () => void (await on(other, 'systemctl start keystone')), 5 * MINUTES);
    // Without checks, only a refused connection keeps the requests away from it.
    const checks = async (verb: string) =>
      on(holder, `echo '${verb} health keystone/${other}' | socat - /run/haproxy/admin.sock`);
    await checks('disable');
    onTestFinished(async () => void (await checks('enable')));
    await on(other, 'systemctl stop keystone');
    const post = `curl -s -o /dev/null -w '%{http_code}\\n' -X POST https://${vip()}:5000/v3/users`;
    const statuses = (await on(holder, `for i in $(seq 30); do ${post}; done`)).trim().split('\n');
    // Keystone refuses the empty request with 400. The first one shows the proxy that the server is gone.
    expect(statuses.filter((status) => status === '400').length).toBeGreaterThanOrEqual(29);
  });

  it('step 5: it turns off again, and leaves no proxy or key', async () => {
    await applyUnderLoad(SPEC);
    const left = 'systemctl is-active hastack-backend-tls || :; ls /etc/hastack/tls | grep backend-tls || :';
    for (const host of CONTROLLERS) expect(await on(host, left)).toBe('inactive\n');
    await healthy();
  });
});

function vip(): string {
  return lab.cluster.vips.find(({ name }) => name === 'internal')?.address ?? '';
}

async function vipHolder(): Promise<string> {
  for (const host of CONTROLLERS) if ((await on(host, 'ip -o address')).includes(` ${vip()}/`)) return host;
  throw new Error('no controller holds the internal VIP');
}

async function applyUnderLoad(spec: string): Promise<void> {
  const { failures, longest } = await underLoad(1, async () => hastack('apply', '--yes', '--lab', spec));
  say(`the slowest request took ${longest} ms`);
  expect(failures).toEqual([]);
  await hastack('plan', '--detailed-exitcode', '--lab', spec);
}

async function measure(what: string): Promise<void> {
  const { perSecond, failures } = await underLoad(3, async () => sleep(30_000));
  say(`${perSecond.toFixed(1)} validations a second ${what}`);
  expect(failures).toEqual([]);
}

async function underLoad(clients: number, work: () => Promise<unknown>): Promise<Load> {
  const loop = [join(import.meta.dirname, 'support/token-loop.mjs'), vip(), join(lab.stateDir, 'credentials/ca.crt')];
  const [program, ...words] = inLab(lab.names, [process.execPath, ...loop, String(clients)]);
  const child = spawn(program, words, { stdio: ['pipe', 'pipe', 'inherit'] });
  const domain = { id: 'default' };
  const identity = { methods: ['password'], password: { user: { name: 'admin', domain, password } } };
  child.stdin.end(JSON.stringify({ auth: { identity, scope: { project: { name: 'admin', domain } } } }));
  let text = '';
  child.stdout.on('data', (part: Buffer) => (text += part.toString()));
  const ended = new Promise((resolve) => child.once('close', resolve));
  try {
    await until('the clients have logged in', 60, async () => text.includes('ready'));
    await work();
  } finally {
    child.kill('SIGTERM');
    await ended;
  }
  return JSON.parse(text.slice(text.indexOf('{'))) as Load;
}

/** All that the controllers send to other hosts or receive from them. */
async function captured(work: () => Promise<void>): Promise<{ password: boolean; token: boolean }> {
  for (const host of CONTROLLERS)
    await on(host, `systemd-run -q --collect -u capture sh -c 'exec tcpdump -i eno1 -B 65536 -w - >${CAPTURE}'`);
  const found: string[] = [];
  try {
    await work();
  } finally {
    for (const host of CONTROLLERS) {
      const search = `LC_ALL=C grep -aoE -e '${TOKEN}' -e '${password}' ${CAPTURE} | sort -u`;
      const [bytes, ...hits] = (await on(host, `systemctl stop capture; wc -c <${CAPTURE}; ${search}; rm ${CAPTURE}`))
        .trim()
        .split('\n');
      expect.soft(Number(bytes)).toBeGreaterThan(100_000);
      found.push(...hits);
    }
  }
  return { password: found.includes(password), token: found.some((each) => each !== password) };
}
