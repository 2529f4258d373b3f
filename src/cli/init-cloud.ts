// The answers that make a cloud: from flags, and for the others from a person at the terminal, else the usual ones.
// Every answer is judged at once. Escape or Ctrl-C ends the questions with nothing written.
import { S_BAR, intro, log, select, text } from '@clack/prompts';
import { HastackError } from '../model/error.ts';
import { NOTHING_GIVEN, QUESTIONS, applies, takeAnswer } from '../spec/wizard/answers.ts';
import { FLAGS, KEYS } from '../spec/wizard/question.ts';
import type { Given, Key } from '../spec/wizard/question.ts';
import { flagName } from './help.ts';
import { unlessStopped } from './init-questions.ts';

export type CloudFlags = Readonly<Partial<Record<Key, string>>>;

/**
 * HastackError `usage` for the first flag that is wrong, missing, or that nobody asks for beside the others.
 * `seen`: what --from-hosts found; flags override it.
 */
export async function answersFor(flags: CloudFlags, asks: boolean, seen: CloudFlags = {}): Promise<Given> {
  if (asks) intro('A new cloud. Enter accepts the default, Ctrl-C cancels.');
  let given = NOTHING_GIVEN;
  for (const key of KEYS) {
    const answer = flags[key] ?? (applies(key, given) ? seen[key] : undefined);
    // Looking at servers does not reveal a NAS.
    const open = answer === undefined || (key === 'disks' && flags.disks === undefined);
    const asked = asks && open && applies(key, given);
    given = { ...given, [key]: asked ? await ask(key, given, answer) : settled(key, answer, given) };
    const told = asks && applies(key, given) ? (QUESTIONS[key].tells?.(given) ?? []) : [];
    if (told.length > 0) log.info(told.join('\n'));
  }
  return given;
}

async function ask(key: Key, given: Given, seen: string | undefined): Promise<string> {
  const { asks, help, usual, choices } = QUESTIONS[key];
  const message = [asks, help ?? []].flat().map((line) => (typeof line === 'string' ? line : line(given)));
  const initialValue = seen ?? usual?.(given) ?? '';
  const answer =
    choices === undefined
      ? await text({
          // `select` draws the bar itself.
          message: message.join(`\n${S_BAR}  `),
          placeholder: initialValue,
          defaultValue: initialValue,
          validate: (typed) => {
            const taken = takeAnswer(key, typed, given);
            return 'wrong' in taken ? `${taken.wrong}: ${taken.write}` : undefined;
          },
        })
      : await select({ message: message.join('\n'), initialValue, options: [...choices(given)] });
  return settled(key, unlessStopped(answer), given);
}

function settled(key: Key, answer: string | undefined, given: Given): string {
  const flag = flagName(key);
  const { needs, usual } = QUESTIONS[key];
  if (answer !== undefined && !applies(key, given)) {
    throw new HastackError({
      code: 'usage',
      message: `${flag} has no effect beside the other answers`,
      hint: needs === undefined ? 'leave it out' : `it needs ${needs}`,
    });
  }
  const taken = takeAnswer(key, answer, given);
  if ('value' in taken) return taken.value;
  if (answer === undefined && usual === undefined) {
    const { placeholder, brief } = FLAGS[key];
    throw new HastackError({
      code: 'usage',
      message: `${flag} is missing (${brief})`,
      hint: `add ${flag} ${placeholder}`,
    });
  }
  throw new HastackError({ code: 'usage', message: `${flag}: ${taken.wrong}`, hint: taken.write });
}
