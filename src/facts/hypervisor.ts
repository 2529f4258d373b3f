// What matters for running instances: the CPU and, once the host is deployed, how it runs them and how much memory they have.
// Manuals: proc_cpuinfo(5), virsh(1).
import type { Cpu } from '../model/cpu-models.ts';
import { GUESTS_MIB, USABLE_MODELS, VIRT_TYPE_CONF } from '../remote/hypervisor.ts';
import type { Gatherer } from './gatherer.ts';
import { END, linesOf, wholeLines } from './gatherer.ts';

export interface HypervisorFacts {
  readonly cpu: Cpu;
  /** As `apply` has configured it. */
  readonly virtType: string | undefined;
  readonly guestsMiB: number;
}

const SCRIPT = `sed -n 's/^vendor_id[[:space:]]*: /vendor /p; s/^flags[[:space:]]*: /flags /p; /^$/q' /proc/cpuinfo
type=$(sed -n 's/^virt_type = //p' ${VIRT_TYPE_CONF} 2>/dev/null) || :
echo "type $type"
[ -n "$type" ] || type=kvm
${USABLE_MODELS} | sed 's/^/usable /'
echo "guests $(${GUESTS_MIB})"
echo ${END}
`;

export const hypervisor: Gatherer<HypervisorFacts> = {
  read: () => ({ text: SCRIPT, timeout: 30 }),
  parse(output) {
    const lines = wholeLines(output);
    const one = (word: string): string | undefined => linesOf(lines, word)[0];
    return {
      cpu: {
        vendor: one('vendor') ?? '',
        flags: one('flags')?.split(' ') ?? [],
        usableModels: linesOf(lines, 'usable'),
      },
      virtType: one('type'),
      guestsMiB: Number(one('guests') ?? 0),
    };
  },
};
