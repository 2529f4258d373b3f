// The help pages. A command: how it is written, what it does, examples, flags with their values. A map of commands: each
// of them once, in groups. They replace those of stricli, which show flags without their values and commands twice.
import { buildRouteMap } from '@stricli/core';
import type { Command, RouteMap } from '@stricli/core';

import type { CliContext } from './command.ts';

/** What stricli hands over: the words before, whether hidden things are wanted, and colour. */
type PageRequest = Parameters<Command<CliContext>['formatHelp']>[0];

interface DocumentedFlag {
  readonly kind: string;
  readonly brief: string;
  readonly hidden?: boolean;
  readonly placeholder?: string;
  readonly values?: readonly string[];
}

interface DocumentedArgument {
  readonly brief: string;
  readonly placeholder?: string;
  readonly default?: string;
}

interface Example {
  readonly command: string;
  readonly does: string;
}

export interface CommandPage {
  readonly usage: string;
  readonly description: string;
  readonly examples: readonly Example[];
  readonly flags: Readonly<Record<string, DocumentedFlag>>;
  readonly aliases: Readonly<Record<string, string>>;
  readonly arguments: readonly DocumentedArgument[];
}

export function commandPage(page: CommandPage, request: PageRequest): string {
  const flags = Object.entries(page.flags)
    .filter(([, { hidden = false }]) => !hidden || request.includeHidden)
    .map(([name, flag]) => [flagText(name, flag, page.aliases), flag.brief] as const);
  const rows = page.arguments.map(
    ({ placeholder = '', brief, default: usual }) =>
      [placeholder, usual === undefined ? brief : `${brief}; ${usual} unless given`] as const,
  );
  return sections(request, {
    USAGE: `  ${request.prefix.join(' ')} ${page.usage}`,
    '': page.description,
    EXAMPLES: exampleTable(page.examples),
    FLAGS: table([...flags, ['-h, --help', 'Print this help']]),
    ...(rows.length === 0 ? {} : { ARGUMENTS: table(rows) }),
  });
}

type Routes = Readonly<Record<string, Command<CliContext> | RouteMap<CliContext>>>;

export interface CommandMap {
  readonly brief: string;
  /** Below the usage line; the brief when there is no more to say. */
  readonly description?: string;
  /** By what they are for; in the order of the page. */
  readonly groups: Readonly<Record<string, Routes>>;
  /** How hastack calls itself: not for people. */
  readonly internal?: Routes;
  /** The one that is meant when none is named. */
  readonly usual?: string;
  /** Other words for a command, by its name. */
  readonly aliases?: Readonly<Record<string, string>>;
  /** Flags of the map itself beside --help. */
  readonly flags?: readonly (readonly [string, string])[];
  readonly examples?: readonly Example[];
  /** What else stands below, by heading. */
  readonly more?: Readonly<Record<string, string>>;
}

export function commandMap(map: CommandMap): RouteMap<CliContext> {
  const { brief, groups, internal = {}, aliases = {}, usual } = map;
  const built = buildRouteMap<string, CliContext>({
    routes: Object.assign({}, ...Object.values(groups), internal) as Routes,
    aliases,
    ...(usual === undefined ? {} : { defaultCommand: usual }),
    docs: { brief, hideRoute: Object.fromEntries(Object.keys(internal).map((name) => [name, true])) },
  });
  return { ...built, brief, fullDescription: brief, formatHelp: (request) => mapPage(map, request) };
}

function mapPage(map: CommandMap, request: PageRequest): string {
  const { brief, description = `${brief}.`, groups, internal = {}, flags = [], examples = [], more = {} } = map;
  const shown = request.includeHidden ? { ...groups, INTERNAL: internal } : groups;
  const width = Math.max(...Object.values(shown).flatMap((routes) => Object.keys(routes).map((name) => name.length)));
  const commands = Object.entries(shown).map(([title, routes]) => [
    title,
    table(Object.entries(routes).map(([name, route]) => [name.padEnd(width), route.brief])),
  ]);
  return sections(request, {
    USAGE: `  ${request.prefix.join(' ')} ${map.usual === undefined ? 'COMMAND' : '[COMMAND]'} …`,
    '': description,
    ...(Object.fromEntries(commands) as Readonly<Record<string, string>>),
    FLAGS: table([['-h, --help', 'Print this help; for one command: `hastack help COMMAND`'], ...flags]),
    ...(examples.length === 0 ? {} : { EXAMPLES: exampleTable(examples) }),
    ...more,
  });
}

/** Texts by their headings; that without a heading is a paragraph. */
function sections({ ansiColor }: PageRequest, texts: Readonly<Record<string, string>>): string {
  return Object.entries(texts)
    .map(([title, text]) => {
      if (title === '') return `${text}\n`;
      return `${ansiColor ? `\u001B[1m${title}\u001B[22m` : title}\n${text}\n`;
    })
    .join('\n');
}

/** `-o, --output FILE`; those without a letter stand below the others' names. */
/** As it is typed: `dryRun` is `--dry-run`. */
export function flagName(name: string): string {
  return `--${name.replaceAll(/[A-Z]/g, (upper) => `-${upper.toLowerCase()}`)}`;
}

function flagText(name: string, flag: DocumentedFlag, aliases: Readonly<Record<string, string>>): string {
  const letter = Object.keys(aliases).find((each) => aliases[each] === name);
  const value = flag.kind === 'enum' ? (flag.values ?? []).join('|') : flag.placeholder;
  const long = flagName(name);
  return `${letter === undefined ? '   ' : `-${letter},`} ${long}${flag.kind === 'boolean' ? '' : ` ${value ?? 'VALUE'}`}`;
}

function exampleTable(examples: readonly Example[]): string {
  return table(examples.map(({ command, does }) => [command, does]));
}

function table(rows: readonly (readonly [string, string])[]): string {
  const width = Math.max(...rows.map(([left]) => left.length));
  return rows.map(([left, right]) => `  ${left.padEnd(width)}  ${right}`).join('\n');
}
