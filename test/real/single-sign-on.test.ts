// Single sign-on in Chromium against npm's oidc-provider, added to the running twins `university` of specs/twins.json.
//   HASTACK_DEPLOY=university npm run real -- test/real/single-sign-on.test.ts
// Step 1 comes first and step 9 last; the others run in any order.
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { parseDocument } from 'yaml';
import type { Document } from 'yaml';
import type { Lab } from '../../src/lab/context.ts';
import { SSO_START } from '../../src/model/oidc.ts';
import { openSession } from '../../src/openstack/session.ts';
import { openBrowser, screenshot } from '../support/chromium.ts';
import { visit } from '../support/portal-visitor.ts';
import type { Visitor } from '../support/portal-visitor.ts';
import { shown } from './support/backup-twins.ts';
import { OIDC, identityProvider } from './support/identity-provider.ts';
import { MINUTES, say } from './support/lab-tools.ts';
import { SPEC, TWINS, hastack, healthy, json, on } from './support/running-twins.ts';
import { labOf, stockClient } from './support/stock-client.ts';
import { apiOf, soon } from './support/twin-cloud.ts';

const [HORIZON, PORTAL] = ['https://10.86.1.10', 'https://10.86.1.15'];
const ACCOUNTS = { anna: ['staff'], 민수: ['physics'], ben: [], admin: ['x;staff'] };
const COURSE = { domain: 'campus', until: '2099-07-31' };
const DESK = { networks: { lan: { cidr: '192.168.10.0/24' } }, instances: { desk: { image: 'guest', flavor: 'tiny', networks: ['lan'], desktop: true } } }; // prettier-ignore
const CLOUD = {
  flavors: { tiny: { vcpus: 1, ram: '128M', disk: 1 } },
  images: { guest: { file: 'guest.raw', format: 'raw' } },
  projects: { research: { domain: 'campus', groups: { staff: 'member' } } },
  courses: {
    algo: { ...COURSE, students: ['anna', 'ben'], ...DESK },
    physics: { ...COURSE, students: { group: 'physics' } },
  },
};

let lab: Lab;
let browser: Browser;
let provider: Awaited<ReturnType<typeof identityProvider>>;
let api: Awaited<ReturnType<typeof apiOf>>;

describe.skipIf(TWINS === undefined)('single sign-on', { timeout: 15 * MINUTES }, () => {
  beforeAll(async () => {
    lab = await labOf(SPEC);
    api = await apiOf(lab);
    provider = await identityProvider(lab, dirname(SPEC), [HORIZON, PORTAL]);
    provider.knows(ACCOUNTS);
    await provider.start();
    browser = await openBrowser([], { netnsPath: lab.names.netnsPath, directory: dirname(SPEC) });
  }, 2 * MINUTES);
  beforeEach(() => provider.knows(ACCOUNTS));
  afterAll(async () => Promise.all([browser.close(), provider.stop()]), MINUTES);

  it('step 1: is checked, and added to a running cloud', { timeout: 30 * MINUTES }, async () => {
    edit((spec) => spec.setIn(['services', 'keystone'], { oidc: { ...OIDC, issuer: `${OIDC.issuer}/` } }));
    expect(await providerFindings()).toEqual([expect.stringContaining(`it calls itself ${OIDC.issuer}, not`)]);
    edit((spec) => spec.setIn(['services', 'keystone'], { oidc: OIDC }));
    expect(await providerFindings()).toEqual([]);
    edit((spec) => spec.set('cloud', CLOUD));
    await shown('apply', '--lab', '--yes');
    await shown('plan', '--detailed-exitcode', '--lab');
  });

  it('step 2: shows a student her own course, in the portal and in Horizon', async () => {
    const anna = await visit(browser, PORTAL);
    await anna.sees(OIDC.label);
    await picture(anna, 'portal');
    await anna.press(OIDC.label);
    await atProvider(anna, 'anna');
    await anna.sees('algo ·');
    expect(await projectsOf(anna)).toEqual(['algo-anna', 'research']);
    // The provider still knows her.
    await anna.page.goto(HORIZON);
    await picture(anna, 'horizon');
    await anna.page.locator('#loginBtn').click();
    await anna.page.waitForURL(/\/project\//);
    await anna.page.goto(`${HORIZON}/identity/`);
    const listed = await anna.page.locator('#tenants').innerText();
    expect([/algo-anna/.test(listed), /algo-ben|admin/.test(listed)]).toEqual([true, false]);
    // The next person at this computer is asked who she is.
    await anna.page.goto(PORTAL);
    await anna.press('Log out');
    await anna.page.waitForTimeout(16_000);
    await anna.press(OIDC.label);
    await anna.page.getByLabel('Name', { exact: true }).waitFor();
    expect(anna.errors).toEqual([]);
  });

  it('step 3: takes roles and courses from the groups of the last login', async () => {
    expect(await projectsOf(await enter('admin'))).toEqual([]);
    await enter('민수');
    await shown('apply', '--cloud', '--lab', '--yes');
    expect(await projectsOf(await enter('민수'))).toEqual(['physics-민수']);
    provider.knows({ anna: [] });
    expect(await projectsOf(await enter('anna'))).toEqual(['algo-anna']);
  });

  it('step 4: ends the application credentials of a user who no longer logs in, and the logins of a disabled one', async () => {
    const login = { url: api.login.url, applicationCredential: await credentialOf('ben', 'algo-ben') };
    await openSession(api.client, login);
    const age = (days: number) => `mariadb keystone -e "UPDATE expiring_user_group_membership SET last_verified = UTC_TIMESTAMP() - INTERVAL ${days * 24} HOUR"`; // prettier-ignore
    await on('srv1', age(6.5));
    await openSession(api.client, login);
    await on('srv1', age(7.5));
    await expect(openSession(api.client, login)).rejects.toThrow('single sign-on of ben has expired');
    await shown('plan', '--cloud', '--detailed-exitcode', '--lab');
    await enter('ben');
    await openSession(api.client, login);
    const admin = stockClient(lab);
    onTestFinished(async () => admin.run('user set --enable --domain campus ben').then(() => admin.close()));
    await admin.run('user set --disable --domain campus ben');
    await (await begin('ben')).sees('The account ben is disabled');
  });

  it('step 5: gives nothing for claims in headers, a bearer token or a token for another audience', async () => {
    const claims = { iss: OIDC.issuer, preferred_username: 'anna', groups: 'staff' };
    const headers = {
      OIDC_id_token_payload: JSON.stringify(claims),
      HASTACK_FROM_APACHE: '1',
      HASTACK_SSO_ISSUER: OIDC.issuer,
      HASTACK_SSO_USER: 'anna',
      'Remote-User': 'anna',
      authorization: 'Bearer anna',
    };
    const start = `${SSO_START}?origin=${PORTAL}/api/sso`;
    const direct = '/v3/OS-FEDERATION/identity_providers/hastack/protocols/mapped/auth';
    const statuses = [];
    for (const url of [PORTAL + start, `${HORIZON}:5000${start}`, `${HORIZON}:5000${direct}`])
      statuses.push((await api.client.request({ method: 'GET', url, headers, deadlineMs: 30_000 })).status);
    expect(statuses).toEqual([302, 401, 401]);
    provider.knows(ACCOUNTS, 'another-client');
    const anna = await begin('anna');
    await anna.sees('Login failed');
    await picture(anna, 'failed');
    expect(await sessionOf(anna)).not.toHaveProperty('user');
  });

  it('step 6: explains a provider that has stopped, and accepts its new signing key', async () => {
    for (const _host of [1, 2, 3]) await enter('anna');
    await provider.stop();
    expect(JSON.stringify(await json('status'))).toContain('openid-configuration cannot be read');
    const admin = await visit(browser, PORTAL);
    await admin.page.getByLabel('User name').focus();
    await admin.logIn('admin', api.login.password);
    await admin.sees('Log out');
    await provider.start();
    for (const _host of [1, 2, 3]) await enter('anna');
  });

  it('step 7: logs in without a question while the provider knows the user', async () => {
    const anna = await enter('anna');
    const seconds = [];
    for (const _round of [1, 2, 3, 4, 5]) {
      await anna.page.context().clearCookies({ domain: new URL(PORTAL).hostname });
      const started = performance.now();
      await anna.page.goto(`${PORTAL}${SSO_START}?origin=${PORTAL}/api/sso`, { waitUntil: 'commit' });
      await anna.page.waitForURL(`${PORTAL}/`, { waitUntil: 'commit' });
      seconds.push((performance.now() - started) / 1000);
      expect(await sessionOf(anna)).toHaveProperty('user.name', 'anna');
    }
    say(`from the button to the portal's page: ${seconds.map((each) => each.toFixed(2)).join(', ')} s`);
  });

  it('step 8: finishes a login whose controller has lost power', async () => {
    // Only srv3 can begin it.
    for (const host of ['srv1', 'srv2']) await on(host, 'systemctl stop hastack-sso');
    const anna = await visit(browser, PORTAL);
    await anna.press(OIDC.label);
    await anna.page.getByLabel('Name', { exact: true }).waitFor();
    for (const host of ['srv1', 'srv2']) await on(host, 'systemctl start hastack-sso');
    await hastack('lab', 'power', 'off', '--spec', SPEC, 'srv3');
    try {
      await soon('Keystone answers', async () => openSession(api.client, api.login));
      await atProvider(anna, 'anna');
      await anna.sees('Log out');
    } finally {
      await hastack('lab', 'power', 'on', '--spec', SPEC, 'srv3');
      await healthy();
    }
  });

  it('step 9: leaves the spec, and takes the access of its users with it', async () => {
    const login = { url: api.login.url, applicationCredential: await credentialOf('anna', 'research') };
    edit((spec) => spec.set('cloud', { domains: [] }));
    await shown('apply', '--cloud', '--lab', '--yes');
    edit((spec) => spec.deleteIn(['services', 'keystone']) && spec.delete('cloud'));
    await shown('apply', '--lab', '--yes');
    await expect(openSession(api.client, login)).rejects.toThrow('401');
    expect(await on('srv2', 'systemctl is-active hastack-sso || :')).toBe('inactive\n');
    await shown('plan', '--detailed-exitcode', '--lab');
  });
});

function edit(change: (spec: Document) => unknown): void {
  const spec = parseDocument(readFileSync(SPEC, 'utf8'));
  change(spec);
  writeFileSync(SPEC, spec.toString());
}

async function providerFindings(): Promise<readonly string[]> {
  const { findings } = await json<{ findings: { rule: string; message: string }[] }>('check', '--hosts');
  return findings.filter(({ rule }) => rule === 'host.identity-provider').map(({ message }) => message);
}

async function atProvider({ page }: Visitor, name: string): Promise<void> {
  await page.getByLabel('Name', { exact: true }).fill(name);
  await page.keyboard.press('Enter');
}

/** In a new browser profile. */
async function begin(name: string): Promise<Visitor> {
  const visitor = await visit(browser, PORTAL);
  onTestFinished(async () => visitor.page.close());
  await visitor.press(OIDC.label);
  await atProvider(visitor, name);
  return visitor;
}

async function enter(name: string): Promise<Visitor> {
  const visitor = await begin(name);
  await visitor.sees(/Log out|Login failed/);
  expect(await sessionOf(visitor)).toHaveProperty('user.name', name);
  return visitor;
}

async function sessionOf({ page }: Visitor): Promise<unknown> {
  return page.evaluate("fetch('/api/session').then((answer) => answer.json())");
}

async function projectsOf({ page }: Visitor): Promise<readonly string[]> {
  const { projects } = await page.evaluate<{ projects: { name: string }[] }>("fetch('/api/projects').then((answer) => answer.json())"); // prettier-ignore
  return projects.map(({ name }) => name);
}

/** With the token that Keystone's page posts, as Horizon's form for application credentials does. */
async function credentialOf(name: string, project: string): Promise<{ id: string; secret: string }> {
  const visitor = await visit(browser, PORTAL);
  const posted = visitor.page.waitForRequest(`${PORTAL}/api/sso`);
  await visitor.press(OIDC.label);
  await atProvider(visitor, name);
  const id = new URLSearchParams((await posted).postData() ?? '').get('token');
  const post = async (path: string, body: object, token = '') => {
    const headers = { 'content-type': 'application/json', 'x-auth-token': token };
    const answer = await api.client.request({ method: 'POST', url: api.login.url + path, headers, body: JSON.stringify(body), deadlineMs: 60_000 }); // prettier-ignore
    expect(answer).toMatchObject({ status: 201 });
    return answer;
  };
  const scope = { project: { name: project, domain: { name: OIDC.domain } } };
  const scoped = await post('/auth/tokens', { auth: { identity: { methods: ['token'], token: { id } }, scope } });
  const user = (JSON.parse(scoped.body) as { token: { user: { id: string } } }).token.user.id;
  const body = { application_credential: { name: `test-${Date.now()}` } };
  const made = await post(`/users/${user}/application_credentials`, body, scoped.headers['x-subject-token']);
  const { id: key, secret } = (JSON.parse(made.body) as Record<string, { id: string; secret: string }>)['application_credential'] ?? { id: '', secret: '' }; // prettier-ignore
  return { id: key, secret };
}

async function picture({ page }: Visitor, name: string): Promise<void> {
  const directory = process.env['SCREENSHOTS'];
  if (directory !== undefined) await screenshot(page, join(directory, `sso-${name}.png`));
}
