// Extracts the command lines and spec fragments of a Markdown page and hands them to the real parsers.
// No command is executed. A YAML block for another program names its file in the first line: `# prometheus.yml`.
import { existsSync, readFileSync } from 'node:fs';
import { run } from '@stricli/core';
import { lexer, walkTokens } from 'marked';
import { parse, stringify } from 'yaml';
import { buildApp } from '../../src/cli/app.ts';
import { hoistGlobalFlags } from '../../src/cli/arguments.ts';
import type { CliContext } from '../../src/cli/command.ts';
import { chosenDrills } from '../../src/cli/drill-options.ts';
import { isSpecPath } from '../../src/cli/spec-argument.ts';
import { checkSpec } from '../../src/spec/check.ts';
import { parseCloudFile } from '../../src/spec/cloud/check.ts';
import { parseSpec } from '../../src/spec/parse.ts';
import { clusterSchema } from '../../src/spec/schema.ts';
import { SERVICE_NAMES } from '../../src/spec/services.ts';

export interface Example {
  readonly kind: 'command' | 'script' | 'spec';
  readonly text: string;
  /** Within a sentence, where a command may be named without its arguments. */
  readonly inline: boolean;
}

type Tree = Readonly<Record<string, unknown>>;

const APP = buildApp({ color: false, version: () => Promise.resolve('0') });
type Route = typeof APP.root;

const SECTIONS = Object.keys(clusterSchema.shape).join('|');
const SERVICES = SERVICE_NAMES.join('|');
const INLINE_SPEC = new RegExp(`^(?:(?:${SECTIONS}): \\{|(?:${SERVICES}): (?:\\{|true$|false$))`);
const SERVICE_KEY = new RegExp(`^(?:${SERVICES}):`);
const FOREIGN_YAML = /^#(?:cloud-config| (?:prometheus\.yml|clouds\.yaml))/;
/** Ends at a pipe, a redirection, a comment, or an explanation that two spaces set off. */
const COMMAND = /(?<=(?:^|[|&;($]|sudo|[@=]\S+ ) *|(?:\.|bin)\/)hastack ((?:(?! {2}| #)[^|&;<>)\n])+)/gm;
const SCRIPT = /\b(?:npm run [\w:-]+|node (?:scripts|bench)\/\S+)/g;
const PLACEHOLDER = /^[A-Z]+$/;

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8')) as { readonly scripts: Tree };
/** Supplies the required keys that a fragment leaves out. */
const BASE = parse(readFileSync('examples/five-servers.yaml', 'utf8')) as Tree;

export function examplesOf(markdown: string): readonly Example[] {
  const found: Example[] = [];
  void walkTokens(lexer(markdown), (token) => {
    if (token.type === 'codespan') found.push(...inlineExamples(token['text'] as string));
    if (token.type !== 'code') return;
    const text = token['text'] as string;
    if (token['lang'] === 'yaml') {
      if (!FOREIGN_YAML.test(text)) found.push({ kind: 'spec', text, inline: false });
    } else if (token['lang'] !== 'text') found.push(...commandLines(text.replaceAll(/\s*\\\n\s*/g, ' '), false));
  });
  return found;
}

/** Empty when the parser accepts the example. */
export async function problemsOf(example: Example): Promise<readonly string[]> {
  if (example.kind === 'command') return commandProblems(example);
  if (example.kind === 'spec') return specProblems(example);
  const name = example.text.split(' ').at(-1) ?? '';
  return (example.text.startsWith('npm') ? name in scripts : existsSync(name)) ? [] : [`no script ${name}`];
}

function inlineExamples(text: string): readonly Example[] {
  if (INLINE_SPEC.test(text)) return [{ kind: 'spec', text, inline: true }];
  // `recover --without HOST`. `ssh` and `openstack` alone mean the programs of that name.
  const first = /^(?!ssh |openstack )([a-z]+)(?: [a-z]+)? --/.exec(text)?.[1] ?? '';
  const ours = 'getRoutingTargetForInput' in APP.root && APP.root.getRoutingTargetForInput(first) !== undefined;
  return commandLines(ours ? `hastack ${text}` : text, true);
}

function commandLines(code: string, inline: boolean): readonly Example[] {
  const bare = code.replaceAll(/(?:^| )#.*/gm, '');
  return [
    ...[...bare.matchAll(COMMAND)].map(([, text = '']): Example => ({ kind: 'command', text: text.trim(), inline })),
    ...[...bare.matchAll(SCRIPT)].map(([text]): Example => ({ kind: 'script', text, inline })),
  ].filter(({ text }) => text !== '');
}

async function commandProblems({ text, inline }: Example): Promise<readonly string[]> {
  const words = (text.match(/"[^"]*"|'[^']*'|\S+/g) ?? []).map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));
  const problems = words
    .filter((word) => /^(?:examples|campaigns)\//.test(word) && !existsSync(word))
    .map((word) => `no file ${word}`);
  const stderr = { write: (message: string) => void problems.push(message.trim()) };
  // Only the parser sees this context.
  const context = { process: { stdout: { write: () => undefined }, stderr } } as unknown as CliContext;
  await run({ ...APP, root: parseOnly(APP.root, '') }, hoistGlobalFlags(words), context);
  return problems.filter((problem) => !(inline && /(?:is missing|needs a value)$/.test(problem)));
}

/** The same routes and parameters, with the body of every command replaced. */
function parseOnly(route: Route, name: string): Route {
  if ('loader' in route) {
    const check = (flags: Tree, ...args: readonly unknown[]): void => {
      for (const flag of ['lab', 'limit']) {
        const { hidden } = (route.parameters.flags?.[flag] ?? {}) as Tree;
        if (flags[flag] !== undefined && hidden === true) throw new Error(`--${flag} has no effect here`);
      }
      if (name === 'drill') chosenDrills(args.map(String).filter((arg) => !isSpecPath(arg) && !PLACEHOLDER.test(arg)));
    };
    return { ...route, loader: () => Promise.resolve(check) };
  }
  const usual = route.getDefaultCommand();
  return {
    ...route,
    getDefaultCommand: () => usual && (parseOnly(usual, name) as typeof usual),
    getRoutingTargetForInput(word) {
      const next = route.getRoutingTargetForInput(word);
      return next && parseOnly(next, word);
    },
  };
}

/** A fragment belongs to a spec, or is a file for `cloud.files`. Rules about a whole cluster do not apply to it. */
function specProblems({ text, inline }: Example): readonly string[] {
  const fragment = parse(text) as Tree;
  const spec = stringify(merged(BASE, inline && SERVICE_KEY.test(text) ? { services: fragment } : fragment));
  const findings = [
    ...parseSpec(spec, 'example.yaml').findings,
    ...checkSpec(spec, 'example.yaml').findings.filter(({ rule }) => rule === 'spec.unknown-config-file'),
  ];
  if (findings.length > 0 && parseCloudFile(text, 'example.yaml').findings.length === 0) return [];
  return findings.map(({ message }) => message);
}

function merged(base: unknown, over: unknown): unknown {
  if (!isTree(base) || !isTree(over)) return over;
  const changed = Object.entries(over).map(([key, value]) => [key, merged(base[key], value)] as const);
  return { ...base, ...Object.fromEntries(changed) };
}

function isTree(value: unknown): value is Tree {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
