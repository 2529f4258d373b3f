// What happened, what runs did, and what was proved.
import { z } from 'zod';
import { Happened, RunLog } from '../../console/contract/happened.ts';
import { Proof } from '../../console/contract/proof.ts';
import type { WatchedChange } from '../../operations/status/incidents.ts';
import { HastackError } from '../../model/error.ts';
import { plainRenderer } from '../../render/plain.ts';
import { styleFor } from '../../render/style.ts';
import type { JournalLine } from '../../store/journal.ts';
import { happenedOf } from '../happened.ts';
import { NOTHING, route } from '../route.ts';
import type { Route } from '../route.ts';
import type { Behind } from './behind.ts';

export function recordRoutes({ log, records, doctor }: Pick<Behind, 'log' | 'records' | 'doctor'>): readonly Route[] {
  return [
    route({
      method: 'GET',
      path: '/api/v1/happened',
      role: 'look',
      summary: 'What the console saw and what was done to the cluster, the newest first',
      input: NOTHING,
      answer: Happened,
      handle: () => happenedOf(log.lines as readonly WatchedChange[], records.runs(), doctor),
    }),
    route({
      method: 'POST',
      path: '/api/v1/doctor',
      // It has every server read its logs.
      role: 'act',
      summary: 'Reads the logs of all servers and adds what went wrong to what happened; answers when they were read',
      input: NOTHING,
      answer: NOTHING,
      async handle() {
        await doctor.ask();
        return {};
      },
    }),
    route({
      method: 'GET',
      path: '/api/v1/run',
      role: 'look',
      summary: 'What one run did, line by line, as `hastack runs show` tells it',
      input: z.strictObject({ id: z.string().max(100) }),
      answer: RunLog,
      handle: ({ id }) => ({ id, lines: linesOf(records.journal(id), id) }),
    }),
    route({
      method: 'GET',
      path: '/api/v1/proof',
      role: 'look',
      summary: 'Drills with what was predicted and measured, and how old backups are',
      input: NOTHING,
      answer: Proof,
      handle: () => records.proof(),
    }),
  ];
}

function linesOf(journal: readonly JournalLine[] | undefined, id: string): RunLog['lines'] {
  if (journal === undefined) {
    throw new HastackError({ code: 'usage', message: `there is no run ${id}`, hint: '/api/v1/happened names them' });
  }
  return journal.flatMap((line) => {
    if (line.event === 'run-opened' || line.event === 'run-started') return [];
    let text = '';
    plainRenderer({ write: (part) => void (text += part), style: styleFor(false), verbose: true })(line);
    return text === '' ? [] : [{ at: line.at, text: text.trimEnd() }];
  });
}
