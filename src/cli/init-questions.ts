// What `hastack init --preset NAME` asks on a terminal. Every answer is tried in the spec at once, so that a slip costs
// one question. Escape or Ctrl-C ends it with nothing written.
import { intro, isCancel, text } from '@clack/prompts';

import { HastackError } from '../model/error.ts';
import { initText } from '../spec/init.ts';
import type { InitAnswers } from '../spec/init.ts';

const QUESTIONS = [
  { key: 'cluster', message: 'Name of the cluster', placeholder: 'campus' },
  { key: 'management', message: 'Management network (CIDR)', placeholder: '10.10.1.0/24' },
  { key: 'data', message: 'Data network: service to service, tunnels, storage (CIDR)', placeholder: '10.10.10.0/24' },
  { key: 'publicName', message: 'DNS name users will type', placeholder: 'cloud.example.org' },
] as const;

/** Stands in while the data network is not asked for yet: the usual one may be what was given to management. */
const OTHER_DATA = '172.31.254.0/24';

export async function askForPreset(preset: string): Promise<InitAnswers> {
  intro('A new cluster. Enter accepts the default.');
  let answers: InitAnswers = {};
  for (const { key, message, placeholder } of QUESTIONS) {
    const validate = (answer = ''): string | undefined => wrongWith({ preset, answers }, key, answer);
    const answer = unlessStopped(await text({ message, placeholder, defaultValue: '', validate }));
    answers = withAnswer(answers, key, answer);
  }
  return answers;
}

interface Asked {
  readonly preset: string;
  readonly answers: InitAnswers;
}

type Key = (typeof QUESTIONS)[number]['key'];

/** What is wrong with an answer, given those before it. */
export function wrongWith({ preset, answers }: Asked, key: Key, answer: string): string | undefined {
  const next = withAnswer(answers, key, answer);
  try {
    initText(preset, key === 'management' ? { ...next, data: OTHER_DATA } : next);
    return undefined;
  } catch (error) {
    if (!(error instanceof HastackError)) throw error;
    // One line below the question: what follows from the first fault is not told.
    const [first = ''] = error.message.split('\n');
    return `${first.replace(/\.$/, '')}: ${error.hint}`;
  }
}

function withAnswer(answers: InitAnswers, key: Key, answer: string): InitAnswers {
  return answer.trim() === '' ? answers : { ...answers, [key]: answer.trim() };
}

/** Escape and Ctrl-C end the questions. */
export function unlessStopped(answer: string | symbol): string {
  if (!isCancel(answer)) return String(answer);
  throw new HastackError({ code: 'interrupted', message: 'nothing was written', hint: 'run `hastack init` again' });
}
