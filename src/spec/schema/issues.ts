// Turns what the schema has against a value into findings: where, what is wrong, what to write instead.
// One finding per problem; the wording comes from the titles and examples in the schema.
import type { z } from 'zod';
import type { Finding } from '../../model/finding.ts';
import { nearest } from '../../lib/nearest.ts';
import { pathText } from '../positions.ts';
import type { Locator, SpecPath } from '../positions.ts';
import { describePath } from './walk.ts';
import type { SchemaNote } from './walk.ts';
import { missingColon, missingSpace, withoutLogin } from '../yaml-mistakes.ts';
import { insteadOf, sectionsBelow, wronglyIndented } from './misplaced.ts';
import type { Misplaced } from './misplaced.ts';

type Issue = z.core.$ZodIssue;

export interface IssueContext {
  readonly schema: z.core.$ZodType;
  readonly locate: Locator;
  /** As it was read: sections with nothing below them are null. */
  readonly tree: unknown;
}

interface Problem {
  readonly rule: string;
  readonly message: string;
  readonly remediation: string;
  readonly path: SpecPath;
  readonly on: 'key' | 'value';
}

export function findingsOf(issues: readonly Issue[], context: IssueContext): readonly Finding[] {
  const sections = sectionsBelow(issues.map(pathOf), context);
  const within = ({ path: [section, name] }: Issue): boolean =>
    sections.some(({ path, keys }) => path[0] === section && keys[0] === name);
  return [...sections.map((each) => findingOf(misplaced(each), context)), ...told(issues.filter((issue) => !within(issue)), context)]; // prettier-ignore
}

function told(issues: readonly Issue[], context: IssueContext): readonly Finding[] {
  const moved = issues.flatMap((issue) => {
    const { schema, tree } = context;
    if (issue.code !== 'unrecognized_keys') return [];
    return wronglyIndented({ schema, tree, path: pathOf(issue), keys: issue.keys }) ?? [];
  });
  const blameless = new Set([
    ...issues.flatMap((issue) => meantKeys(issue, context)),
    ...moved.flatMap(({ empty }) => (empty === undefined ? [] : pathText(empty))),
  ]);
  return [
    ...moved.map((each) => findingOf(misplaced(each), context)),
    ...issues
      .filter(
        ({ input, path }) => (input !== undefined && input !== null) || !blameless.has(pathText(path as SpecPath)),
      )
      .flatMap((issue) => problemsOf(without(issue, moved), pathOf(issue), context))
      .map((problem) => findingOf(problem, context)),
  ];
}

function misplaced({ path, keys: [first = ''], message, remediation }: Misplaced): Problem {
  return { rule: 'spec.yaml', message, remediation, path: [...path, first], on: 'key' };
}

/** Keys that are only in the wrong column are told once. */
function without(issue: Issue, moved: readonly Misplaced[]): Issue {
  if (issue.code !== 'unrecognized_keys') return issue;
  const known = moved.find(({ path }) => pathText(path) === pathText(pathOf(issue)))?.keys ?? [];
  return { ...issue, keys: issue.keys.filter((key) => !known.includes(key)) };
}

/** Paths of the keys that misspelt ones stand for: they are not missing as well. */
function meantKeys(issue: Issue, { schema }: IssueContext): readonly string[] {
  if (issue.code !== 'unrecognized_keys') return [];
  const path = pathOf(issue);
  const { keys } = describePath(schema, path);
  return issue.keys
    .flatMap((key) => joinedKey(key, keys) ?? nearest(key, keys) ?? [])
    .map((key) => pathText([...path, key]));
}

function findingOf({ on, path, ...problem }: Problem, { locate }: IssueContext): Finding {
  return {
    ...problem,
    severity: 'critical',
    impact: 'Nothing is planned or changed until the spec is valid.',
    at: on === 'key' ? locate.key(path) : locate.value(path),
    ...(path[0] === 'hosts' && path[1] !== undefined ? { host: String(path[1]) } : {}),
    source: 'the schema of the spec: hastack schema',
  };
}

function problemsOf(issue: Issue, path: SpecPath, context: IssueContext): readonly Problem[] {
  const slip = slipIn(issue, path);
  if (slip !== undefined) return [{ rule: 'spec.yaml', path, ...slip }];
  const note = describePath(context.schema, path);
  switch (issue.code) {
    case 'unrecognized_keys':
      return issue.keys.map((key) => unknownKey(key, path, context));
    case 'invalid_union':
      return unionProblems(issue, path, context);
    case 'invalid_value':
      return [notOneOf(issue, path)];
    case 'invalid_type':
      return [issue.input === undefined ? missingOrEmpty(path, note, context) : wrongType(issue, path, note)];
    default:
      return [wrongValue(issue, path, note)];
  }
}

/** Valid YAML of another sense: `{ rack:r1 }` is a key without a value, `-a` and `key:value` below a key are texts. */
function slipIn(issue: Issue, path: SpecPath): Omit<Problem, 'rule' | 'path'> | undefined {
  const { input } = issue;
  const wanted = wantedTypes(issue);
  const text = typeof input === 'string' ? input : '';
  if (wanted.includes('array') && /^-\w/.test(text))
    return {
      message: 'There is no space after the dash.',
      remediation: 'Write a space after each: "- ".',
      on: 'value',
    };
  const below =
    wanted.includes('object') || wanted.includes('record') ? /^([a-z][\w.-]*):[^\s/:]+(?:\s|$)/i.exec(text) : null;
  if (below !== null) return { ...missingSpace(below[1] ?? ''), on: 'value' };
  const [, key, mark] = (input === null ? /^([\w.-]+)([: ])\S/.exec(String(path.at(-1))) : null) ?? [];
  return key === undefined ? undefined : { ...(mark === ':' ? missingSpace(key) : missingColon(key, '')), on: 'key' };
}

function unknownKey(key: string, path: SpecPath, { schema }: IssueContext): Problem {
  const place = { path: [...path, key], on: 'key' } as const;
  const { keys } = describePath(schema, path);
  const joined = joinedKey(key, keys);
  if (joined !== undefined) {
    const slip = key.includes(':') ? missingSpace(joined) : missingColon(joined, key.slice(joined.length));
    return { rule: 'spec.yaml', ...slip, ...place };
  }
  return {
    rule: 'spec.unknown-key',
    message: `There is no key ${show(key)} ${path.length === 0 ? 'at the top' : `in ${pathText(path)}`}.`,
    remediation: insteadOf(key, path, schema),
    ...place,
  };
}

/** `cidr:10.10.1.0/24` and `cidr 10.10.1.0/24` are one text for YAML. */
function joinedKey(key: string, keys: readonly string[]): string | undefined {
  const [before = '', after] = key.split(/[:\s]/, 2);
  return after !== undefined && keys.includes(before) ? before : undefined;
}

/** The branch that got furthest is the one the user meant. */
function unionProblems(
  issue: Issue & { readonly code: 'invalid_union' },
  path: SpecPath,
  context: IssueContext,
): readonly Problem[] {
  const meant = issue.errors.find((branch) =>
    branch.some((inner) => inner.path.length > 0 || inner.code === 'unrecognized_keys'),
  );
  if (meant !== undefined) return meant.flatMap((inner) => problemsOf(inner, [...path, ...pathOf(inner)], context));
  const note = describePath(context.schema, path);
  return [issue.input === undefined ? missing(path, note) : wrongType(issue, path, note)];
}

function notOneOf(issue: Issue & { readonly code: 'invalid_value' }, path: SpecPath): Problem {
  const allowed = issue.values.map(String);
  const several = typeof issue.input === 'string' ? issue.input.split(/[\s;,\uFF0C]+/) : [];
  if (issue.input === undefined) return missing(path, { title: undefined, example: allowed[0], keys: [] });
  const all = several.length > 1 && several.every((each) => allowed.includes(each)) ? several.join(', ') : undefined;
  const meant = typeof issue.input === 'string' ? (all ?? nearest(issue.input, allowed)) : undefined;
  return {
    rule: 'spec.value',
    message: `${pathText(path)}: ${describe(issue.input)} is not one of ${allowed.join(', ')}.`,
    remediation: meant === undefined ? `Write one of ${allowed.join(', ')}.` : `Write ${meant}.`,
    path,
    on: 'value',
  };
}

function missingOrEmpty(path: SpecPath, note: SchemaNote, { tree }: IssueContext): Problem {
  const problem = missing(path, note);
  const [section] = path;
  const written = (tree ?? {}) as Readonly<Record<string, unknown>>;
  if (path.length !== 1 || written[String(section)] !== null) return problem;
  return { ...problem, message: `There is nothing below ${String(section)}.`, path };
}

function missing(path: SpecPath, note: SchemaNote): Problem {
  const key = String(path.at(-1) ?? '');
  const parent = path.slice(0, -1);
  return {
    rule: 'spec.missing-key',
    message: `${parent.length === 0 ? 'The spec' : pathText(parent)} has no ${show(key)}.`,
    remediation: note.example === undefined ? `Add ${key}.` : `Add it, for example ${key}: ${note.example}`,
    path: parent,
    on: 'key',
  };
}

function wrongType(issue: Issue, path: SpecPath, note: SchemaNote): Problem {
  const expected = note.title ?? (issue.code === 'invalid_type' ? plainType(issue.expected) : 'something else');
  const where = path.length === 0 ? 'The spec' : pathText(path);
  return {
    rule: 'spec.type',
    message: `${where}: expected ${expected}, found ${describe(issue.input)}.`,
    remediation: writeInstead(issue, note, expected),
    path,
    on: 'value',
  };
}

function writeInstead(issue: Issue, note: SchemaNote, expected: string): string {
  const { input } = issue;
  const wanted = wantedTypes(issue);
  const text = typeof input === 'string' || typeof input === 'number' ? String(input) : '';
  if (wanted.includes('boolean')) {
    if (/^(y|yes|on|enabled?)$/i.test(text)) return 'Write true.';
    if (/^(n|no|off|disabled?)$/i.test(text)) return 'Write false.';
  }
  if ((wanted.includes('number') || wanted.includes('int')) && /^\d+$/.test(text))
    return `Write ${text} without quotes.`;
  const meant = note.meant?.(text);
  if (meant !== undefined) return meant;
  const items = text.split(/[\s,;]+/).filter((item) => item !== '');
  if (wanted.includes('array') && items.length > 0 && items.every((item) => /^[\w./:-]{1,60}$/.test(item)))
    return `Write [${items.join(', ')}].`;
  return example(note, expected);
}

/** Of the value itself, not of what is in it. */
function wantedTypes(issue: Issue): readonly string[] {
  if (issue.code === 'invalid_type') return [issue.expected];
  return issue.code === 'invalid_union'
    ? issue.errors.flatMap((branch) => branch.filter(({ path }) => path.length === 0).flatMap(wantedTypes))
    : [];
}

function wrongValue(issue: Issue, path: SpecPath, note: SchemaNote): Problem {
  const expected = note.title ?? 'something else';
  const says = issue.code === 'custom' && issue.message !== 'Invalid input' ? issue.message : `is not ${expected}`;
  const hint: unknown = issue.code === 'custom' ? issue.params?.['write'] : undefined;
  const meant = typeof issue.input === 'string' ? note.meant?.(issue.input) : undefined;
  return {
    rule: 'spec.value',
    message: `${pathText(path)}: ${describe(issue.input)} ${says}.`,
    remediation: typeof hint === 'string' ? hint : (meant ?? example(note, expected)),
    path,
    on: 'value',
  };
}

function example(note: SchemaNote, expected: string): string {
  return note.example === undefined ? `Write ${expected}.` : `Write ${expected}, for example ${note.example}`;
}

function plainType(expected: string): string {
  const names: Readonly<Record<string, string>> = {
    object: 'a mapping',
    record: 'a mapping',
    array: 'a list',
    string: 'a text',
    boolean: 'true or false',
  };
  return names[expected] ?? 'a number';
}

function describe(input: unknown): string {
  if (input === null || input === undefined) return 'nothing';
  if (typeof input === 'string') return show(input);
  if (typeof input === 'number' || typeof input === 'boolean') return String(input);
  if (!Array.isArray(input)) return 'a mapping';
  return input.length === 0 ? 'an empty list' : 'a list';
}

const SHOWN = 60;

function show(written: string): string {
  const text = withoutLogin(written);
  return JSON.stringify(text.length > SHOWN ? `${text.slice(0, SHOWN)}...` : text);
}

function pathOf(issue: Issue): SpecPath {
  return issue.path.map((key) => (typeof key === 'number' ? key : String(key)));
}
