// Shell that looks at a disk before anybody takes it: what is on it, and its name that stays.
// Source: wipefs(8), lsblk(8)
import diskFunctions from '#programs/resources/disk-functions.sh';
import { fill } from '../lib/fill.ts';
import { LABEL } from './ceph-label.ts';

/**
 * `why_used DEVICE` says what is on a device, nothing when it is empty; `stable_name` prints the name of `$dev`. Both want
 * its kernel name in `$real`.
 */
export const DISK_FUNCTIONS = fill(diskFunctions.trimEnd(), { LABEL });
