// hastack drill --random: its flags, and the run. It always acts on twins, with or without --lab.
import type { RandomPlan } from '../drills/random/engine.ts';
import { hostsWithRole } from '../model/cluster.ts';
import { HastackError } from '../model/error.ts';
import { quote } from '../remote/shell.ts';
import { toggle, type Call } from './command.ts';
import { eventOutput } from './event-output.ts';
import { imageFor, word, type ImageFlags } from './guest-image.ts';
import { prepareRun } from './run-input.ts';

export interface RandomFlags extends ImageFlags {
  readonly random?: boolean;
  readonly seed?: number;
  readonly for?: string;
  readonly faults?: number;
  readonly round?: number;
  readonly recoverWithin?: string;
}

const DEFAULT_FAULTS = 30;
const DEFAULT_RECOVERY = '10min';
/** A guest's volume holds the records of about 34 minutes, of which the faults take five. */
const MOST_RECOVERY_MINUTES = 25;
const INTERRUPTED = 130;

export const randomFlags = {
  random: toggle('Inject overlapping random faults into the twins; implies --lab'),
  seed: wholeNumber(0, 'Seed of the random schedule; a new one unless given'),
  for: word('TIME', 'Start random faults for this long, such as 30min or 1h'),
  faults: wholeNumber(1, `Stop after this many random faults; ${DEFAULT_FAULTS} unless --for is given`),
  round: wholeNumber(1, 'Start at this round of the random schedule'),
  recoverWithin: word('TIME', `Time to become healthy after each round; ${DEFAULT_RECOVERY} unless given`),
};

/** Refuses what would be ignored. `named`: the arguments that only named drills take. */
export function refuseMixedModes(flags: RandomFlags, named: readonly string[]): void {
  const { random, seed, faults, round, recoverWithin } = flags;
  const [stray] = flagWords({ seed, for: flags.for, faults, round, 'recover-within': recoverWithin });
  if (random !== true && stray !== undefined) throw usage(`${stray} has no effect without --random`, 'add --random');
  if (random === true && named.length > 0)
    throw usage(`--random cannot be combined with ${named.join(', ')}`, 'leave one of them out');
}

export async function randomDrill(
  call: Call<RandomFlags>,
  spec: string,
  program: readonly [string, ...string[]],
): Promise<number> {
  const { flags, world } = call;
  const plan = await planOf(call, spec);
  // A run can take hours, so progress is shown with --json too, on standard error.
  const progress = flags.json ? { color: false, world: { ...world, stdout: world.stderr } } : {};
  const output = await eventOutput({ ...call, ...progress, flags: { ...flags, json: false } });
  // The drill runs in a child process inside the lab, which must stop injecting when this one is killed.
  const attach = async (argv: readonly string[]) => world.attach(['setpriv', '--pdeathsig', 'TERM', ...argv]);
  try {
    const onTwins = { ...call, flags: { ...flags, lab: true }, world: { ...world, attach } };
    const prepared = await prepareRun(onTwins, { spec, command: 'drill', emit: output.emit });
    if ('entered' in prepared) return prepared.entered;
    const { input } = prepared;
    const { randomDrillFlow } = await import('../operations/drill/random-drill.ts');
    const { summaryText } = await import('../drills/random/text.ts');
    const boots = hostsWithRole(input.cluster, 'compute').length > 0;
    if (!boots && flags.image !== undefined) throw usage('--image has no effect without compute hosts', 'leave it out');
    output.emit({ event: 'note', message: `random faults on the twins of ${input.cluster.name}, seed ${plan.seed}` });
    const report = await randomDrillFlow(input, {
      plan,
      program,
      image: boots ? await imageFor(flags, input) : undefined,
    });
    output.close();
    world.stdout.write(flags.json ? `${JSON.stringify(report)}\n` : summaryText(report));
    if (input.signal?.aborted === true) return INTERRUPTED;
    return report.verdict === 'pass' ? 0 : 1;
  } finally {
    output.close();
  }
}

export async function planOf(
  { flags, world }: Pick<Call<RandomFlags>, 'flags' | 'world'>,
  spec: string,
): Promise<RandomPlan> {
  const { round, recoverWithin, image, sshUser, state } = flags;
  const seed = flags.seed ?? Buffer.from(world.randomBytes(3)).readUIntBE(0, 3);
  const recoverySeconds = await secondsOf('--recover-within', recoverWithin ?? DEFAULT_RECOVERY);
  if (recoverySeconds > MOST_RECOVERY_MINUTES * 60)
    throw usage(`--recover-within ${recoverWithin ?? ''} is too long`, `use at most ${MOST_RECOVERY_MINUTES}min`);
  const kept = { round, 'recover-within': recoverWithin, image, 'ssh-user': sshUser, state };
  return {
    seed,
    firstRound: round ?? 1,
    faults: flags.faults ?? (flags.for === undefined ? DEFAULT_FAULTS : Infinity),
    seconds: flags.for === undefined ? Infinity : await secondsOf('--for', flags.for),
    recoverySeconds,
    replay: (faults) =>
      ['hastack', 'drill', '--lab', '--random', ...flagWords({ seed, faults, ...kept }), spec].map(quote).join(' '),
  };
}

async function secondsOf(flag: string, text: string): Promise<number> {
  const { duration } = await import('../spec/schema/values.ts');
  const { data = 0 } = duration.safeParse(text);
  if (data >= 1) return data;
  throw usage(
    `${flag} ${text} is not a duration of a second or more`,
    'write a number with its unit: 90s, 30min or 1h',
  );
}

function flagWords(values: Readonly<Record<string, string | number | undefined>>): readonly string[] {
  return Object.entries(values).flatMap(([name, value]) => (value === undefined ? [] : [`--${name}`, String(value)]));
}

function wholeNumber(least: number, brief: string) {
  const parse = (text: string): number => {
    if (/^\d{1,15}$/.test(text) && Number(text) >= least) return Number(text);
    throw new Error(`must be a whole number from ${least}, of at most 15 digits`);
  };
  return { ...word('N', brief), parse };
}

function usage(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
