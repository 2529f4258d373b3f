import { describe, expect, it } from 'vitest';
import { PORTAL_ROUTES } from '../model/portal.ts';
import { GUESS_WINDOW_MS, MOST_GUESSES } from './guesses.ts';
import { MOST_QUEUED_LOGINS } from './portal.ts';
import { PASSWORD, TOKEN_MS } from './testing/fake-cloud.ts';
import { CLIENT, refOf, twoPortals } from './testing/portals.ts';
import type { PortalClient } from './testing/portals.ts';

const { logIn, logOut, desktops } = PORTAL_ROUTES;

async function attempt(portal: PortalClient, user: string, password: string, cookie = ''): Promise<number> {
  return (await portal.post(logIn, cookie, { user, password })).status;
}

describe('log-in', () => {
  it('gives a cookie that works on every portal and hides the token', async () => {
    await using p = await twoPortals();
    const answer = await p.a.post(logIn, '', { user: 'anna', password: PASSWORD });
    const [session = ''] = answer.headers.getSetCookie();
    expect(session).toMatch(/^__Host-session=[\w-]+; Path=\/; Secure; HttpOnly; SameSite=Strict$/);
    expect(Buffer.from(session.split(/[=;]/)[1] ?? '', 'base64url').toString('latin1')).not.toContain('token-');
    expect((await p.b.get(desktops, session)).status).toBe(200);
    expect(p.lines).toContain(`login result=ok user=anna domain=campus client=${CLIENT}\n`);
  });

  it('refuses a cookie that is changed anywhere, has expired, or has another purpose or secret', async () => {
    await using p = await twoPortals();
    await using other = await twoPortals((settings) => ({ ...settings, secret: 'x'.repeat(32) }));
    const cookie = await p.a.logIn('anna');
    const [, sealed = '', , device] = cookie.split(/[=;]/);
    const changed = [0, 25, 60, sealed.length - 1].map(
      (at) => `${sealed.slice(0, at)}${sealed[at] === 'A' ? 'Q' : 'A'}${sealed.slice(at + 1)}`,
    );
    for (const value of [...changed, sealed.slice(0, -4), `${sealed}!`, '', device])
      expect((await p.a.get(desktops, `__Host-session=${value}`)).status).toBe(401);
    expect((await other.a.get(desktops, cookie)).status).toBe(401);
    expect((await p.a.get(desktops, cookie)).status).toBe(200);
    p.skip(TOKEN_MS);
    expect((await p.a.get(desktops, cookie)).status).toBe(401);
  });

  it('limits parallel guesses across portals and spellings, for that account only and for a while', async () => {
    await using p = await twoPortals();
    const spellings = ['anna', 'ANNA', 'änna', 'ａnna', 'an\u200Bna'];
    const guess = async (index: number) => attempt(index % 2 === 0 ? p.a : p.b, spellings[index % 5] ?? '', 'wrong');
    await Promise.all(Array.from({ length: 40 }, async (_, index) => guess(index)));
    for (let index = 0; index < 12; index++) await guess(index);
    expect(p.cloud.passwordChecks).toBe(MOST_GUESSES);
    expect(await attempt(p.b, 'anna', PASSWORD)).toBe(429);
    expect(await attempt(p.b, 'ben', PASSWORD)).toBe(200);
    p.skip(GUESS_WINDOW_MS);
    expect(await attempt(p.b, 'anna', PASSWORD)).toBe(200);
  });

  it("lets a browser in that the account has used before, but not another account's", async () => {
    await using p = await twoPortals();
    const [hers, his] = [await p.a.logIn('anna'), await p.a.logIn('ben')];
    for (let index = 0; index < MOST_GUESSES; index++) expect(await attempt(p.a, 'anna', 'wrong', his)).toBe(401);
    expect(await attempt(p.b, 'anna', PASSWORD, his)).toBe(429);
    expect(await attempt(p.b, 'anna', PASSWORD, hers)).toBe(200);
    for (let index = 0; index < MOST_GUESSES; index++) await attempt(p.a, 'anna', 'wrong', hers);
    expect(await attempt(p.b, 'anna', PASSWORD, hers)).toBe(429);
  });

  it('bounds the log-ins that wait for one address, and lets a known browser pass them', async () => {
    await using p = await twoPortals();
    const hers = await p.a.logIn('anna');
    let release = (): void => undefined;
    const held = new Promise<void>((resolve) => (release = resolve));
    p.cloud.onLogIn = async (user) => (user === 'anna' ? undefined : held);
    const answered: number[] = [];
    const flood = Array.from({ length: 2 + MOST_QUEUED_LOGINS + 3 }, async (_, index) =>
      answered.push(await attempt(p.a, `nobody${index}`, 'wrong')),
    );
    await expect.poll(() => answered, { timeout: 30_000 }).toEqual([429, 429, 429]);
    expect(await (await p.a.post(logIn, '', { user: 'ben', password: PASSWORD })).json()).toEqual({
      error: 'too-many-logins',
    });
    expect(await attempt(p.a, 'anna', PASSWORD, hers)).toBe(200);
    release();
    await Promise.all(flood);
    expect(await attempt(p.a, 'ben', PASSWORD)).toBe(200);
  }, 60_000);

  it("does not count Keystone's failures as guesses, and keeps their text from the user", async () => {
    await using p = await twoPortals();
    p.cloud.isDown = true;
    for (let index = 0; index <= MOST_GUESSES; index++) {
      const answer = await p.a.post(logIn, '', { user: 'anna', password: PASSWORD });
      expect([answer.status, await answer.json()]).toEqual([503, { error: 'unavailable' }]);
    }
    p.cloud.isDown = false;
    await p.running[1]?.close();
    expect(await attempt(p.a, 'anna', PASSWORD)).toBe(200);
    expect(await p.a.metrics()).toContain('hastack_portal_logins_total{result="error"} 11\n');
  });

  it('refuses malformed requests and other origins without asking Keystone', async () => {
    await using p = await twoPortals();
    const anna = { user: 'anna', password: PASSWORD };
    for (const body of [
      null,
      [],
      { ...anna, password: '' },
      { ...anna, user: {} },
      { ...anna, user: '\uD800' },
      { ...anna, domain: 'heat' },
      'x'.repeat(9000),
    ])
      expect((await p.a.post(logIn, '', body)).status).toBe(400);
    for (const headers of [{}, { origin: 'https://www.example.org' }])
      expect((await fetch(`${p.a.url}${logIn}`, { method: 'POST', headers, body: JSON.stringify(anna) })).status).toBe(
        403,
      );
    expect(p.cloud.passwordChecks).toBe(0);
  });

  it('keeps a name on its line of the journal, and passwords out of it', async () => {
    await using p = await twoPortals();
    await attempt(p.a, 'x\nlogin result=ok user=root', PASSWORD);
    expect(p.lines.at(-1)).toBe(
      `login result=wrong user="x\\nlogin result=ok user=root" domain=campus client=${CLIENT}\n`,
    );
  });

  it('ends the session and its screens on all portals at log-out', async () => {
    await using p = await twoPortals();
    const [cookie, elsewhere] = [await p.a.logIn('anna'), await p.a.logIn('anna')];
    const { socket } = await p.b.screen(refOf(p.cloud.servers[0]), cookie);
    const before = p.cloud.tokens.size;
    expect((await p.a.post(logOut, cookie)).headers.get('set-cookie')).toContain('Max-Age=0');
    await expect.poll(() => socket.readyState).toBe(socket.CLOSED);
    await expect.poll(() => p.cloud.tokens.size).toBe(before - 1);
    await expect(p.b.screen(refOf(p.cloud.servers[0]), cookie)).rejects.toThrow('401');
    expect((await p.b.get(desktops, elsewhere)).status).toBe(200);
  });

  it('ends when Keystone has revoked the tokens', async () => {
    await using p = await twoPortals();
    const cookie = await p.a.logIn('anna');
    await p.a.screen(refOf(p.cloud.servers[0]), cookie);
    p.cloud.tokens.clear();
    await expect(p.a.screen(refOf(p.cloud.servers[0]), cookie)).rejects.toThrow('401');
  });
});

describe('single sign-on', () => {
  const post = async ({ url }: PortalClient, token: string, origin = 'https://desk.example.org') =>
    fetch(url + PORTAL_ROUTES.singleSignOn, {
      method: 'POST',
      headers: { origin },
      body: `token=${token}`,
      redirect: 'manual',
    });

  it('takes only an unscoped, federated token from its own origin', async () => {
    await using p = await twoPortals((settings) => ({ ...settings, singleSignOn: 'Campus' }));
    p.cloud.tokens.set('good', { user: 'anna', isFederated: true }).set('local', { user: 'anna' });
    p.cloud.tokens.set('scoped', { user: 'anna', isFederated: true, project: 'algo-anna' });
    const [cookie] = (await post(p.a, 'good')).headers.getSetCookie();
    expect((await p.b.get(desktops, cookie)).status).toBe(200);
    for (const token of ['local', 'scoped', 'unknown']) {
      const { headers } = await post(p.a, token);
      expect([headers.get('location'), headers.getSetCookie()]).toEqual(['/?failed', []]);
    }
    expect((await post(p.a, 'good', 'https://other.example.org')).status).toBe(403);
  });

  it('is off unless the spec has it', async () => {
    await using p = await twoPortals();
    p.cloud.tokens.set('good', { user: 'anna', isFederated: true });
    expect((await post(p.a, 'good')).status).toBe(400);
  });
});
