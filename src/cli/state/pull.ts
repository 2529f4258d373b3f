// hastack state pull: fetches the operator's state from the control hosts.
import { join } from 'node:path';
import { HastackError } from '../../model/error.ts';
import { command } from '../command.ts';
import type { Call } from '../command.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';

interface PullFlags {
  readonly identity?: string;
}

export const statePullCommand = command<PullFlags, [string]>({
  brief: 'Restore or update the state directory from the control hosts',
  usage: '[--identity FILE] [--lab] [SPEC]',
  description: [
    'Every apply leaves an encrypted copy of secrets, spec and host keys on the control hosts. This fetches the newest one.',
    'In an existing state directory, secrets that are newer here stay. The applied spec is written there as spec.yaml,',
    'and what yours lacks is shown; your own spec is not changed, and nor are the hosts.',
    'The copy is decrypted with the age identity of any recipient of the spec, which becomes the identity of that directory.',
  ].join('\n'),
  examples: [
    { command: 'hastack state pull --identity ~/age.txt', does: 'on a new laptop, with the spec from version control' },
    { command: 'hastack state pull', does: 'after another operator has applied or rotated' },
  ],
  uses: ['lab', 'state'],
  flags: {
    identity: {
      kind: 'parsed',
      parse: (text: string) => text,
      optional: true,
      placeholder: 'FILE',
      brief: 'age identity of a recipient (identity.txt of the state directory)',
    },
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: pullState,
});

async function pullState(call: Call<PullFlags>, spec: string): Promise<number> {
  const prepared = await prepareRun(call, { spec, command: 'state pull', emit: () => undefined, withoutFiles: true });
  if ('entered' in prepared) return prepared.entered;
  const { flags, world } = call;
  const file = flags.identity ?? join(prepared.input.stateRoot, 'identity.txt');
  const identity = await world.files.readIfThere(file);
  if (identity === undefined) {
    throw new HastackError({
      code: 'usage',
      message: `there is no identity in ${file}`,
      hint: 'Name the age identity file of one of the recipients: --identity FILE.',
    });
  }
  const { statePullFlow } = await import('../../operations/state/state-pull.ts');
  const pulled = await statePullFlow(prepared.input, identity);
  const { host, time, serial, by, files, unreachable, notes } = pulled;
  const away = unreachable.length === 0 ? '' : `could not be asked: ${unreachable.join(', ')}\n`;
  const written = files.length === 0 ? '  nothing new\n' : files.map((path) => `  ${path}\n`).join('');
  const about = `serial ${serial}${by === undefined ? '' : `, by ${by}`}`;
  const text = `the state of ${time} (${about}), from ${host}:\n${written}${notes.map((note) => `${note}\n`).join('')}${away}`;
  world.stdout.write(flags.json ? `${JSON.stringify(pulled)}\n` : text);
  return 0;
}
