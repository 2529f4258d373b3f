// docs/reference/cli.md: the help page of every command, as the program prints it.
import { buildApp } from '../app.ts';
import { fakeWorld } from '../fake-world.ts';
import { runCli } from '../run.ts';

type Route = ReturnType<typeof buildApp>['root'];

interface Entry {
  readonly words: readonly string[];
  readonly brief: string;
}

export async function referencePage(): Promise<string> {
  const entries = commandsOf(buildApp({ color: false, version: fakeWorld().version }).root, []);
  const sections = await Promise.all([[], ...entries.map(({ words }) => words)].map(section));
  return [
    '# Command-line reference',
    '',
    '<!-- Generated from the help pages by `npm run unit -- src/cli/reference-page.test.ts --update`; do not edit. -->',
    '',
    'The [main help page](#hastack) lists the exit codes.',
    '',
    '| Command | Purpose |',
    '|---|---|',
    ...entries.map(({ words, brief }) => `| [${words.join(' ')}](#hastack-${words.join('-')}) | ${brief} |`),
    '',
    ...sections,
  ].join('\n');
}

function commandsOf(route: Route, words: readonly string[]): readonly Entry[] {
  if (!('getAllEntries' in route)) return [{ words, brief: route.brief }];
  return route
    .getAllEntries()
    .filter(({ hidden }) => !hidden)
    .flatMap(({ name, target }) => commandsOf(target, [...words, name.original]));
}

async function section(words: readonly string[]): Promise<string> {
  const world = fakeWorld();
  await runCli([...words, '--help'], world);
  return [`## ${['hastack', ...words].join(' ')}`, '', '```text', world.printed.out.trimEnd(), '```', ''].join('\n');
}
