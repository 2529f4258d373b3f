// The resource file of DRBD: two disks with the same data. Options are those of DRBD 8.4, the one that Linux has.
// Every write is on both disks before it is reported as done (protocol C). Of two servers that have lost each other, only one
// goes on: the other one's data are marked as old, through Pacemaker, and writes wait until that is done. Data that both have
// written are never merged or thrown away by DRBD itself.
// Manual: drbd.conf-8.4(5); https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/
import { managedHeader } from '../../formats/managed-header.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { HostContext } from '../../model/component.ts';
import { MIRROR_DISK } from '../../resources/mirror-disk.ts';
import { MIRROR, MIRROR_DEVICE } from '../shared/mirror-place.ts';
import { FENCE_PATH, UNFENCE_COMMAND } from './fence-peer.ts';

export const MIRROR_PORT = 7788;
export const MIRROR_SECRET = 'drbd/mirror';

/** MiB/s. drbdadm rejects a higher c-max-rate (drbd_limits.h). */
const MAX_RATE = 4096;
/** MiB/s. Below c-min-rate a resync or verify never yields to other I/O, so it must be a small part of a hard disk's throughput. */
const GUARANTEED_RATE = 10;

type Section = Readonly<Record<string, string | number>>;

export function mirrorResource(ctx: HostContext): string {
  const sections: Readonly<Record<string, Section>> = {
    disk: {
      fencing: 'resource-and-stonith',
      // The server goes on with the other one's disk.
      'on-io-error': 'detach',
      ...copyRates(ctx.cluster),
      // So much of a copy is on its way at a time. With the default of 50 KiB it waits for answers most of the time.
      'c-fill-target': '1M',
    },
    net: {
      protocol: 'C',
      'cram-hmac-alg': 'sha1',
      'shared-secret': ctx.secret(MIRROR_SECRET),
      // A copy after an outage sends only what differs; the comparison on a timer finds what a disk has changed by itself.
      'csums-alg': 'sha1',
      'verify-alg': 'sha1',
      // Who wrote nothing takes what the other one wrote. Else both stay apart until somebody decides.
      'after-sb-0pri': 'discard-zero-changes',
      'after-sb-1pri': 'consensus',
      'after-sb-2pri': 'disconnect',
      // A silent server is noticed after 4 s or so, before Pacemaker has fenced it. Tenths of a second, but for the intervals.
      timeout: 30,
      'ping-int': 4,
      'ping-timeout': 10,
      'connect-int': 4,
    },
    handlers: {
      'fence-peer': `${FENCE_PATH}/fence-peer`,
      'unfence-peer': UNFENCE_COMMAND,
    },
  };
  const overrides = { ...ctx.overrides('global_common.conf'), ...ctx.overrides('drbd.conf') };
  const written = Object.entries(sections).map(([name, section]) =>
    sectionText(name, { ...section, ...changes(overrides[name]) }),
  );
  const hosts = ctx.members('drbd').map(({ name }) => {
    const address = ctx.addressOf(name, 'replication');
    return `  on ${name} {\n    address ${address.includes(':') ? `ipv6 [${address}]` : address}:${MIRROR_PORT};\n  }\n`;
  });
  const volume = `  device ${MIRROR_DEVICE};\n  disk ${MIRROR_DISK};\n  meta-disk internal;\n`;
  return `${managedHeader('#')}resource ${MIRROR} {\n${volume}${written.join('')}${hosts.join('')}}\n`;
}

/** Megabytes per second of a copy: most of an idle link, and at most a tenth of it while there is other work. */
function copyRates({ networks, uses }: Pick<Cluster, 'networks' | 'uses'>): Section {
  const speed = networks.find(({ name }) => name === uses.replication)?.speed ?? 1000;
  const share = (part: number, limit: number): string =>
    `${Math.min(limit, Math.max(1, Math.round((speed / 8) * part)))}M`;
  return { 'c-max-rate': share(0.7, MAX_RATE), 'c-min-rate': share(0.1, GUARANTEED_RATE) };
}

function changes(section: Readonly<Record<string, unknown>> | undefined): Section {
  const given = Object.entries(section ?? {}).filter(
    (entry): entry is [string, string | number] => typeof entry[1] === 'string' || typeof entry[1] === 'number',
  );
  return Object.fromEntries(given);
}

function sectionText(name: string, options: Section): string {
  const lines = Object.entries(options).map(([option, value]) => `    ${option} ${quoted(value)};\n`);
  return `  ${name} {\n${lines.join('')}  }\n`;
}

function quoted(value: string | number): string {
  return /^[A-Za-z0-9-]+$/.test(String(value)) ? String(value) : JSON.stringify(value);
}
