// Modules that are there and that the kernel refuses: what modprobe, insmod and the kernel say.
import type { Signature } from '../signature.ts';

const signatures: readonly Signature[] = [
  {
    id: 'system.module-unsigned',
    severity: 'warning',
    layer: 'host',
    title: 'The kernel refuses a module without a trusted signature',
    pattern:
      /(?:could not|Failed to) insert (?:module )?'?(?<module>[^\s':]{1,200})'?: (?:Required key not available|Key was rejected by service)|[Ll]oading of (?:unsigned module|module with (?:unavailable key|unsupported crypto)) is rejected|unsigned module loading is restricted/,
    hints: [
      'could not insert ',
      'Failed to insert ',
      'oading of unsigned module',
      'oading of module with ',
      'unsigned module loading',
    ],
    says: 'the module {module} is refused for its signature',
    symptom: 'What needs it (DRBD, a driver of a card) does not start.',
    meaning:
      'With Secure Boot the kernel loads only modules that are signed with a key it knows. One that was built on the host is not.',
    now: [
      '`mokutil --sb-state`; `modinfo -F signer MODULE`',
      'Sign the module and enrol the key: `mokutil --import KEY.der`, reboot, confirm at the console',
      'Or switch Secure Boot off in the firmware',
    ],
    prevent: 'Let DKMS sign each build with an enrolled key, or take signed packages.',
    source: 'Linux: kernel/module/signing.c; https://github.com/LINBIT/drbd/issues/98',
  },
  {
    id: 'system.module-of-another-kernel',
    severity: 'warning',
    layer: 'host',
    title: 'A module does not fit the running kernel',
    pattern:
      /(?:could not|Failed to) insert (?:module )?'?(?<module>[^\s':]{1,200})'?: (?:Exec format error|Invalid module format|Unknown symbol)|\b(?<other>\w{1,60}): (?:disagrees about version of symbol|version magic '[^']{1,200}' should be)/,
    hints: ['could not insert ', 'Failed to insert ', 'disagrees about version of symbol', ': version magic '],
    says: 'the module {module}{other} does not fit this kernel',
    symptom: 'What needs it does not start, often after the first reboot since an upgrade.',
    meaning:
      'It was built for another kernel, or against another version of a module that is loaded. Unknown symbol may also mean that a module it needs is not loaded.',
    now: [
      '`uname -r` against `modinfo -F vermagic MODULE`; `dmesg | tail` names the symbol',
      'Install the headers of this kernel, then `dkms autoinstall; depmod -a; modprobe MODULE`',
      'An older version of it is still loaded (`lsmod`): unload that, or reboot',
    ],
    prevent: '`dkms status` shows the new kernel before the host is rebooted.',
    source: 'Linux: kernel/module/; modprobe(8)',
  },
  {
    id: 'system.module-refused',
    severity: 'warning',
    layer: 'host',
    title: 'The kernel does not load a module',
    // systemd tries ip_tables and autofs4 by itself, in containers too, and does without them.
    pattern:
      /(?:could not|Failed to) insert (?:module )?'?(?!ip_tables'|autofs4')(?<module>[^\s':]{1,200})'?: (?<why>Operation not (?:permitted|supported)|Permission denied|Invalid (?:argument|parameters)|Device or resource busy)/,
    hints: ['could not insert ', 'Failed to insert '],
    says: 'the module {module} is not loaded: {why}',
    symptom: 'What needs it does not start.',
    meaning:
      'Not permitted or denied: Secure Boot and an unsigned module, or a caller without the right (not root, a container, SELinux). Invalid: a wrong option, or built for another kernel. Not supported: the firmware or FIPS mode forbids it. Busy: another driver has the device.',
    now: [
      '`modprobe MODULE` as root on the host itself; `dmesg | tail` says why',
      '`mokutil --sb-state`: with Secure Boot, sign the module and enrol the key',
      '`modprobe -c | grep "^options MODULE"` against `modinfo -p MODULE`',
    ],
    prevent: 'Load modules on the host, from /etc/modules-load.d.',
    source: 'modprobe(8); https://github.com/piraeusdatastore/piraeus-operator/issues/418',
  },
];

export default signatures;
