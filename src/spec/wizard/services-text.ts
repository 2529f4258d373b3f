// The `services:` section that `hastack init` writes: storage, instance HA and monitoring. A protection that was
// declined is a comment and not `false`, so that `check` keeps reporting it.
import { indent } from '../../lib/text.ts';
import { isThere } from './addresses.ts';
import { ENOUGH } from './layouts.ts';
import { MAIL_PASSWORD_FILE, hasBmcs, hasMail, hasWatchdog } from './protection-questions.ts';
import { NONE } from './question.ts';
import type { Given } from './question.ts';
import { countOf, isPair, namesIn } from './server-questions.ts';
import { EXISTING, replicasText, usesNfs } from './storage-questions.ts';

export function servicesText(given: Given): string {
  return `services:\n${indent([...storage(given), ...instanceHa(given), ...monitoring(given)].join('\n'))}`;
}

const DEVICES: Readonly<Record<string, string>> = {
  empty: 'devices: { empty: true }',
  ssd: 'devices: { rotational: false }',
  hdd: 'devices: { rotational: true }',
  file: 'devices: [/var/lib/ceph/osd.img], fileSize: 50G',
};

function storage(given: Given): readonly string[] {
  if (isPair(given)) {
    return [
      '# replicates one empty disk of each server; instance disks and volumes are at `share` (docs/guide/two-servers.md)',
      `drbd: { ${DEVICES[given.disks] ?? ''}, share: ${given.share} }`,
      ...(given.quorumDevice === NONE ? ['qdevice: false'] : []),
    ];
  }
  if (usesNfs(given)) {
    return [
      '# images and volumes on your NAS (docs/guide/storage.md)',
      `glance: { store: nfs, server: ${JSON.stringify(given.nfsImages)} }`,
      `cinder: { store: nfs, server: ${JSON.stringify(given.nfsVolumes)} }`,
    ];
  }
  const locks = countOf(given) < ENOUGH ? [] : ['# distributed locks, so that Cinder runs active/active', 'etcd: true'];
  return [...ceph(given), 'glance: { store: ceph }', ...locks];
}

function ceph(given: Given): readonly string[] {
  if (given.disks === EXISTING) {
    return [
      '# images, volumes and instance disks on your Ceph: its ceph.conf, with the keyrings beside it (docs/guide/storage.md)',
      'ceph: { existing: { config: ceph/ceph.conf } }',
    ];
  }
  const where = given.disks === 'file' ? 'in a file of this size' : 'on empty disks only';
  return [
    `# images, volumes and instance disks: ${replicasText(given)}, ${where}`,
    `ceph: { ${DEVICES[given.disks] ?? ''} }`,
  ];
}

/** The preset of a pair already has it. */
function instanceHa(given: Given): readonly string[] {
  if (countOf(given) < ENOUGH) return [];
  if (hasWatchdog(given)) {
    return [
      '# restarts the instances of a failed server; one that loses quorum resets itself (docs/guide/fencing.md)',
      'instance-ha: { fencing: watchdog }',
    ];
  }
  return [
    '# restarts the instances of a failed server; needs a `bmc` on every host, or watchdogs (docs/guide/instance-ha.md)',
    `${hasBmcs(given) ? '' : '# '}instance-ha: true`,
  ];
}

function monitoring(given: Given): readonly string[] {
  const comment = '# alerts by mail; a relay without TLS needs tls: false (docs/guide/monitoring.md)';
  if (!hasMail(given))
    return [comment, '# monitoring: { mail: { to: [ops@example.org], server: "mail.example.org:587" } }'];
  const to = namesIn(given.mail).map((address) => JSON.stringify(address));
  const login = isThere(given.mailUser)
    ? `, user: ${JSON.stringify(given.mailUser)}, password: ${MAIL_PASSWORD_FILE}`
    : '';
  return [
    comment,
    'monitoring:',
    `  mail: { to: [${to.join(', ')}], server: ${JSON.stringify(given.mailServer)}${login}${given.mailTls === 'no' ? ', tls: false' : ''} }`,
  ];
}
