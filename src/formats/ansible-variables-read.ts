// Reads every top-level variable of an Ansible variables file (globals.yml, host_vars), whatever the type of its value.
// A file that is not valid YAML is read key by key, and each unreadable part is reported without its text.
// Manual: https://docs.ansible.com/ansible/latest/playbook_guide/playbooks_variables.html
import { LineCounter, isAlias, isCollection, isMap, isScalar, parseDocument } from 'yaml';
import type { Position } from '../model/error.ts';
import type { Parsed } from './document.ts';
import { Problems } from './text-lines.ts';

export interface Variable {
  readonly key: string;
  /** Undefined for a list, a mapping or an encrypted value. */
  readonly value: string | undefined;
  readonly at: Position;
}

export function parseVariables(text: string, file: string): Parsed<readonly Variable[]> {
  const whole = variablesIn(text, file, 1);
  if (whole !== undefined) return { document: whole, problems: [] };
  const problems = new Problems();
  let line = 1;
  const document = text.split(/^(?=[^\s#\]}-]|---)/m).flatMap((part) => {
    const found = variablesIn(part, file, line);
    if (found === undefined) problems.add({ line, column: 1 }, 'expected `key: value`; skipped up to the next key');
    line += part.split('\n').length - 1;
    return found ?? [];
  });
  return { document, problems: problems.sorted() };
}

/** Undefined unless the text is a mapping of variable names. */
function variablesIn(text: string, file: string, firstLine: number): readonly Variable[] | undefined {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { lineCounter, schema: 'failsafe', uniqueKeys: false, prettyErrors: false });
  const { contents, errors } = document;
  if (errors.length > 0) return undefined;
  if (!isMap(contents)) return textOf(contents) === '' ? [] : undefined;
  const variables = contents.items.flatMap(({ key: name, value }) => {
    const key = textOf(name) ?? '';
    if (!/^[\w.-]+$/.test(key)) return [];
    const { line, col } = lineCounter.linePos(name.range[0]);
    const at = { file, line: firstLine + line - 1, column: col };
    return [{ key, value: textOf(isAlias(value) ? value.resolve(document) : value), at }];
  });
  return variables.length === contents.items.length ? variables : undefined;
}

function textOf(node: unknown): string | undefined {
  if (node === null || (isCollection(node) && node.items.length === 0)) return '';
  if (!isScalar(node) || node.tag === '!vault') return undefined;
  const text = typeof node.value === 'string' ? node.value.trim() : '';
  return node.type === 'PLAIN' && /^(?:~|null)$/i.test(text) ? '' : text;
}
