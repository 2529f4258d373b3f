// Text → YAML tree, with what is wrong in it as findings: for the spec and the files that it names. Pure; never throws.
// YAML 1.2: https://yaml.org/spec/1.2.2/
import { LineCounter, isMap, isNode, isPair, isScalar, parseDocument, visit } from 'yaml';
import type { Document, YAMLError } from 'yaml';
import type { Finding } from '../model/finding.ts';
import { createLocator } from './positions.ts';
import type { Locator } from './positions.ts';
import { keepWrittenForm } from './written-form.ts';
import { strayCharacters, strayMistake } from './yaml-characters.ts';
import type { Stray } from './yaml-characters.ts';
import { missingColon, missingSpace, mistakeBehind } from './yaml-mistakes.ts';
import type { Mistake } from './yaml-mistakes.ts';
import { missingMark } from './yaml-repair.ts';
import { lineEnd } from './yaml-tokens.ts';

export interface YamlText {
  readonly locate: Locator;
  readonly findings: readonly Finding[];
  /** Characters that nobody sees: what a schema says of their keys and values would only hide the cause. */
  readonly unseen: readonly Finding[];
  /** Absent: nothing can be said but the findings. */
  readonly read?: { readonly document: Document; readonly tree: unknown };
}

/** Whether a tree is what the file has to hold. */
type Fits = (tree: unknown) => boolean;

const LARGEST = 4 * 1024 * 1024;

interface Unreadable {
  readonly problem: string;
  readonly hint?: string;
}

const TOO_LARGE: Unreadable = {
  problem: 'The file is larger than 4 MiB.',
  hint: 'Split users and projects into several files, and list them under cloud.files.',
};
const TOO_DEEP: Unreadable = {
  problem: 'The file is nested too deeply.',
  hint: 'Look for repeated [, { or - characters: a spec has about ten levels at most.',
};

export function readYamlText(written: string, file: string, fits: Fits): YamlText {
  // A carriage return alone ends a line too (YAML 5.4), which the parser does not know.
  const text = written.replaceAll(/\r(?!\r*\n)/g, '\n');
  const lines = new LineCounter();
  const parsed = readYaml(text, lines);
  if ('problem' in parsed) {
    const start = { file, line: 1, column: 1 };
    const locate: Locator = { value: () => start, key: () => start, offset: () => start };
    return { locate, findings: [yamlFinding(parsed.problem, parsed.hint ?? '', start)], unseen: [] };
  }
  const { document } = parsed;
  const locate = createLocator(document, lines, file);
  const { errors, warnings } = document;
  const { unseen, doubted } = unseenFindings(text, document, locate);
  const stopped = (findings: readonly Finding[]): YamlText => ({ locate, findings, unseen: [] });
  // After a syntax error the rest of the tree is guesswork, and what follows it are its echoes; a duplicate key leaves
  // the tree intact.
  const syntax = errors.find((error) => error.code !== 'DUPLICATE_KEY');
  if (syntax !== undefined)
    return stopped(unseen.length > 0 ? unseen : [syntaxFinding(text, syntax, { locate, fits }), ...doubted]);
  const dangling = danglingAliases(document, locate);
  const findings = [
    ...errors.map((error) => twiceFinding(document, error, locate)),
    ...warnings.map((error) => warningFinding(text, error, locate)),
    ...doubted,
    ...joinedOptions(document, locate),
    ...dangling,
  ];
  if (dangling.length > 0) return stopped(findings);
  keepWrittenForm(document);
  const tree = toTree(document);
  if ('problem' in tree)
    return stopped(unseen.length > 0 ? unseen : [...findings, yamlFinding(tree.problem, '', locate.value([]))]);
  return { locate, findings, unseen, read: { document, tree: tree.value } };
}

function readYaml(text: string, lines: LineCounter): { readonly document: Document } | Unreadable {
  if (text.length > LARGEST) return TOO_LARGE;
  try {
    // Not logged: warnings become findings.
    const document = parseDocument(text, { lineCounter: lines, merge: true, prettyErrors: false, logLevel: 'error' });
    // The parser catches most of its own stack overflows.
    return document.errors.some(({ code }) => code === 'RESOURCE_EXHAUSTION') ? TOO_DEEP : { document };
  } catch (error) {
    if (error instanceof RangeError) return TOO_DEEP;
    return { problem: `The file cannot be read as YAML: ${messageOf(error)}.` };
  }
}

/** Texts of configuration files are the user's own: what is odd in them is only doubted. */
function unseenFindings(text: string, document: Document, locate: Locator) {
  const free = ['config', 'lab'].flatMap((section) => {
    const node = isMap(document.contents) ? document.get(section, true) : undefined;
    return isNode(node) && node.range ? [node.range] : [];
  });
  const isFree = ({ offset }: Stray): boolean => free.some(([from, to]) => from <= offset && offset < to);
  const told = (some: readonly Stray[]): readonly Finding[] => {
    const mistake = strayMistake(some, (offset) => locate.offset(offset).line ?? 1);
    return mistake === undefined ? [] : [{ ...findingOf(mistake, locate), rule: 'spec.character' }];
  };
  const strays = strayCharacters(text);
  const doubt = { severity: 'warning', impact: 'It is written into the file of the service as it is.' } as const;
  return {
    unseen: told(strays.filter((each) => !isFree(each))),
    doubted: told(strays.filter((each) => isFree(each) && !each.isBetweenWords)).map((each) => ({ ...each, ...doubt })),
  };
}

function syntaxFinding(
  text: string,
  error: YAMLError,
  { locate, fits }: { readonly locate: Locator; readonly fits: Fits },
): Finding {
  const guessed = mistakeBehind(text, error);
  const mistake = missingMark(text, guessed?.offset ?? error.pos[0], fits) ?? guessed;
  return mistake === undefined ? yamlFindingOf(error, locate) : findingOf(mistake, locate);
}

/** A password that begins with ! would be deployed as an empty one. */
function warningFinding(text: string, error: YAMLError, locate: Locator): Finding {
  const [, end] = error.pos;
  const isValue = error.code === 'TAG_RESOLVE_FAILED' && /^\s*(?:[,\]}#]|$)/.test(text.slice(end, lineEnd(text, end)));
  return { ...yamlFindingOf(error, locate), severity: isValue ? 'critical' : 'warning' };
}

function findingOf({ message, remediation, offset }: Mistake, locate: Locator): Finding {
  return yamlFinding(message, remediation, locate.offset(offset));
}

/** `{ expiration:7200 }` is a key without a value, which the schema lets pass among options. */
function joinedOptions(document: Document, locate: Locator): readonly Finding[] {
  const config = isMap(document.contents) ? document.get('config', true) : undefined;
  const found: Finding[] = [];
  visit(isNode(config) ? config : null, {
    Pair: (_key, { key, value }) => {
      if (value !== null || !isScalar(key)) return;
      const [, name, mark] = /^([\w.-]+)([: =])/.exec(String(key.value)) ?? [];
      if (name === undefined) return;
      const slip = { ...(mark === ':' ? missingSpace(name) : missingColon(name, '')), offset: key.range?.[0] ?? 0 };
      found.push({ ...findingOf(slip, locate), severity: 'warning', impact: 'The option is not set.' });
    },
  });
  return found;
}

const HOLDS_SECRETS = /^config$|pass|secret|token|key/i;

function danglingAliases(document: Document, locate: Locator): readonly Finding[] {
  const found: Finding[] = [];
  visit(document, {
    Alias: (_key, alias, path) => {
      if (alias.resolve(document) !== undefined) return;
      const mayBeSecret = path.some((above) => isPair(above) && HOLDS_SECRETS.test(String(above.key)));
      const message = mayBeSecret
        ? 'YAML takes what begins with * for an alias, and this one has no anchor before it.'
        : `The alias *${alias.source} has no anchor &${alias.source} before it.`;
      const hint = 'Define the anchor before it is used, quote the text, or write the value out.';
      found.push(yamlFinding(message, hint, locate.offset(alias.range?.[0] ?? 0)));
    },
  });
  return found;
}

function toTree(document: Document): { readonly value: unknown } | { readonly problem: string } {
  try {
    return { value: document.toJS({ maxAliasCount: 1000 }) as unknown };
  } catch (error) {
    // Alias bombs end here.
    return { problem: `The file cannot be read as YAML: ${messageOf(error)}.` };
  }
}

/** A key that stands twice in one mapping: all that is left of the errors when the tree is whole. */
function twiceFinding(document: Document, { pos: [offset] }: YAMLError, locate: Locator): Finding {
  let [name, first] = ['This key', offset];
  visit(document, {
    Map: (_key, { items }) => {
      const keys = items.flatMap(({ key }) => (isScalar(key) ? key : []));
      const again = keys.find(({ range }) => range?.[0] === offset);
      if (again === undefined) return undefined;
      name = String(again.value);
      first = keys.find(({ value }) => value === again.value)?.range?.[0] ?? offset;
      return visit.BREAK;
    },
  });
  const message = `${name} is already in line ${locate.offset(first).line ?? 1}.`;
  const hint = 'Keep one of them, or give the other another name.';
  return { ...yamlFinding(message, hint, locate.offset(offset)), rule: 'spec.duplicate-key' };
}

const YAML_HINTS: Readonly<Record<string, string>> = {
  BAD_INDENT: 'Align it with its neighbours, with spaces.',
  MISSING_CHAR: 'Close the quote, bracket or brace that was opened before.',
  TAG_RESOLVE_FAILED: 'Put the text in quotes, or remove the tag.',
  BAD_DQ_ESCAPE: 'Put the text in single quotes, or write the backslash twice.',
  UNEXPECTED_TOKEN: 'Correct the YAML at this place. A text that begins with a mark such as | or > needs quotes.',
};

/** The parser's own words quote the text, which may be a password. */
const YAML_MESSAGES: Readonly<Record<string, string>> = {
  TAG_RESOLVE_FAILED: 'YAML takes what begins with ! for a tag, and leaves it out.',
  BAD_DQ_ESCAPE: 'In double quotes a backslash begins an escape sequence, and YAML does not know this one.',
};

function yamlFindingOf(error: YAMLError, locate: Locator): Finding {
  const hint = YAML_HINTS[error.code] ?? 'Correct the YAML at this place.';
  const message = YAML_MESSAGES[error.code] ?? error.message.replace(/(?<=\w): .*/s, '');
  return {
    ...yamlFinding(sentence(message), hint, locate.offset(error.pos[0])),
    severity: error.name === 'YAMLWarning' ? 'warning' : 'critical',
  };
}

export function yamlFinding(message: string, remediation: string, at: Finding['at']): Finding {
  return {
    rule: 'spec.yaml',
    severity: 'critical',
    impact: 'Nothing is planned or changed until the spec is valid.',
    message,
    at,
    remediation: remediation === '' ? 'Write plain YAML: mappings, lists, texts and numbers.' : remediation,
    source: 'YAML 1.2',
  };
}

function sentence(text: string): string {
  return text.endsWith('.') ? text : `${text}.`;
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message.replace(/\.$/, '') : String(error);
}
