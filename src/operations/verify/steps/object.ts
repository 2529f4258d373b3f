// An object in the object store, written and read back by our user.
import { OBJECT_STORE } from '../../../model/object-store.ts';
import { need } from '../bench.ts';
import type { VerifyStep } from '../step.ts';

export const objectStep: VerifyStep = {
  name: 'object',
  services: [OBJECT_STORE],
  after: ['account'],
  deadlineSeconds: 120,
  act: async (bench, signal) => {
    const user = need(bench, 'user');
    const container = `/${bench.name('container')}`;
    const path = `${container}/probe`;
    const body = { run: bench.settings.runId };
    await user.request('object', { method: 'PUT', path: container, signal });
    await user.request('object', { method: 'PUT', path, body, signal });
    const read = await user.request<typeof body | undefined>('object', { path, signal });
    if (read?.run !== body.run) throw new Error('the object came back with other content');
    return 'container created, object written and read back';
  },
};
