import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';

const { progressPrinter } = await import(join(import.meta.dirname, '../../scripts/layouts/progress.mjs'));

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it('says what a rehearsal is waiting for after 30 s without output', () => {
  vi.useFakeTimers();
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const print = progressPrinter('ceph');
  print({ event: 'step-finished', name: 'lab up', ok: true, seconds: 20 });
  vi.advanceTimersByTime(29_999);
  print({ event: 'waiting', what: 'Galera' });
  vi.advanceTimersByTime(1);
  print({ event: 'waiting', what: 'RabbitMQ' });
  print({ event: 'waiting', what: 'Keystone' });
  expect(log.mock.calls.flat()).toEqual(['ceph: ✓ lab up 20 s', 'ceph: … waiting for RabbitMQ']);
});
