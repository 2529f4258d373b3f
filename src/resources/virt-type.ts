// How a host runs instances, with KVM or emulated (qemu), and with which CPU model; written to an ini file of its own.
// Emulation is never chosen unasked. Where the spec is silent, a host on KVM stays on it; a new host must run a guest of one
// sector under KVM, since /dev/kvm can exist and still hang or fail; a host that already emulates does so until KVM works.
// Source: QEMU's isa-debug-exit device; nova.conf [libvirt] virt_type, cpu_mode.
import program from '#programs/resources/virt-type.sh';
import { fill } from '../lib/fill.ts';
import type { VirtType } from '../model/guest-cpu.ts';
import type { Difference, Reading, Resource, ResourceId, ResourceKind } from '../model/resource.ts';
import { USABLE_MODELS } from '../remote/hypervisor.ts';
import { sh } from '../remote/shell.ts';
import { known, recordsByIndex, unknown, whole } from './reading.ts';
import { END_MARK } from './script.ts';

export interface VirtTypeDesired {
  /** Absolute path of the ini file. */
  readonly path: string;
  /** The spec's choice. */
  readonly wanted?: VirtType;
  /** A CPU model of libvirt; absent: that of the host. */
  readonly model?: string;
}

export interface VirtTypeState {
  readonly configured?: string;
  readonly model?: string;
  readonly kvm: boolean;
  /** Why, for people. */
  readonly reason: string;
}

const PROBE_SECONDS = 10;
const NO_KVM =
  'Enable VT-x or AMD-V in the firmware and load the kvm module, or accept slow emulation with services: { nova: { virtType: qemu } }';
const RESULT = '/run/hastack/kvm-probe';
/** `mov dx,0x501; mov al,0x10; out dx,al; hlt`, and the mark of a boot sector at its end: QEMU then exits with 33. */
const BOOT_CODE = '\\272\\001\\005\\260\\020\\356\\364\\353\\375';
const CODE_LENGTH = 9;
const MARK_AT = 510;
const GOOD_EXIT = 33;

export function virtType(
  options: VirtTypeDesired & { readonly notifies?: readonly ResourceId[] },
): Resource<VirtTypeDesired> {
  const { notifies, ...desired } = options;
  return { id: 'virt-type:host', kind: 'virt-type', desired, ...(notifies === undefined ? {} : { notifies }) };
}

export const virtTypeKind: ResourceKind<VirtTypeDesired, VirtTypeState> = {
  kind: 'virt-type',
  read: (items) => ({
    text: `${items.map(readItem).join('')}echo ${END_MARK}\n`,
    timeout: PROBE_SECONDS + 20,
  }),
  parse(output, items) {
    if (!whole(output)) return items.map(() => unknown('how instances run could not be found out'));
    const records = recordsByIndex(output);
    return items.map((_item, index) => parseState(records.get(index) ?? []));
  },
  diff: diffVirtType,
  apply: (desired) => ({ text: applyScript(desired), timeout: PROBE_SECONDS + 40 }),
};

function readItem({ path, wanted }: VirtTypeDesired, index: number): string {
  return `${readConfigured(path)}
echo "${index} configured $configured"
echo "${index} model $(${sh`sed -n 's/^cpu_models = //p' ${path} 2>/dev/null`})"
${wanted === undefined ? `(${PROBE}\necho "${index} probe $answer")\n` : ''}`;
}

function readConfigured(path: string): string {
  return sh`configured=$(sed -n 's/^virt_type = //p' ${path} 2>/dev/null) || :`;
}

function parseState(lines: readonly string[]): Reading<VirtTypeState> {
  const after = (word: string): string =>
    lines
      .find((line) => line.startsWith(`${word} `))
      ?.slice(word.length + 1)
      .trim() ?? '';
  const [answer = '', ...reason] = after('probe').split(' ');
  if (answer === 'open') return unknown(reason.join(' '));
  const configured = after('configured');
  const model = after('model');
  return known({
    ...(model === '' ? {} : { model }),
    ...(configured === '' ? {} : { configured }),
    kvm: answer === 'kvm',
    reason: reason.join(' '),
  });
}

function diffVirtType(desired: VirtTypeDesired, reading: Reading<VirtTypeState>): Difference | undefined {
  if (!reading.known) return { action: 'create', reason: reading.reason };
  const { configured, model, kvm, reason } = reading.state;
  const wanted = desired.wanted ?? (kvm ? 'kvm' : configured);
  if (wanted === undefined) return { action: 'create', reason: `will fail: ${reason}. ${NO_KVM}` };
  if (configured === wanted) {
    if (model === desired.model) return undefined;
    const change = `${model ?? 'of the host'} → ${desired.model ?? 'of the host'}`;
    return { action: 'update', reason: `CPU model ${change}; running instances keep theirs until a hard reboot` };
  }
  const why = desired.wanted === undefined ? reason : 'the spec says so';
  return {
    action: configured === undefined ? 'create' : 'update',
    reason: `${configured === undefined ? '' : `${configured} → `}${wanted}: ${why}`,
  };
}

/** Asks again: QEMU may have been installed since the plan was made. */
function applyScript({ path, wanted, model }: VirtTypeDesired): string {
  const choose = wanted === undefined ? `${readConfigured(path)}\n${PROBE}\n${CHOOSE}` : sh`type=${wanted}`;
  const temporary = `${path}.hastack-tmp`;
  return `${choose}
# Emulation has no model of the host's own processor.
mode=none; [ "$type" = qemu ] || mode=host-model
${model === undefined ? '' : requireModel(model)}
${sh`[ -d ${path.slice(0, path.lastIndexOf('/'))} ] || mkdir -p ${path.slice(0, path.lastIndexOf('/'))}`}
${sh`printf '[libvirt]\nvirt_type = %s\ncpu_mode = %s\n' "$type" "$mode" >${temporary}`}
${model === undefined ? '' : sh`echo ${`cpu_models = ${model}`} >>${temporary}`}
${sh`chmod 644 ${temporary}; mv -fT -- ${temporary} ${path}`}
`;
}

/** nova-compute would not start with a model that the host cannot provide. */
function requireModel(model: string): string {
  const refusal = `libvirt does not list the CPU model ${model} as usable on this host; hastack check --hosts suggests one for services.nova.cpuModel`;
  return `${USABLE_MODELS} | ${sh`grep -qixF -- ${model} || { echo ${refusal} >&2; exit 1; }`}\nmode=custom`;
}

const CHOOSE = `type=\${answer%% *}
case "$type:$configured" in
kvm:* | qemu:qemu) ;;
*) echo "KVM is not usable: \${answer#* }. ${NO_KVM}" >&2; exit 1 ;;
esac`;

/** Sets `answer`: `kvm REASON`, `qemu REASON` or `open REASON`. Only a host that emulates remembers it until its next boot. */
const PROBE = fill(program.trimEnd(), {
  READ_RESULT: sh`if [ "$configured" = qemu ] && [ -r ${RESULT} ]; then IFS= read -r answer <${RESULT} || :; fi`,
  BOOT_CODE,
  PADDING: MARK_AT - CODE_LENGTH,
  PROBE_SECONDS,
  GOOD_EXIT,
  RESULT_DIRECTORY: RESULT.slice(0, RESULT.lastIndexOf('/')),
  RESULT,
});
