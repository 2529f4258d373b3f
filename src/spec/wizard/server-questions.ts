// Questions about the servers: how many, what for, and their names; and the names of the cloud and its first project.
import { nearest } from '../../lib/nearest.ts';
import { listed, plural } from '../../lib/text.ts';
import type { Role } from '../../model/cluster.ts';
import { SYSTEM_USERS } from '../cloud/course-mistakes.ts';
import { OWN_PROJECTS } from '../cloud/write.ts';
import { quoted } from './addresses.ts';
import { ENOUGH, LAYOUTS, layoutText, layoutsFor, serversOf, survivalText } from './layouts.ts';
import type { Layout } from './layouts.ts';
import { NONE, isNone } from './question.ts';
import type { Choice, Given, Question, Taken } from './question.ts';

const MOST_SERVERS = 500;
const NAME = /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

export function countOf(given: Given): number {
  return Number(given.servers);
}

export function layoutOf(given: Given): Layout {
  return LAYOUTS.find((layout) => layout === given.layout) ?? 'together';
}

export function isPair(given: Given): boolean {
  return layoutOf(given) === 'drbd-pair';
}

export function namesIn(text: string): readonly string[] {
  return text.split(/[\s,]+/).filter((name) => name !== '');
}

/** `srv1, srv2 and srv3`: the servers that have this role. */
export function namesWith(role: Role, given: Given): string {
  const all = namesIn(given.names);
  return listed(
    serversOf(countOf(given), layoutOf(given)).flatMap(({ name, roles }, index) =>
      roles.includes(role) ? [all[index] ?? name] : [],
    ),
  );
}

export const servers: Question = {
  asks: 'How many servers do you have for it?',
  usual: () => '3',
  take: (answer) => {
    const count = /^\d{1,6}$/.test(answer) ? Number(answer) : 0;
    if (count > MOST_SERVERS)
      return { wrong: `${count} are more than this asks for`, write: 'begin with some of them' };
    return count > 0
      ? { value: String(count) }
      : { wrong: `${quoted(answer)} is not a number of servers`, write: 'write 3' };
  },
  // What two servers survive depends on the next answer.
  tells: (given) => (countOf(given) === 2 ? [] : survivalText(countOf(given), layoutOf(given))),
};

export const layout: Question = {
  asks: 'Which roles should they have?',
  help: 'An instance is a virtual machine of your users.',
  applies: (given) => layoutsFor(countOf(given)).length > 1,
  needs: '--servers 2, or 5 or more',
  usual: (given) => layoutsFor(countOf(given))[0] ?? 'together',
  choices: (given) =>
    layoutsFor(countOf(given)).map((value) => ({
      value,
      label: layoutText(countOf(given), value),
      hint: countOf(given) === 2 && value === 'together' ? 'no failover' : LAYOUT_HINTS[value],
    })),
  take: (answer, given) => chosen(answer, layout.choices?.(given) ?? []),
  tells: (given) => (countOf(given) === 2 ? survivalText(2, layoutOf(given)) : []),
};

const LAYOUT_HINTS: Readonly<Record<Layout, string>> = {
  'instances-apart': 'busy instances do not slow the control plane',
  together: 'more capacity for instances, which share memory and CPUs with the control plane',
  'storage-apart': 'dedicated storage hosts, for large amounts of data',
  'drbd-pair': 'each needs a BMC and an empty disk',
};

export const names: Question = {
  asks: (given) => (countOf(given) === 1 ? 'Its name?' : 'Their names?'),
  help: (given) => {
    if (countOf(given) === 1) return 'It becomes its hostname.';
    const next = layoutOf(given) === 'storage-apart' ? `, the next ${ENOUGH} are storage hosts` : '';
    return `${countOf(given) > ENOUGH ? `The first ${ENOUGH} are controllers${next}. ` : ''}They become their hostnames.`;
  },
  usual: (given) =>
    serversOf(countOf(given), layoutOf(given))
      .map(({ name }) => name)
      .join(', '),
  take: (answer, given) => {
    const list = namesIn(answer.toLowerCase());
    const odd = list.find((name) => !NAME.test(name));
    if (odd !== undefined) {
      return {
        wrong: `${quoted(odd)} is not a name for a server`,
        write: 'use letters, digits and hyphens, without the domain',
      };
    }
    const twice = list.find((name, index) => list.indexOf(name) !== index);
    if (twice !== undefined) return { wrong: `${twice} is there twice`, write: 'every server has its own name' };
    if (list.length === countOf(given)) return { value: list.join(', ') };
    return {
      wrong: `these are ${plural(list.length, 'name')} for ${plural(countOf(given), 'server')}`,
      write: `write them like ${names.usual?.(given) ?? ''}`,
    };
  },
};

export const project: Question = {
  asks: 'A name for the first project?',
  help: 'It gets a network and a user of the same name. Or none.',
  usual: () => 'demo',
  take: (answer) => {
    if (isNone(answer)) return { value: NONE };
    if (SYSTEM_USERS.has(answer) || OWN_PROJECTS.includes(answer))
      return { wrong: `${answer} is reserved for the cloud's own accounts`, write: 'write another name' };
    return NAME.test(answer)
      ? { value: answer }
      : { wrong: `${quoted(answer)} is not a name for a project`, write: 'use lower-case letters, digits and hyphens' };
  },
};

export const cluster: Question = {
  asks: 'A short name for the cloud?',
  usual: () => 'cloud',
  take: (answer) =>
    NAME.test(answer)
      ? { value: answer }
      : { wrong: `${quoted(answer)} is not a name for a cluster`, write: 'use lower-case letters, digits and hyphens' },
};

export function chosen(answer: string, choices: readonly Choice[]): Taken {
  const values = choices.map(({ value }) => value);
  if (values.includes(answer)) return { value: answer };
  const meant = nearest(answer, values);
  return { wrong: `${quoted(answer)} is not one of ${values.join(', ')}`, write: `write ${meant ?? values[0] ?? ''}` };
}
