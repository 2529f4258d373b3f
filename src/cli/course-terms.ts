// `--extend` and `--new-term` of apply, and the question that a terminal gets instead. --yes is no answer to it.
import { HastackError } from '../model/error.ts';
import type { TermAnswer, Terms } from '../operations/cloud/new-term.ts';
import { printable } from '../render/style.ts';
import type { Call } from './command.ts';
import type { Question } from './confirm-plan.ts';

export interface TermFlags {
  readonly extend?: readonly string[];
  readonly newTerm?: readonly string[];
}

export const termFlags = {
  extend: courses('These courses had ended, and go on with the same passwords and data'),
  newTerm: courses('These courses get a new class, with new passwords and empty projects'),
};

export function termsOf({ flags, world }: Pick<Call<TermFlags>, 'flags' | 'world'>, question: Question): Terms {
  const { extend = [], newTerm = [] } = flags;
  const both = extend.find((course) => newTerm.includes(course));
  if (both !== undefined) throw usage(`both --extend and --new-term name ${both}`, 'leave one of them out');
  if (flags.limit !== undefined && extend.length + newTerm.length > 0)
    throw usage('--limit leaves courses as they are', 'use --extend and --new-term without it');
  if (!world.interactive || flags.json || flags.yes) return { extend, newTerm };
  const ask = async (course: string, situation: string): Promise<TermAnswer | undefined> =>
    question.around(async () => {
      world.stdout.write(`${printable(situation)}.\n`);
      const name = printable(course);
      if (await question.ask(`Is this a new term of ${name}, with new passwords and empty projects?`))
        return 'new-term';
      return (await question.ask(`Extend ${name} for the same students, with their passwords and data?`))
        ? 'extend'
        : undefined;
    });
  return { extend, newTerm, ask };
}

function courses(brief: string) {
  return { kind: 'parsed', parse: String, variadic: ',', optional: true, placeholder: 'COURSE', brief } as const;
}

function usage(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
