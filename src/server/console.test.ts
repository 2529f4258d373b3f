// The console over HTTP, on loopback, with a cluster in memory: who is let in, who may do what, what other sites cannot do,
// and what is said when the cluster is away.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sampleCluster } from '../../test/support/sample-cluster.ts';
import { COMPONENTS } from '../components/registry.gen.ts';
import type { Happened } from '../console/contract/happened.ts';
import type { Now } from '../console/contract/now.ts';
import { systemClock } from '../lib/system-clock.ts';
import { systemRandom } from '../lib/system-random.ts';
import { clusterComponents } from '../run/desired.ts';
import { ensureIdentity, WHAT_IS_DUE } from '../run/identity/identity.ts';
import { openSecrets } from '../store/secrets.ts';
import { openStateDirectory } from '../store/state-directory.ts';
import { Cloud } from './cloud.ts';
import { openConsole } from './console.ts';
import type { Console } from './console.ts';
import { TestBrowser } from './testing/browser.ts';
import { fakeCloud } from './testing/fake-cloud.ts';
import type { FakeCloud } from './testing/fake-cloud.ts';
import { livingHosts } from './testing/living-hosts.ts';
import type { LivingHosts } from './testing/living-hosts.ts';

const folder = mkdtempSync(join(tmpdir(), 'hastack-console-'));
const cluster = sampleCluster();
const failures: unknown[] = [];
/** Hosts are asked with the real clock, on a machine that may be busy. */
const SLOW = { timeout: 120_000 };
let hosts: LivingHosts;
let api: FakeCloud;
let console: Console;
let secrets: readonly string[];

beforeAll(async () => {
  const state = openStateDirectory(join(folder, 'state'));
  writeFileSync(join(state.reports, 'a-drill.html'), '<script>alert(1)</script>');
  const keeper = await openSecrets({ ...state, recipients: [], random: systemRandom });
  const wish = { cluster, deployed: clusterComponents(cluster, COMPONENTS), renew: WHAT_IS_DUE, clock: systemClock };
  const identity = await ensureIdentity({ ...wish, keeper });
  const login = { url: '', user: 'admin', password: 'pw-of-the-administrator', project: { name: 'admin' } };
  const keys = [...identity.certificates.values()].map(({ key }) => key);
  secrets = [...identity.secrets.values(), ...keys, login.password];
  api = await fakeCloud(4, ['ctl1', 'ctl2']);
  hosts = livingHosts(cluster, systemClock, state.root);
  const cloud = new Cloud({ login: { ...login, url: api.url }, trust: {}, owner: 'campus', clock: systemClock });
  console = await openConsole({
    input: hosts.input,
    cloud,
    twins: false,
    drilling: { program: ['false'], tolerance: 1, image: async () => undefined },
    checkPassword: async (given) => cloud.visitor(given),
    listen: { address: '127.0.0.1', port: 0 },
    isOurs: (name) => name === '127.0.0.1',
    script: 'of the pages',
    version: '1.2.3',
    on: { entered: () => undefined, failed: (error) => failures.push(error) },
  });
});
afterAll(async () => {
  await console?.close();
  await api?.close();
  rmSync(folder, { recursive: true, force: true });
  expect(failures).toEqual([]);
});

const stranger = (): TestBrowser => new TestBrowser(console.port);
async function visitor(role: 'look' | 'act'): Promise<TestBrowser> {
  const browser = stranger();
  expect((await browser.enter(console.invite(role))).status).toBe(200);
  return browser;
}

interface Described {
  readonly paths: Readonly<Record<string, Readonly<Record<string, { readonly description: string }>>>>;
}

/** Of the routes that need one. */
const QUESTIONS: Readonly<Record<string, string>> = {
  '/api/v1/cost': '?element=host/ctl1',
  '/api/v1/hosts/past': '?host=ctl1',
  '/api/v1/hosts/drain': '?host=ctl1',
  '/api/v1/maintenance': '?work=reboot&hosts=ctl1',
  '/api/v1/run': '?id=none',
};

/** Every route that the console says it has. */
async function routes(): Promise<
  readonly { readonly path: string; readonly method: string; readonly acts: boolean }[]
> {
  const answer = await (await visitor('look')).ask('/api/openapi.json');
  const { paths } = JSON.parse(answer.text) as Described;
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, { description }]) => ({
      path,
      method: method.toUpperCase(),
      acts: description.includes('role act'),
    })),
  );
}

describe('without a log-in', SLOW, () => {
  it.each(['/', '/nowhere', '/api/openapi.json', '/api/v1/now', '/api/v1/events'])('%s says nothing', async (path) => {
    const { status, text } = await stranger().ask(path);
    expect(status).toBe(401);
    for (const word of [cluster.name, 'ctl1', 'of the pages']) expect(text).not.toContain(word);
  });

  it('no route answers', async () => {
    for (const { path, method } of await routes()) {
      const body = method === 'GET' ? {} : { body: '{}' };
      const { status, text } = await stranger().ask(`${path}${QUESTIONS[path] ?? ''}`, { method, ...body });
      expect({ path, status, text }).toEqual({ path, status: 401, text: expect.stringContaining('log in first') });
    }
  });

  it('the page asks for a link in the language of the browser', async () => {
    const ask = async (language: string) =>
      (await stranger().ask('/', { headers: { 'accept-language': language } })).text;
    expect(await ask('en')).toContain('<h1>Log in</h1>');
    expect(await ask('ko-KR,ko;q=0.9,en;q=0.8')).toContain('<h1>로그인</h1>');
  });
});

describe('a link', SLOW, () => {
  it('lets one browser in, once, with a cookie that scripts and other sites cannot use', async () => {
    const link = console.invite('look');
    const browser = stranger();
    const first = await browser.enter(link);
    expect(first.status).toBe(200);
    expect(String(first.headers['set-cookie'])).toMatch(/^hastack-\d+=[\w-]{43}; Path=\/; HttpOnly; SameSite=Strict$/);
    expect((await browser.ask('/')).text).toContain(cluster.name);
    expect((await stranger().enter(link)).status).toBe(403);
  });

  it('can be pasted whole into the page', async () => {
    const body = new URLSearchParams({ token: `http://127.0.0.1/log-in?token=${console.invite('look')}` }).toString();
    expect((await stranger().ask('/log-in', { method: 'POST', body })).status).toBe(200);
  });

  it('is made for others by who may act', async () => {
    const body = JSON.stringify({ role: 'look' });
    const answer = await (await visitor('act')).ask('/api/v1/links', { method: 'POST', body });
    const { path } = JSON.parse(answer.text) as { readonly path: string };
    const guest = stranger();
    await guest.enter(path.replace(/.*=/, ''));
    expect((await guest.ask('/api/v1/now')).status).toBe(200);
    expect((await guest.ask('/api/v1/links', { method: 'POST', body })).status).toBe(403);
  });
});

describe('a user of the cloud', SLOW, () => {
  const invite = { method: 'POST', body: JSON.stringify({ role: 'look' }) };

  it.each([
    { user: 'ada', password: 'password of ada', looks: 200, acts: 200 },
    { user: 'rea', password: 'password of rea', looks: 200, acts: 403 },
    { user: 'heat', password: 'password of heat', looks: 401, acts: 401 },
    { user: 'ada', password: 'guessed', looks: 401, acts: 401 },
  ])('$user with "$password" may what his roles say', async ({ user, password, looks, acts }) => {
    const browser = stranger();
    expect((await browser.logIn(user, password)).text).not.toContain(password);
    expect((await browser.ask('/api/v1/now')).status).toBe(looks);
    expect((await browser.ask('/api/v1/links', invite)).status).toBe(acts);
  });

  it('hears nothing more when he has logged out', async () => {
    const browser = stranger();
    await browser.logIn('rea', 'password of rea');
    const heard = browser.listen('/api/v1/events', () => false);
    await browser.ask('/api/v1/now');
    await browser.ask('/api/v1/log-out', { method: 'POST', body: '{}' });
    expect(await heard).toContain('event: now');
    expect((await browser.ask('/api/v1/now')).status).toBe(401);
  });
});

it('the role look can use no route that acts', SLOW, async () => {
  const browser = await visitor('look');
  const acting = (await routes()).filter(({ acts }) => acts);
  expect(acting.length).toBeGreaterThan(0);
  for (const { path, method } of acting) {
    const { status, text } = await browser.ask(path, { method, body: '{}' });
    expect({ path, status, text }).toMatchObject({ path, status: 403, text: expect.stringContaining('you may look') });
  }
});

it('what the role look may ask changes nothing in the cloud', SLOW, async () => {
  const browser = await visitor('look');
  for (const { path, acts } of await routes()) {
    if (!acts && !path.endsWith('events')) await browser.ask(`${path}${QUESTIONS[path] ?? ''}`);
  }
  expect(api.asked).toContain('GET /v2.1/servers/detail');
  expect(api.asked.filter((each) => !each.startsWith('GET ') && each !== 'POST /v3/auth/tokens')).toEqual([]);
});

describe('another site', SLOW, () => {
  it('cannot have a name of its own for this console', async () => {
    const answer = await (await visitor('act')).ask('/', { headers: { host: 'evil.example:80' } });
    expect(answer.status).toBe(421);
  });

  it.each([{ origin: 'https://evil.example' }, { origin: 'null' }, { origin: 'http://127.0.0.1:1' }, { origin: '' }])(
    'cannot act from a page at "$origin"',
    async ({ origin }) => {
      const body = JSON.stringify({ role: 'act' });
      const answer = await (await visitor('act')).ask('/api/v1/links', { method: 'POST', body, headers: { origin } });
      expect(answer.status).toBe(403);
    },
  );

  it.each(['cross-site', 'same-site'])('cannot read the API (%s)', async (site) => {
    const answer = await (await visitor('act')).ask('/api/v1/now', { headers: { 'sec-fetch-site': site } });
    expect(answer.status).toBe(403);
  });

  it('cannot show the console inside a page, and no script but ours runs in it', async () => {
    for (const browser of [stranger(), await visitor('look')]) {
      const { headers } = await browser.ask('/');
      expect(headers['content-security-policy']).toMatch(
        /default-src 'none'; script-src 'self';.*frame-ancestors 'none'/,
      );
      expect(headers['content-security-policy']).not.toContain('unsafe');
    }
  });
});

describe('what is sent', SLOW, () => {
  it('is what the API describes, without a secret', async () => {
    const browser = await visitor('act');
    const read = (await routes()).filter(({ method, path }) => method === 'GET' && !path.endsWith('events'));
    const texts = [(await browser.ask('/')).text];
    for (const { path } of read) {
      const { status, text } = await browser.ask(`${path}${QUESTIONS[path] ?? ''}`);
      expect({ path, status, text }).toMatchObject({ path, status: path === '/api/v1/run' ? 400 : 200 });
      texts.push(text);
    }
    texts.push(await browser.listen('/api/v1/events', (text) => text.includes('\n\n')));
    expect(secrets.length).toBeGreaterThan(5);
    for (const secret of secrets) expect(texts.filter((text) => text.includes(secret.trim()))).toEqual([]);
  });

  it('has no markup of what hosts say', async () => {
    const markup = '</script><img src=x onerror=alert(1)>';
    hosts.ill.set('ctl2 memcached', markup);
    const browser = await visitor('look');
    const seen = await browser.listen('/api/v1/events', (text) => text.includes('onerror'));
    expect(seen).toContain('</script><img');
    const { text } = await browser.ask('/');
    expect(text).toContain(String.raw`\u003c/script>\u003cimg src=x`);
    expect(text).not.toContain('<img');
    hosts.ill.clear();
  });

  it('has reports of drills that can ask the console nothing', async () => {
    expect((await stranger().ask('/reports/a-drill')).status).toBe(401);
    const { status, headers } = await (await visitor('look')).ask('/reports/a-drill');
    expect(status).toBe(200);
    expect(headers['content-security-policy']).toMatch(/^default-src 'none'.*; sandbox allow-scripts$/);
  });

  it('says what is wrong with a question', async () => {
    const browser = await visitor('look');
    const wrong = await browser.ask('/api/v1/cost?elemnt=host/ctl1');
    expect({ status: wrong.status, text: wrong.text }).toEqual({
      status: 400,
      text: expect.stringContaining('elemnt'),
    });
    expect((await browser.ask('/api/v1/nothing')).status).toBe(404);
    expect((await browser.ask('/api/v1/now', { method: 'POST', body: '{}' })).status).toBe(405);
  });
});

describe('the cluster', () => {
  const now = async (browser: TestBrowser): Promise<Now> => JSON.parse((await browser.ask('/api/v1/now')).text) as Now;
  const until = async (browser: TestBrowser, wanted: Now['verdict']): Promise<Now> => {
    await browser.listen('/api/v1/events', (text) => text.includes(`"verdict":"${wanted}"`));
    return now(browser);
  };

  it('is safe, then one more loss would stop it, then it is silent, then all is well without a reload', async () => {
    const browser = await visitor('look');
    expect(await until(browser, 'safe')).toMatchObject({ cluster: cluster.name, lost: [] });
    hosts.cut('ctl3');
    const exposed = await until(browser, 'exposed');
    expect(exposed.hosts.find(({ name }) => name === 'ctl3')).toMatchObject({ state: 'away' });
    const cost = JSON.parse((await browser.ask('/api/v1/cost?element=host/ctl1')).text) as object;
    expect(cost).toMatchObject({
      effects: expect.arrayContaining([expect.objectContaining({ effect: 'lost', share: 1 })]),
    });
    hosts.cut('ctl1', 'ctl2');
    expect(await until(browser, 'silent')).toMatchObject({ trouble: null });
    hosts.restore('ctl1', 'ctl2', 'ctl3');
    await until(browser, 'safe');
    const { happenings } = JSON.parse((await browser.ask('/api/v1/happened')).text) as Happened;
    expect(happenings.filter(({ kind }) => kind === 'away').map(({ until: end }) => end)).toEqual([
      expect.any(String),
      expect.any(String),
      expect.any(String),
    ]);
  }, 120_000);
});
