// hastack instance import: a VM of VMware or Proxmox VE, or a disk image, as an instance.
import { resolve } from 'node:path';
import { HastackError } from '../../model/error.ts';
import type { Emit } from '../../model/event.ts';
import { DISK_BUSES, FIRMWARES } from '../../model/source-vm.ts';
import type { DiskBus, Firmware } from '../../model/source-vm.ts';
import type { ImportRequest, PlannedImport } from '../../operations/import/import.ts';
import type { RunInput } from '../../run/run.ts';
import { printable } from '../../render/style.ts';
import { command, toggle } from '../command.ts';
import type { Call } from '../command.ts';
import { word } from '../guest-image.ts';
import { report } from '../lab/twins.ts';
import { prepareRun } from '../run-input.ts';
import { specArgument } from '../spec-argument.ts';
import { wordArgument } from '../word-argument.ts';
import { importPlanText } from './import-text.ts';

interface ImportFlags {
  readonly project: string;
  readonly name?: string;
  readonly flavor?: string;
  readonly network?: readonly string[];
  readonly ip?: readonly string[];
  readonly securityGroup?: readonly string[];
  readonly disk?: readonly string[];
  readonly bootDisk?: string;
  readonly firmware?: Firmware;
  readonly diskBus?: DiskBus;
  readonly volumeType?: string;
  readonly unconverted?: boolean;
  readonly workDir?: string;
  readonly dryRun?: boolean;
  readonly discard?: boolean;
}

const repeated = (placeholder: string, brief: string) => ({ ...word(placeholder, brief), variadic: true }) as const;

const sourceArgument = {
  parse: (text: string) => text,
  placeholder: 'SOURCE',
  brief: 'An .ova, .ovf or .vmx file, the .conf file of a Proxmox VM, or a disk image',
} as const;

export const instanceImportCommand = command<ImportFlags, [string, string]>({
  brief: 'Import a VM from VMware or Proxmox VE, or a disk image',
  usage: '--project NAME [--network FROM=TO]… [--dry-run] SOURCE [SPEC]',
  description: [
    'Shows a plan, copies the disks of a VM that is shut down, and starts an instance with its MAC addresses, firmware and',
    'disk order. virt-v2v converts VMware guests. The source is only read. If interrupted, run it again to resume.',
    'Needs qemu-img on this machine. Refuses disks that refer to other files, such as snapshots and linked clones.',
  ].join('\n'),
  examples: [
    { command: 'hastack instance import --project physics --network lan web.ova', does: 'with all its NICs on lan' },
    {
      command: 'hastack instance import --project physics --network vmbr0=lan --dry-run 100.conf',
      does: 'shows the plan for a Proxmox VM',
    },
  ],
  uses: ['yes', 'lab', 'state'],
  flags: {
    project: { ...word('NAME', 'Project of the instance, by name or id'), optional: false },
    name: word('NAME', "Name of the instance; the VM's unless given"),
    flavor: word('NAME', 'Flavor; the smallest that fits unless given'),
    network: repeated('[FROM=]TO', 'Network for a NIC, for a source network, or for all; none leaves a NIC out'),
    ip: repeated('[NIC=]ADDRESS', 'Fixed IP of a NIC, for a guest with a static address'),
    securityGroup: repeated('NAME', "Security group of the ports; the project's default unless given"),
    disk: repeated('KEY=PATH', 'File or block device of a disk that is not beside the configuration'),
    bootDisk: word('KEY', 'The disk to boot from, if the plan shows another first'),
    firmware: {
      kind: 'parsed',
      optional: true,
      ...wordArgument('bios|uefi', FIRMWARES),
      brief: "Firmware; the VM's, and bios for a disk image, unless given",
    },
    diskBus: {
      kind: 'parsed',
      optional: true,
      ...wordArgument('BUS', DISK_BUSES),
      brief: `Bus of all disks: ${DISK_BUSES.join(', ')}`,
    },
    volumeType: word('NAME', "Cinder's volume type; the default unless given"),
    unconverted: toggle('Copy a VMware guest without virt-v2v; it gets SATA and e1000'),
    workDir: word('DIR', 'Where copies wait for their upload; the state directory unless given'),
    dryRun: toggle('Show the plan and change nothing'),
    discard: toggle('Remove what an unfinished import of this VM has created'),
  },
  positional: { kind: 'tuple', parameters: [sourceArgument, specArgument] },
  run: importInstance,
});

async function importInstance(call: Call<ImportFlags>, ...[source, spec]: readonly [string, string]): Promise<number> {
  const { flags, world } = call;
  const request = requestOf(call, source);
  // With --json, standard output has one document, at the end.
  const emit: Emit = (event) => {
    if (event.event === 'note') (flags.json ? world.stderr : world.stdout).write(`  ${printable(event.message)}\n`);
  };
  const prepared = await prepareRun(call, { spec, command: 'instance import', emit, withoutFiles: true });
  if ('entered' in prepared) return prepared.entered;
  if (flags.discard !== true) return planAndImport(call, prepared.input, request);
  const { discardImportFlow } = await import('../../operations/import/flow.ts');
  const name = await discardImportFlow(prepared.input, request);
  report(call, { outcome: 'discarded', name }, printable(`the unfinished import of ${name} is removed`));
  return 0;
}

async function planAndImport(call: Call<ImportFlags>, input: RunInput, request: ImportRequest): Promise<number> {
  const { flags, world } = call;
  const { importInstanceFlow } = await import('../../operations/import/flow.ts');
  let plan: PlannedImport['plan'] | undefined;
  const { outcome, instance } = await importInstanceFlow(input, request, async (planned) => {
    ({ plan } = planned);
    if (!flags.json) world.stdout.write(importPlanText(planned, world.clock.now()));
    if (flags.dryRun) return false;
    if (flags.yes || flags.lab || flags.json || !world.interactive) return true;
    const { confirm } = await import('@clack/prompts');
    if ((await confirm({ message: 'Is the VM shut down, and shall it be imported?', initialValue: false })) === true)
      return true;
    throw new HastackError({
      code: 'refused',
      message: 'nothing was changed',
      hint: 'run it again when you are ready',
    });
  });
  const done = outcome === 'imported' ? 'is imported' : 'was imported before';
  const sentence =
    instance && `${instance.name} ${done}: ${[`instance ${instance.id}`, ...instance.addresses].join(', ')}`;
  report(call, { outcome, plan, instance }, printable(sentence ?? 'nothing was changed'));
  return 0;
}

function requestOf({ flags, world }: Call<ImportFlags>, source: string): ImportRequest {
  if (flags.discard && flags.dryRun) throw usage('--discard has no dry run', 'leave out one of the two');
  const disks = pairsOf('disk', flags.disk);
  if (disks.has(''))
    throw usage('--disk needs the key of the disk', 'write it like --disk scsi0=/dev/pve/vm-100-disk-0');
  return {
    ...flags,
    source: {
      path: resolve(world.cwd, source),
      disks: new Map([...disks].map(([key, path]) => [key, resolve(world.cwd, path)])),
      bootDisk: flags.bootDisk,
    },
    networks: pairsOf('network', flags.network),
    ips: pairsOf('ip', flags.ip),
    securityGroups: flags.securityGroup ?? [],
    unconverted: flags.unconverted ?? false,
    workDir: flags.workDir === undefined ? undefined : resolve(world.cwd, flags.workDir),
  };
}

/** A value without a key is kept under ''. */
function pairsOf(flag: string, words: readonly string[] = []): ReadonlyMap<string, string> {
  const pairs = new Map<string, string>();
  for (const each of words) {
    const [, key = '', value = ''] = /^(?:([^=]+)=)?(.*)$/s.exec(each) ?? [];
    if (value === '') throw usage(`--${flag} ${each} has no value`, 'write it after the = sign');
    if (pairs.has(key))
      throw usage(`--${flag} is given twice${key && ` for ${key}`}`, 'write KEY=VALUE, once for each key');
    pairs.set(key, value);
  }
  return pairs;
}

function usage(message: string, hint: string): HastackError {
  return new HastackError({ code: 'usage', message, hint });
}
