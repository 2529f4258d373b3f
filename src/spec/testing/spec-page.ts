// docs/reference/spec.md: every key that a spec may have, from the schema that `check` reads with. Pure.
import { specJsonSchema } from '../json-schema.ts';

type Node = Readonly<Record<string, unknown>>;

export function specPage(): string {
  const sections = Object.entries(childrenOf(specJsonSchema()));
  const plain = sections.filter(([, node]) => Object.keys(childrenOf(node)).length === 0);
  const others = sections.filter(([name]) => !plain.some(([each]) => each === name));
  return [
    '# Keys of the spec',
    '',
    '<!-- Written by `node scripts/spec-page.mjs` from the schema; do not edit. -->',
    '',
    'Only `cluster`, `networks`, `vips` and `hosts` have to be there. `hastack check --explain` shows what counts where a key is left out,',
    'and `hastack init` writes a spec to begin with. NAME stands for a name of your choice.',
    '',
    ...tableOf(plain.map(([name, node]) => rowOf(name, node))),
    ...others.flatMap(([name, node]) => (name === 'services' ? servicesLines(node) : sectionLines(name, node))),
  ].join('\n');
}

function sectionLines(name: string, node: Node): readonly string[] {
  const rows = rowsBelow(node, '');
  if (rows.some(({ says }) => says !== '')) return [`## ${name}`, '', ...introOf(node), ...tableOf(rows)];
  return [`## ${name}`, '', ...introOf(node), `Its keys: ${rows.map(({ key }) => `\`${key}\``).join(', ')}.`, ''];
}

/** What all services have is said once. */
function servicesLines(node: Node): readonly string[] {
  const services = Object.entries(childrenOf(node)).map(([name, each]) => [name, rowsBelow(each, '')] as const);
  const [first] = services;
  const common = (first?.[1] ?? []).filter(({ key }) => COMMON.includes(key));
  return [
    '## services',
    '',
    ...introOf(node),
    '`true` asks for a service as it is, `false` leaves it out. Every service takes these:',
    '',
    ...tableOf(common),
    ...services.flatMap(([name, rows]) => {
      const own = rows.filter(({ key }) => !COMMON.includes(key));
      return own.length === 0 ? [] : [`### ${name}`, '', ...tableOf(own)];
    }),
  ];
}

const COMMON: readonly string[] = ['hosts', 'vip'];

interface Row {
  readonly key: string;
  readonly says: string;
  readonly example: string;
}

function rowsBelow(node: Node, above: string, seen = new Map<string, string>()): readonly Row[] {
  return Object.entries(childrenOf(node)).flatMap(([name, child]) => {
    const key = above === '' ? name : `${above}.${name}`;
    const row = rowOf(key, child);
    // A project has the same keys as a course.
    const shape = JSON.stringify(childrenOf(child));
    const same = shape.length > LONG ? seen.get(shape) : undefined;
    if (same !== undefined) return [{ ...row, says: `${row.says} Keys as below \`${same}\`.`.trim() }];
    seen.set(shape, key);
    const inner = rowsBelow(child, key, seen);
    if (inner.length === 0) return [row];
    if (inner.some(({ says }) => says !== '')) return row.says === '' ? inner : [row, ...inner];
    const names = inner.map((each) => `\`${each.key.slice(key.length + 1)}\``);
    return [{ ...row, says: `${row.says} Its keys: ${names.join(', ')}.` }];
  });
}

const LONG = 300;

/** Keys below; those of a mapping with free names below NAME. Of alternatives the one with keys counts. */
function childrenOf(node: Node): Readonly<Record<string, Node>> {
  const { properties, additionalProperties: any, anyOf, items } = node;
  if (isNode(properties)) return properties as Readonly<Record<string, Node>>;
  if (isNode(any) && Object.keys(childrenOf(any)).length > 0) return { NAME: any };
  const inner = [...(Array.isArray(anyOf) ? (anyOf as readonly Node[]) : []), ...(isNode(items) ? [items] : [])];
  return inner.map(childrenOf).find((children) => Object.keys(children).length > 0) ?? {};
}

function rowOf(key: string, node: Node): Row {
  const { says, expects, example } = wordsOf(node);
  const named = expects === 'a name';
  const values = Array.isArray(node['enum']) ? node['enum'].map((value) => `\`${String(value)}\``).join(', ') : '';
  const text = [
    says === '' && values === '' && !named ? sentence(expects) : says,
    values === '' ? '' : `One of ${values}.`,
  ];
  return {
    key,
    says: text.filter((part) => part !== '').join(' '),
    example: named && example === 'management' ? '' : example,
  };
}

function introOf(node: Node): readonly string[] {
  const { says, example } = wordsOf(node);
  return says === '' ? [] : [`${says}${example === '' ? '' : ` For example \`${example}\``}`, ''];
}

/** As json-schema.ts puts them together for editors. */
function wordsOf({ description = '' }: Node): {
  readonly says: string;
  readonly expects: string;
  readonly example: string;
} {
  const [before = '', example = ''] = String(description).split(/ ?Example: /, 2);
  const [says = '', expects = ''] = before.split(/ ?Expects /, 2);
  return { says, expects: expects.replace(/\.$/, ''), example };
}

function sentence(text: string): string {
  return text === '' ? '' : `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

function tableOf(rows: readonly Row[]): readonly string[] {
  const cell = (text: string): string => text.replaceAll('|', '\\|');
  return [
    '| key | | example |',
    '| --- | --- | --- |',
    ...rows.map(
      ({ key, says, example }) => `| \`${key}\` | ${cell(says)} | ${example === '' ? '' : `\`${cell(example)}\``} |`,
    ),
    '',
  ];
}

function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
