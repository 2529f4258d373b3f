// A secret in Barbican, stored and read back by our user. It expires, and Barbican's purge removes it.
import { need } from '../bench.ts';
import type { VerifyStep } from '../step.ts';

const LIFE_MS = 3_600_000;

export const secretStep: VerifyStep = {
  name: 'secret',
  services: ['barbican'],
  after: ['account'],
  deadlineSeconds: 60,
  act: async (bench, signal) => {
    const user = need(bench, 'user');
    const { runId } = bench.settings;
    const { secret_ref: link } = await user.request<{ readonly secret_ref: string }>('key-manager', {
      method: 'POST',
      path: '/secrets',
      body: {
        name: bench.name('secret'),
        payload: JSON.stringify(runId),
        payload_content_type: 'text/plain',
        expiration: new Date(bench.tools.clock.now() + LIFE_MS).toISOString(),
      },
      signal,
    });
    const path = `/secrets/${link.split('/').at(-1)}/payload`;
    const read = await user.request<unknown>('key-manager', { path, headers: { accept: 'text/plain' }, signal });
    if (read !== runId) throw new Error('the secret came back with other content');
    return 'stored and read back';
  },
};
