// The schemas of the files in knowledge/. The fields of a signature are documented in src/doctor/signature.ts.
import { z } from 'zod';

const text = z.string().min(1);
const texts = z.array(text);
const flag = z.literal(true).optional();
const name = z.string().regex(/^[a-z][a-z-]*$/, 'use lower-case letters and hyphens');
const id = z.string().regex(/^[a-z\d-]+\.[a-z\d-]+$/, 'write an id as area.what, in lower case');
const hints = z.array(z.string().regex(/^[\t -~]+$/, 'use ASCII: the search for hints finds nothing else'));
const fields = z.record(z.string(), z.unknown());

const pattern = z.string().transform((written, context) => {
  const [, source, flags] = /^\/(.+)\/([imsu]*)$/.exec(written) ?? [];
  try {
    if (source !== undefined) return new RegExp(source, flags);
    context.addIssue('write a pattern on one line as /PATTERN/FLAGS; the flags are i, m, s and u');
  } catch (error) {
    context.addIssue(error.message);
  }
  return z.NEVER;
});

/** The mark becomes part of the step, so no output can print the command without it. Its form: src/model/remedy.ts. */
const step = z
  .union(
    [text, z.strictObject({ destructive: text, do: text })],
    'write a step as text (quoted if it has a colon), or with the keys `destructive` and `do`',
  )
  .transform((each) => (typeof each === 'string' ? each : `[DESTRUCTIVE: ${each.destructive}] ${each.do}`));

/** Before `defaults`, `extends` and references are resolved. */
export const SIGNATURE_FILE = z.strictObject({
  shared: z.record(name, z.union([text, z.array(z.unknown())])).default({}),
  defaults: fields.default({}),
  signatures: z.array(fields).default([]),
});

export const SIGNATURE = z
  .strictObject({
    id,
    severity: z.enum(['critical', 'warning', 'info']),
    layer: z.enum('host clock network cluster storage database messaging proxy identity service'.split(' ')),
    title: text,
    pattern,
    hints,
    programs: pattern.optional(),
    ofPrograms: pattern.optional(),
    says: z.string(),
    symptom: text,
    meaning: text,
    now: z.array(step).min(1),
    tested: text.optional(),
    prevent: text,
    source: z.string(),
    hastack: text.optional(),
    audit: texts.optional(),
    atLeast: z.int().positive().optional(),
    countedBy: text.optional(),
    noise: flag,
    after: z.strictObject({ hints: texts, seconds: z.number().nonnegative() }).optional(),
    before: text.optional(),
    ends: z
      .union(
        [z.enum(['silence', 'never']), z.strictObject({ pattern, hints, by: text.optional(), optional: flag })],
        'write silence, never, or a valid pattern with its hints',
      )
      .optional(),
    general: z.enum(['cause', 'kind']).optional(),
    instead: z.array(id).optional(),
    quotes: flag,
    vague: flag,
    witnessOf: z.enum(['unit', 'backend']).optional(),
    resets: texts.optional(),
    survives: pattern.optional(),
    leads: flag,
    explainedBy: pattern.optional(),
    derived: z.enum(['power-loss', 'clock-back', 'both-masters', 'no-master']).optional(),
    matches: texts,
    nearMisses: texts,
  })
  .refine(
    ({ derived, matches, nearMisses }) => derived !== undefined || (matches.length > 0 && nearMisses.length > 0),
    'give at least one line under `matches` and one under `nearMisses`',
  );

const words = z.string().transform((written) => written.match(/\S+/g) ?? []);
const option = z.string().regex(/^[^<>=:]+(?:=[^<>:]+)?(?::[^<>]+)?(?:>[^<]+)?(?:<.+)?$/, {
  error: ({ input }) => `write ${String(input)} as NAME=NEW_NAME:VALUES>SINCE<REMOVED; all but NAME is optional`,
});

export const OPTION_FILE = z.strictObject({
  vocabularies: z.record(name, z.record(text, words.pipe(z.array(option)))).default({}),
  lists: z.record(name, words).default({}),
  maps: z.record(name, z.record(text, words)).default({}),
  rows: z.record(name, z.array(z.tuple([text, z.string(), z.string()]))).default({}),
});
