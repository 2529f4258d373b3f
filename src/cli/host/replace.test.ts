// Who has to say that the old host is off, and when.
import { describe, expect, it } from 'vitest';
import { fakeWorld } from '../fake-world.ts';
import { runCli } from '../run.ts';
import { confirmReplacement } from './replace.ts';

const plan = {
  changes: [],
  summary: { create: 0, update: 0, delete: 0, restart: 0, run: 0 },
  unread: [],
  refusals: [],
  notApplicable: [],
};
const step = { host: 'ctl1', does: 'forget ctl3', destroys: 'it is forgotten', script: { text: '' } };
const doubt = 'no BMC tells whether the old ctl3 is on';

interface Situation {
  readonly flags?: { readonly yes?: boolean; readonly lab?: boolean; readonly oldIsOff?: boolean };
  readonly interactive?: boolean;
  readonly doubt?: string;
  readonly answers?: readonly boolean[];
}

/** The questions that were asked, and why it was refused. */
async function run({ flags = {}, interactive = false, answers = [], ...rest }: Situation) {
  const asked: string[] = [];
  const world = fakeWorld({ interactive });
  const confirm = confirmReplacement(
    { flags, world, color: false },
    {
      around: (ask) => ask(),
      ask: async (message) => {
        asked.push(message);
        return answers[asked.length - 1] ?? false;
      },
    },
  );
  const replacement = {
    host: 'ctl3',
    steps: [step],
    warnings: [],
    plan,
    ...(rest.doubt === undefined ? {} : { doubt }),
  };
  const error = await confirm(replacement).then(
    () => undefined,
    (reason: unknown) => (reason as Error).message,
  );
  return { asked: asked.length, error };
}

describe('before a host is replaced', () => {
  it.each([
    { name: 'a script must say yes', given: {}, expected: { asked: 0, error: 'ctl3 would be replaced' } },
    { name: 'yes is enough when the board says off', given: { flags: { yes: true } }, expected: { asked: 0 } },
    {
      name: 'yes is not enough in doubt',
      given: { flags: { yes: true }, doubt },
      expected: { asked: 0, error: doubt },
    },
    { name: 'it is said', given: { flags: { yes: true, oldIsOff: true }, doubt }, expected: { asked: 0 } },
    { name: 'twins have one machine each', given: { flags: { lab: true }, doubt }, expected: { asked: 0 } },
    {
      name: 'people are asked both',
      given: { interactive: true, doubt, answers: [true, true] },
      expected: { asked: 2 },
    },
    {
      name: 'and a no is a no',
      given: { interactive: true, doubt, answers: [false] },
      expected: { asked: 1, error: 'nothing was changed' },
    },
  ])('$name', async ({ given, expected }) => {
    expect(await run(given)).toEqual({ error: undefined, ...expected });
  });
});

it.each([
  ['ctl3', 'nowhere/cloud.yaml'],
  ['nowhere/cloud.yaml', 'ctl3'],
])('takes host and spec in any order: %s %s', async (...words) => {
  const world = fakeWorld();
  expect(await runCli(['host', 'replace', ...words], world)).not.toBe(0);
  expect(world.printed.err).toContain('nowhere/cloud.yaml: the spec does not exist');
});
