// What a user hears of the instance that was asked for, from a cloud that is played.
import { expect, it } from 'vitest';
import { fakeClock } from '../../lib/fake-clock.ts';
import type { HttpAnswer, HttpClient } from '../../net/http.ts';
import { instanceBoots } from './instance-boots.ts';

const TOKEN = {
  token: {
    user: { id: 'u' },
    project: { id: 'p' },
    catalog: [{ type: 'compute', endpoints: [{ interface: 'public', region: 'r', url: 'https://c/v2.1' }] }],
  },
};

/** `states`: what looking at the instance finds, one after the other; a number is an HTTP status. */
async function booting(states: readonly (string | number)[]) {
  const clock = fakeClock();
  const asked: string[] = [];
  const left = [...states];
  const answer = (status: number, body: unknown = {}): HttpAnswer => ({
    status,
    headers: { 'x-subject-token': 't' },
    body: JSON.stringify(body),
  });
  const client: HttpClient = {
    close: async () => undefined,
    request: async ({ method, url, body }) => {
      if (url.endsWith('/auth/tokens')) return answer(201, TOKEN);
      asked.push(`${method} ${new URL(url).pathname}`);
      if (method === 'POST') return answer(202, { server: { id: `made as ${JSON.parse(body ?? '').server.name}` } });
      if (method === 'DELETE') return answer(204);
      const state = left.length > 1 ? left.shift() : left[0];
      return typeof state === 'number'
        ? answer(state)
        : answer(200, { server: { id: 'i', tenant_id: 'p', status: state } });
    },
  };
  const login = { url: 'https://c/v3', user: 'u', password: 'p', project: { name: 'p' }, region: 'r' };
  const boot = await instanceBoots(
    { client, clock },
    { login, name: 'boot', imageId: 'i', flavorId: 'f', networkId: 'n' },
  );
  const outcome = boot(30_000);
  await clock.advance(40_000);
  return { outcome: await outcome, asked };
}

it('succeeds when the instance is active, whatever looking failed meanwhile, and removes it', async () => {
  const { outcome, asked } = await booting(['BUILD', 503, 'BUILD', 'ACTIVE']);
  expect(outcome).toBeUndefined();
  // Four while it boots, one for its owner.
  expect(asked.filter((each) => each.startsWith('GET'))).toHaveLength(5);
  expect(asked.at(-1)).toBe('DELETE /v2.1/servers/made%20as%20boot-1');
});

it('says how it failed', async () => {
  expect((await booting(['ERROR'])).outcome).toBe('error-state');
  expect((await booting(['BUILD'])).outcome).toBe('timeout');
});
