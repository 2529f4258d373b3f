// The first life of a mirror: two empty disks that are made alike, and a file system. Both are set to zeros; where that takes
// long, one is copied to the other while it is in use already.
// Once Pacemaker knows the mirror nothing of this is done again. Each step looks at what is there, so a run that was killed
// goes on. A server that takes the place of a lost one has an empty disk too, and gets the data of the other.
// Manual: drbdadm-8.4(8); wipefs(8); blkdiscard(8); mke2fs(8)
import program from '#programs/drbd/create.sh';
import { fill } from '../../lib/fill.ts';
import { sha256Hex } from '../../lib/hash.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { runOnce } from '../../resources/run.ts';
import { MIRROR, MIRROR_CLONE, MIRROR_DEVICE } from '../shared/mirror-place.ts';
import { keptOffId } from './evidence.ts';

/** Pacemaker starts and stops DRBD from then on. */
const TOLD = `timeout 20 cibadmin --query --xpath "//primitive[@id='${MIRROR}']" >/dev/null 2>&1`;
const UP = `grep -q '^ *0: cs:' /proc/drbd`;
/** Until Pacemaker knows the mirror, this says that there is a file system on it. */
const FILLED = '/var/lib/hastack/mirror/filled';
const CONNECT_SECONDS = 60;
/** Seconds. Most SSDs set themselves to zeros without writing them; who has to write is not waited for. */
const ZEROED_WITHIN = 60;

/** Loaded at boot by a file of the package; its tools read the configuration as the version in the kernel wants it. */
export function inKernel(): Resource {
  return runOnce({ name: 'mirror-module', unless: '[ -e /proc/drbd ]', script: 'modprobe drbd', timeout: 60 });
}

/** DRBD runs with the present configuration, unless Pacemaker has stopped it. */
export function configured(configuration: string): Resource {
  return runOnce({
    name: 'mirror-configured',
    stamp: sha256Hex(configuration),
    unless: `${TOLD} || ${UP}`,
    script: `if ${UP} || ! ${TOLD}; then drbdadm adjust ${MIRROR}; fi`,
    timeout: 120,
  });
}

/** A server that took the place of a lost one has all that DRBD needs: Pacemaker may start it (replacement.ts). */
export function admitted(host: string): Resource {
  const keptOff = `timeout 20 cibadmin --query --scope constraints 2>/dev/null | ${sh`grep -qF ${`id="${keptOffId(host)}"`}`}`;
  return runOnce({
    name: 'mirror-admitted',
    unless: `! ${keptOff}`,
    script: `${sh`crm_resource --clear --resource ${MIRROR_CLONE} --node ${host}`}
${sh`crm_resource --cleanup --resource ${MIRROR} --node ${host}`} || :`,
    timeout: 60,
  });
}

export function created(): Resource {
  return runOnce({
    name: 'mirror-created',
    unless: `[ -e ${FILLED} ] || ${TOLD}`,
    timeout: CONNECT_SECONDS + 600,
    script: fill(program.trimEnd(), { CONNECT_SECONDS, MIRROR, MIRROR_DEVICE, ZEROED_WITHIN, FILLED }),
  });
}
