// The shell scripts that build the guest image, in an overlay over the twins' base image: the tools come from
// Debian packages and nothing is installed on this machine. Constant texts; what varies are positional parameters.
// The same packages give the same bytes. Run like the golden images (golden.ts): locked, isolated, renamed at the end.
// Manuals: mtools(1), syslinux(1), modprobe(8), cpio(1) --reproducible.
import guestBuild from '#programs/lab/guest-build.sh';
import guestBuildInside from '#programs/lab/guest-build-inside.sh';
import { fill } from '../lib/fill.ts';

/** Parameters: final directory, building directory, root of the base, directory for packages, then the texts. */
export const GUEST_SCRIPT = guestBuild;

/**
 * What a guest that lives for minutes does without: self-tests, tracing, hardening. Under plain emulation that is half of its boot
 * (found with initcall_debug). Names that a kernel does not have are passed over.
 */
const QUICK_BOOT = [
  'mitigations=off cryptomgr.notests rodata=off noreplace-smp nokaslr norandmaps init_on_alloc=0 audit=0 lsm=capability nowatchdog',
  'initcall_blacklist=jent_mod_init,load_system_certificate_list,crypto_kdf108_init,init_encrypted,slab_sysfs_init,' +
    'bpf_tcp_ca_kfunc_init,bpf_dummy_struct_ops_init,btf_module_init,cubictcp_register,' +
    'trace_eval_init,tracer_init_tracefs,init_kprobe_trace,init_kprobes,ftrace_check_for_weak_functions',
].join(' ');

/**
 * Emulated on a busy machine, the kernel measures its processor wrongly now and then: the clock of a guest ran 40 times too fast.
 * Once used, an emulated HPET wakes QEMU 250 times a second even while the guest is idle.
 */
const CLOCK = 'no_timer_check tsc=unstable nohpet';

/** Runs in the overlay; parameter: name of the kernel's package. */
export const GUEST_INSIDE_SCRIPT = fill(guestBuildInside, { CLOCK, QUICK_BOOT });
