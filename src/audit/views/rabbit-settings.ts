// The lines of rabbitmq.conf by a pattern of their keys, and the pairs in files of Erlang terms.
import type { Option } from '../../formats/document.ts';
import { erlangText } from '../../formats/erlang-terms-read.ts';
import type { ErlangTerm } from '../../formats/erlang-terms-read.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { grouped } from '../../lib/grouped.ts';
import { beginningOf } from '../../lib/patterns.ts';
import { rememberedFor } from '../../lib/remembered.ts';
import type { AuditFile, Estate, HostFacts } from '../estate.ts';
import { hit } from '../rule.ts';
import type { Hit } from '../rule.ts';

export interface Setting extends Option {
  readonly file: AuditFile<'rabbitmq'>;
}

/** The last line of each key counts. */
export function settings(host: HostFacts, keys: RegExp): readonly Setting[] {
  const beginning = beginningOf(keys).slice(0, INITIALS);
  const all = beginning.length < INITIALS ? inForce(host) : (byInitials(host).get(beginning) ?? []);
  return all.filter(({ key }) => keys.test(key));
}

/** Rules ask with a hundred patterns. */
const INITIALS = 3;
const byInitials = rememberedFor((host: HostFacts) => grouped(inForce(host), ({ key }) => key.slice(0, INITIALS)));

const inForce = rememberedFor((host: HostFacts): readonly Setting[] => {
  const files = host.of('rabbitmq');
  const all = flatMapped(files, (file) =>
    lastLines(file).map(({ key, value, valueAt, line, column }) => ({ file, key, value, valueAt, line, column })),
  );
  return files.length === 1 ? all : [...lastByKey(all).values()];
});

/** The lines whose value RabbitMQ looks at: of a key that is there twice, the last. */
export const lastLines = rememberedFor((file: AuditFile<'rabbitmq'>): readonly Option[] => [
  ...file.view(linesByKey).values(),
]);

/** The same by their keys. For `file.view`. */
export function linesByKey({ document }: AuditFile<'rabbitmq'>): ReadonlyMap<string, Option> {
  return lastByKey(document.options);
}

function lastByKey<T extends Option>(all: readonly T[]): ReadonlyMap<string, T> {
  const found = new Map<string, T>();
  for (const each of all) found.set(each.key, each);
  return found;
}

export function told(faults: readonly (readonly [Setting | undefined, string])[]): readonly Hit[] {
  return faults.flatMap(([at, message]) => (at === undefined ? [] : [hit(at.file, at, message)]));
}

/** Where brackets do not match, nobody knows what stands in what; templates have holes. */
export function sound(estate: Estate): readonly AuditFile<'erlang'>[] {
  return estate.of('erlang').filter(({ problems, text }) => problems.length === 0 && !/\{\{ |<%|\$\{/.test(text));
}

interface Pair {
  readonly name: string;
  readonly term: ErlangTerm;
  readonly value: ErlangTerm;
}

export function pairs(list: ErlangTerm | undefined): readonly Pair[] {
  return (list?.kind === 'list' ? list.items : []).flatMap((term) => {
    const [key, value] = term.kind === 'tuple' && term.items.length === 2 ? term.items : [];
    return key?.kind === 'atom' && value !== undefined ? [{ name: erlangText(key) ?? '', term, value }] : [];
  });
}
