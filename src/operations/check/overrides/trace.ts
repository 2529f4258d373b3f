// Follows each override into the rendered files. A step is rendered with the override and again with another value:
// if no file differs, the renderer dropped it. So no list of what each renderer supports has to be maintained.
// Pure. Hosts that are configured alike are rendered once.
import { COMPONENTS } from '../../../components/registry.gen.ts';
import type { Scalar } from '../../../formats/config-tree.ts';
import type { ConfigOverrides } from '../../../formats/overrides.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { Cluster, Host } from '../../../model/cluster.ts';
import type { HostContext } from '../../../model/component.ts';
import type { SourceFile } from '../../../sources/source-file.ts';
import type { ConfigEntry } from '../../../spec/config-entries.ts';
import { hostContext } from '../../../run/context.ts';
import type { ContextInput, Deployed } from '../../../run/context.ts';
import { clusterComponents } from '../../../run/desired.ts';
import { placeholderIdentity } from '../../../run/identity/placeholder-identity.ts';
import { fileOf, hostKinds } from '../rendered-files.ts';

export interface RenderedLine {
  readonly file: SourceFile;
  /** From 1. */
  readonly line: number;
  /** The text of the file without overrides. */
  readonly original: string;
}

/** What one step on one host does with an override. */
export type Outcome =
  | { readonly kind: 'written'; readonly lines: readonly RenderedLine[] }
  | { readonly kind: 'unwritable'; readonly error: Error }
  /** Another override sets the same option. */
  | { readonly kind: 'superseded' }
  /** An override under another name of the file replaces the whole section. */
  | { readonly kind: 'section-replaced'; readonly by: string }
  | { readonly kind: 'dropped' };

export interface Trace {
  readonly entry: ConfigEntry;
  /** Empty: none of its hosts gets the file. */
  readonly outcomes: readonly Outcome[];
  /** The file names and paths that can be overridden on its hosts. */
  readonly names: ReadonlySet<string>;
}

type Place = Pick<RenderedLine, 'file' | 'line'>;

interface Step {
  readonly names: ReadonlySet<string>;
  /** Texts without overrides, by path. */
  readonly originals: ReadonlyMap<string, string>;
  readonly render: (entries: readonly ConfigEntry[]) => readonly SourceFile[];
}

export function traceOverrides(given: Cluster, entries: readonly ConfigEntry[]): readonly Trace[] {
  const cluster = { ...given, overrides: { all: {}, hosts: {} } };
  const deployed = clusterComponents(cluster, COMPONENTS);
  const input: ContextInput = { cluster, deployed, identity: placeholderIdentity(cluster, deployed) };
  const traces = entries.map((entry) => ({ entry, outcomes: [] as Outcome[], names: new Set<string>() }));
  const on = (host: Host): typeof traces => traces.filter(({ entry }) => (entry.host ?? host.name) === host.name);
  for (const [first, ...alike] of hostGroups(cluster, deployed, entries)) {
    if (first === undefined || on(first).length === 0) continue;
    const steps = stepsOf(input, first);
    const own = on(first).map(({ entry }) => entry);
    const results = steps.map((step) => outcomesOf(step, own));
    const outcomes = own.map((entry) => results.flatMap((result) => result.get(entry) ?? []));
    const indexes = new Map([first, ...alike].flatMap((host) => on(host).map((trace, index) => [trace, index])));
    for (const [trace, index] of indexes) {
      trace.outcomes.push(...(outcomes[index] ?? []));
      for (const step of steps) for (const name of step.names) trace.names.add(name);
    }
  }
  return traces;
}

/** Hosts of one group override the same options in the same order, and differ in plain values at most. */
function hostGroups(
  cluster: Cluster,
  deployed: readonly Deployed[],
  entries: readonly ConfigEntry[],
): Iterable<readonly Host[]> {
  const kindOf = hostKinds(cluster, deployed);
  const byHost = grouped(entries, ({ host }) => host);
  const shapeOf = ({ file, section, option, value }: ConfigEntry): unknown => {
    const isPlain = typeof value === 'number' || (typeof value === 'string' && /^[\w.,:/-]+$/.test(value));
    return [file, section, option, isPlain ? typeof value : value];
  };
  // Disk ids would make each storage host a group of its own.
  return grouped(cluster.hosts, ({ devices: _devices, ...host }) =>
    JSON.stringify([kindOf(host), byHost.get(host.name)?.map(shapeOf)]),
  ).values();
}

function stepsOf(input: ContextInput, host: Host): readonly Step[] {
  const ctx = hostContext(input, host);
  return input.deployed
    .filter(({ hosts }) => hosts.includes(host))
    .flatMap(({ component }) => component.steps)
    .flatMap((step): readonly Step[] => {
      if (step.on !== 'each') return [];
      const filesWith = (overrides: HostContext['overrides']): readonly SourceFile[] =>
        step.resources({ ...ctx, overrides }).flatMap((resource) => fileOf(host.name, resource));
      const names = new Set<string>();
      const plain = filesWith((name) => {
        names.add(name);
        return {};
      });
      const originals = new Map(plain.map(({ path, text }) => [path, text]));
      return [
        {
          names,
          originals,
          render: (entries) => filesWith((name) => treeOf(entries.filter(({ file }) => file === name))),
        },
      ];
    });
}

function treeOf(entries: readonly ConfigEntry[]): ConfigOverrides {
  return Object.fromEntries(
    Array.from(
      grouped(entries, ({ section }) => section),
      ([section, own]) => [section, Object.fromEntries(own.map(({ option, value }) => [option, value]))],
    ),
  );
}

function outcomesOf(step: Step, entries: readonly ConfigEntry[]): ReadonlyMap<ConfigEntry, Outcome> {
  const outcomes = new Map<ConfigEntry, Outcome>();
  const own = entries.filter(({ file }) => step.names.has(file));
  if (own.length === 0) return outcomes;
  for (const entry of attempt(step, own) instanceof Error ? own : []) {
    const error = attempt(step, [entry]);
    if (error instanceof Error) outcomes.set(entry, { kind: 'unwritable', error });
  }
  const writable = own.filter((entry) => !outcomes.has(entry));
  const files = step.render(writable);
  const marked = markedLines(step, writable, files);
  const probe = (entry: ConfigEntry, index: number): readonly Place[] | undefined => {
    const other = attempt(step, writable.toSpliced(index, 1, ...varied(entry)));
    // A renderer that refuses the other value has looked at it.
    return other instanceof Error ? [] : changedLines(files, other, entry.option);
  };
  for (const [index, entry] of writable.entries()) {
    const places = marked.get(index) ?? probe(entry, index);
    const lines = places?.map(({ file, line }) => ({ file, line, original: step.originals.get(file.path) ?? '' }));
    outcomes.set(entry, lines === undefined ? lossOf(step, entry, writable) : { kind: 'written', lines });
  }
  return outcomes;
}

const FIRST_MARK = 731_946_000_000;
const MARK = /731946(\d{6})/;

/** Finds all texts and numbers in one rendering, by putting the index of each override into its value. */
function markedLines(
  step: Step,
  entries: readonly ConfigEntry[],
  files: readonly SourceFile[],
): ReadonlyMap<number, readonly Place[]> {
  const withMarks = entries.map((entry, index) => {
    if (typeof entry.value === 'string') return { ...entry, value: `${FIRST_MARK + index}${entry.value}` };
    return typeof entry.value === 'number' ? { ...entry, value: FIRST_MARK + index } : entry;
  });
  const marked = attempt(step, withMarks);
  if (marked instanceof Error) return new Map();
  const places = files.flatMap((file) => {
    const lines = marked.find(({ path }) => path === file.path)?.text.split('\n') ?? [];
    return lines.flatMap((text, at) => {
      const index = Number(MARK.exec(text)?.[1]);
      const entry = entries[index];
      return entry !== undefined && text.includes(entry.option) ? [{ index, file, line: at + 1 }] : [];
    });
  });
  return grouped(places, ({ index }) => index);
}

/** The step renders without overrides, so an error is theirs. */
function attempt(step: Step, entries: readonly ConfigEntry[]): readonly SourceFile[] | Error {
  try {
    return step.render(entries);
  } catch (error) {
    if (error instanceof Error) return error;
    throw error;
  }
}

/** Another value of the same type, as renderers drop values by type. The opposite of a removal is no override. */
function varied(entry: ConfigEntry): readonly ConfigEntry[] {
  const { value } = entry;
  if (value === null) return [];
  return [{ ...entry, value: typeof value === 'object' ? [otherThan(value[0] ?? '')] : otherThan(value) }];
}

function otherThan(value: Scalar): Scalar {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'string') return `x${value}`;
  return value === 1 ? 2 : 1;
}

/** undefined: no file differs. A removed option has no line. */
function changedLines(
  files: readonly SourceFile[],
  others: readonly SourceFile[],
  option: string,
): readonly Place[] | undefined {
  const texts = new Map(others.map(({ path, text }) => [path, text]));
  const changed = files.filter(({ path, text }) => texts.get(path) !== text);
  if (changed.length === 0) return undefined;
  return changed.flatMap((file) => {
    const [lines, otherLines] = [file.text.split('\n'), texts.get(file.path)?.split('\n') ?? []];
    const index = lines.findIndex((line, at) => line !== otherLines[at]);
    return (lines[index] ?? '').includes(option) ? [{ file, line: index + 1 }] : [];
  });
}

function lossOf(step: Step, entry: ConfigEntry, all: readonly ConfigEntry[]): Outcome {
  const alone = changedLines(step.render([entry]), step.render(varied(entry)), entry.option);
  if (alone === undefined) return { kind: 'dropped' };
  const rivals = all.filter((other) => other !== entry && other.section === entry.section);
  const by = rivals.find(
    (rival) =>
      rival.file !== entry.file &&
      changedLines(step.render([entry, rival]), step.render([...varied(entry), rival]), entry.option) === undefined,
  );
  const isRepeated = rivals.some(({ file, option }) => file === by?.file && option === entry.option);
  return by === undefined || isRepeated ? { kind: 'superseded' } : { kind: 'section-replaced', by: by.file };
}
