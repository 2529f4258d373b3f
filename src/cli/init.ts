// hastack init: writes a commented spec of a cloud. Asks when a person sits at the terminal; flags answer as well, and
// what nobody answered is an example. Never overwrites a file: exit 1, and the file stays as it was.
import { HastackError } from '../model/error.ts';
import { quote } from '../remote/shell.ts';
import { FLAGS, KEYS } from '../spec/wizard/question.ts';
import type { Key } from '../spec/wizard/question.ts';
import { asTyped } from './as-typed.ts';
import { command } from './command.ts';
import type { Call, CliContext } from './command.ts';
import { flagName } from './help.ts';
import type { Imported, ImportFlags } from './init-import.ts';
import { DEFAULT_SPEC } from './spec-argument.ts';

interface InitFlags extends Readonly<Partial<Record<Key, string>>>, ImportFlags {
  readonly fromHosts?: string;
  readonly preset?: string;
  readonly output?: string;
}

const word = (text: string): string => text;

const ANSWERS = Object.fromEntries(
  KEYS.map((key) => [key, { kind: 'parsed', parse: word, optional: true, ...FLAGS[key] }]),
) as Readonly<Record<Key, { kind: 'parsed'; parse: typeof word; optional: true; placeholder: string; brief: string }>>;

export const initCommand = command<InitFlags>({
  brief: 'Write a commented spec to start from',
  usage:
    '[--servers NUMBER ... | --from-hosts [USER@]HOST,… | --preset NAME | --from-packstack FILE | --from-kolla FILE --inventory FILE] [-o FILE]',
  description: [
    'Asks about servers, networks, BMCs, storage, alerts and backups, writes the spec of a cloud with flavors, a public network',
    'and a first project, and lists the protections that are still off. Each question has a flag. With --yes, --json or no',
    'terminal, nothing is asked: omitted addresses are examples to edit, and fencing, alerts and backups need their flags.',
    'With --preset it writes another topology, to be completed by hand.',
    'With --from-hosts it discovers host names, networks, NICs and disks over SSH.',
    'With --from-packstack or --from-kolla it imports their configuration, and lists settings that are missing, have no',
    'counterpart here, or are wrong. An existing file is never overwritten.',
  ].join('\n'),
  examples: [
    { command: 'hastack init', does: 'asks, then writes ./cluster.yaml' },
    { command: 'hastack init --servers 1 --yes', does: 'a test cloud on one server, without questions' },
    {
      command: 'hastack init --servers 3 --network 192.168.7.0/24 --yes',
      does: 'three servers in that network',
    },
    { command: 'hastack init --bmc-addresses 10.10.9.11-13 --yes', does: 'with fencing and instance HA' },
    { command: 'hastack init --watchdog yes --yes', does: 'with instance HA and no BMCs' },
    { command: 'hastack init --servers 2 --layout drbd-pair', does: 'two servers with failover; asks the rest' },
    {
      command: 'hastack init --from-hosts root@10.10.1.11,10.10.1.12',
      does: 'discovers the hardware of these servers',
    },
    { command: 'hastack init --preset load-balancer-pair -o -', does: 'prints another topology' },
    { command: 'hastack init --from-packstack answers.txt', does: 'imports a Packstack answer file' },
    {
      command: 'hastack init --from-kolla /etc/kolla/globals.yml --inventory multinode',
      does: 'imports a Kolla-Ansible configuration',
    },
  ],
  uses: ['yes'],
  flags: {
    ...ANSWERS,
    preset: {
      kind: 'parsed',
      parse: word,
      optional: true,
      placeholder: 'NAME',
      brief: 'Another topology, to be completed by hand',
      proposeCompletions: proposePresets,
    },
    fromHosts: {
      kind: 'parsed',
      parse: word,
      optional: true,
      placeholder: '[USER@]HOST,…',
      brief: 'Discover these servers over SSH; the first ones are the controllers',
    },
    fromPackstack: fileFlag('Import this Packstack answer file'),
    fromKolla: fileFlag('Import this Kolla-Ansible globals.yml'),
    inventory: fileFlag('Its inventory, INI or YAML'),
    output: {
      kind: 'parsed',
      parse: word,
      optional: true,
      placeholder: 'FILE',
      brief: `Where to write it (${DEFAULT_SPEC}); - prints it`,
    },
  },
  aliases: { o: 'output' },
  run: writeSpec,
});

function fileFlag(brief: string) {
  return { kind: 'parsed', parse: word, optional: true, placeholder: 'FILE', brief } as const;
}

async function proposePresets(this: CliContext, partial: string): Promise<readonly string[]> {
  const { PRESET_NAMES } = await import('../spec/presets/names.ts');
  return PRESET_NAMES.filter((name) => name.startsWith(partial));
}

async function writeSpec(call: Call<InitFlags>): Promise<void> {
  const { flags, world } = call;
  const file = flags.output ?? DEFAULT_SPEC;
  // Before any question is asked: nothing is worse than answers that cannot be kept.
  if (file !== '-' && (await world.files.readIfThere(file)) !== undefined) throw alreadyThere(file);
  const taken = await takenOver(flags, world.cwd);
  if (taken !== undefined) return writeImported(call, file, taken);
  const asks = world.interactive && flags.yes !== true && flags.json !== true && file !== '-';
  const { preset, text, says } = await (flags.preset === undefined
    ? cloudSpec(call, asks)
    : presetSpec(flags.preset, call, asks));
  const off = (await import('../spec/wizard/still-off.ts')).stillOff(text, file);
  const offText = asTyped((await import('./init-summary.ts')).offText(off), world.env);
  if (file === '-') {
    world.stdout.write(flags.json ? `${JSON.stringify({ preset, text, off })}\n` : text);
    if (!flags.json) world.stderr.write(offText);
    return;
  }
  await world.files.write(file, text, { exclusive: true });
  if (flags.json) {
    world.stdout.write(`${JSON.stringify({ preset, file, off })}\n`);
    return;
  }
  world.stdout.write(`wrote ${file} (${says.what})\n${asTyped(says.next(quote(file)), world.env)}${offText}`);
}

async function takenOver(flags: InitFlags, cwd: string): Promise<Imported | undefined> {
  const { importedSpec } = await import('./init-import.ts');
  const taken = await importedSpec(flags, cwd);
  const answer = [...KEYS, 'preset' as const, 'fromHosts' as const].find((key) => flags[key] !== undefined);
  if (taken === undefined || answer === undefined) return taken;
  throw new HastackError({
    code: 'usage',
    message: `${flagName(answer)} has no effect beside the files of another deployer`,
    hint: 'leave it out, and change the spec afterwards',
  });
}

async function writeImported({ flags, world }: Call<InitFlags>, file: string, taken: Imported): Promise<void> {
  const { text, ...about } = taken;
  const { importedText } = await import('./init-import.ts');
  if (file === '-') {
    world.stdout.write(flags.json ? `${JSON.stringify(taken)}\n` : text);
    if (!flags.json) world.stderr.write(asTyped(importedText(taken, '<stdout>'), world.env));
    return;
  }
  await world.files.write(file, text, { exclusive: true });
  if (flags.json) {
    world.stdout.write(`${JSON.stringify({ file, ...about })}\n`);
    return;
  }
  const next = `next: \`hastack check ${quote(file)}\`\n`;
  world.stdout.write(asTyped(`wrote ${file}\n${importedText(taken, file)}${next}`, world.env));
}

interface Written {
  readonly preset: string;
  readonly text: string;
  readonly says: { readonly what: string; readonly next: (file: string) => string };
}

async function cloudSpec(call: Call<InitFlags>, asks: boolean): Promise<Written> {
  const seen = await seenFrom(call);
  const { answersFor } = await import('./init-cloud.ts');
  const { cloudText, presetOf, shapeOf } = await import('../spec/wizard/text.ts');
  const { nextText } = await import('./init-summary.ts');
  const given = await answersFor(call.flags, asks, seen.answers);
  const examples = seen.user === undefined ? 'addresses and NICs' : 'VIPs and floating IPs';
  const edit = asks ? '' : `${examples} that you did not give are examples: edit them\n`;
  const next = (file: string): string => `${edit}${nextText(given, file)}`;
  const notes = seen.notes.map((note) => `look at: ${note}\n`).join('');
  return {
    preset: presetOf(given),
    text: withUser(cloudText(given), seen.user),
    says: { what: shapeOf(given), next: (file) => `${notes}${next(file)}` },
  };
}

async function seenFrom(call: Call<InitFlags>) {
  const { fromHosts } = call.flags;
  if (fromHosts === undefined) return { answers: {}, notes: [], user: undefined };
  return (await import('./init-hosts.ts')).lookAtHosts(call.world, fromHosts);
}

/** In place of the example that every spec has. */
function withUser(text: string, user: string | undefined): string {
  if (user === undefined || user === 'root') return text;
  return text.replace(
    /^(?:# ssh: \{ user: debian|ssh: \{( from: operators)) \}.*$/m,
    (_line, from?: string) => `ssh: { user: ${user}${from === undefined ? '' : `,${from}`} }`,
  );
}

async function presetSpec(preset: string, { flags }: Call<InitFlags>, asks: boolean): Promise<Written> {
  const answer = [...KEYS, 'fromHosts' as const].find((key) => flags[key] !== undefined);
  if (answer !== undefined) {
    throw new HastackError({
      code: 'usage',
      message: `${flagName(answer)} has no effect with --preset`,
      hint: 'leave --preset out: the servers then get the shape that fits them',
    });
  }
  const { initText } = await import('../spec/init.ts');
  const answers = asks ? await (await import('./init-questions.ts')).askForPreset(preset) : {};
  const next = (file: string): string => `next: edit the addresses, then \`hastack check ${file}\`\n`;
  return { preset, text: initText(preset, answers), says: { what: `preset ${preset}`, next } };
}

function alreadyThere(file: string): HastackError {
  return new HastackError({
    code: 'refused',
    message: `${file} exists and is not overwritten`,
    hint: 'give another name with -o FILE, or move the file away',
  });
}
