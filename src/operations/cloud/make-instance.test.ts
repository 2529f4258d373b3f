import { expect, it } from 'vitest';
import { fakeClock } from '../../lib/fake-clock.ts';
import type { FoundObject } from '../../model/cloud-objects.ts';
import { ApiError } from '../../openstack/api-error.ts';
import { instanceMaker } from './make-instance.ts';
import type { Making } from './maker.ts';
import { markOf } from './mark.ts';

/** Nova answers so many questions about the instance with 500, then says that it is gone. */
async function removal(failures: number): Promise<string> {
  const clock = fakeClock();
  let asked = 0;
  let deleted = false;
  const mark = markOf('campus');
  const request = async (_service: string, { method }: { readonly method: string }) => {
    deleted ||= method === 'DELETE';
    if (!deleted || method === 'DELETE') return { server: { tags: [mark.tag] } };
    throw new ApiError('GET', { status: ++asked <= failures ? 500 : 404, headers: {}, body: '' });
  };
  const making = { clock, mark, session: { request } } as unknown as Making;
  const outcome = instanceMaker.remove?.(making, { id: 'a' } as FoundObject).then(() => 'gone', String);
  await clock.advance(60_000);
  return (await outcome) ?? '';
}

it('waits on through a few errors of Nova, not through many', async () => {
  expect(await removal(2)).toBe('gone');
  expect(await removal(20)).toContain('answered 500');
});
