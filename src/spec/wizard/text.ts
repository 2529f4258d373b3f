// The spec that the answers of `hastack init` come to: a whole cloud, short, with a comment where somebody will look
// for one. What is not in it has a default (`hastack check --explain`).
import { availability, document } from '../presets/text.ts';
import { addressesIn, isThere } from './addresses.ts';
import { ENOUGH, layoutText, serversOf, survivalText } from './layouts.ts';
import { hasExternal } from './network-questions.ts';
import { NONE } from './question.ts';
import type { Given } from './question.ts';
import { EXISTING, countOf, layoutOf, namesIn } from './server-questions.ts';

export function cloudText(given: Given): string {
  return document(
    head(given),
    networks(given),
    vips(given),
    hosts(given),
    ...(countOf(given) < ENOUGH ? [] : [availability('keepalived', 'host')]),
    services(given),
    CLOUD,
    LAST,
  );
}

/** `3 servers that all do everything`. */
export function shapeOf(given: Given): string {
  const shape = layoutText(countOf(given), layoutOf(given));
  return given.disks === EXISTING ? shape.replace(' and keep its data', '') : shape;
}

function head(given: Given): string {
  return `# A cloud: ${shapeOf(given)}.
${survivalText(countOf(given))
  .map((line) => `# ${line}`)
  .join('\n')}
cluster: ${word(given.cluster)}
release: epoxy                    # OpenStack 2025.1 on Debian 13 (trixie)`;
}

function networks(given: Given): string {
  const { network, data, external } = given;
  return [
    'networks:',
    `  # ${isThere(data) ? 'you and the users of the cloud reach the servers here' : 'the servers, for everything: you, the users of the cloud, data'}`,
    `  management: { cidr: ${network}, interface: ${word(given.interface)} }`,
    ...(isThere(data)
      ? [
          '  # the servers among themselves: data, and what instances say to each other',
          `  data: { cidr: ${data}, interface: ${word(given.dataInterface)} }`,
        ]
      : []),
    ...(hasExternal(given)
      ? [
          `  # people reach the instances here, at the addresses of \`floating\`; the cloud takes the whole card, which has no address`,
          `  external: { cidr: ${external}, zone: edge, interface: ${word(given.externalInterface)}, gateway: ${given.gateway}, floating: ${given.floating} }`,
        ]
      : []),
  ].join('\n');
}

function vips(given: Given): string {
  const { vip, internalVip, dnsName, data } = given;
  const name = dnsName === NONE ? '' : `, name: ${word(dnsName)}`;
  const several = countOf(given) < ENOUGH ? '' : ': they move to a living server when theirs fails';
  return `# Addresses of the cloud that no server has for itself${several}.
vips:
  # for people and their programs${name === '' ? '; with a name in your DNS: name: cloud.example.org' : ''}
  public: { network: management, address: ${vip}${name} }
  # for the services among themselves
  internal: { network: ${isThere(data) ? 'data' : 'management'}, address: ${internalVip} }`;
}

function hosts(given: Given): string {
  const count = countOf(given);
  const names = namesIn(given.names).map(word);
  const [own, more] = [given.addresses, given.dataAddresses].map((text) => addressesIn(text) ?? []);
  const width = Math.max(...names.map((name) => name.length)) + 2;
  const lines = serversOf(count, layoutOf(given)).map(({ roles: all }, index) => {
    const roles = all.filter((role) => role !== 'storage' || given.disks !== EXISTING);
    const second = more?.[index] === undefined ? '' : `, data: ${more[index]}`;
    const addresses = `{ management: ${own?.[index] ?? ''}${second} }`;
    return `  ${`${names[index] ?? ''}:`.padEnd(width)}{ roles: [${roles.join(', ')}], addresses: ${addresses} }`;
  });
  return `# The servers. One whose network cards have other names says so: interfaces: { management: enp5s0 }${
    count < ENOUGH
      ? ''
      : '\n# What they share and lose together, as racks and power feeds: domains: { rack: r1, power: a }'
  }
hosts:
${lines.join('\n')}`;
}

const DEVICES: Readonly<Record<string, string>> = {
  empty: 'devices: { empty: true }',
  ssd: 'devices: { rotational: false }',
  hdd: 'devices: { rotational: true }',
  file: 'devices: [/var/lib/ceph/osd.img], fileSize: 50G',
};

function services(given: Given): string {
  const several = countOf(given) >= ENOUGH;
  if (given.disks === EXISTING) {
    return `services:
  # keeps images and the disks of instances: yours, by its ceph.conf and the keyrings beside it (docs/guide/existing-ceph.md)
  ceph: { existing: { config: ceph/ceph.conf } }
  glance: { store: ceph }
  # lets several servers look after one volume
  etcd: true`;
  }
  const copies = several ? `${ENOUGH} replicas on different servers` : 'one replica';
  const where = given.disks === 'file' ? 'in a file of this size' : 'on empty disks only';
  return `services:
  # keeps images and the disks of instances: ${copies}, ${where}
  ceph: { ${DEVICES[given.disks] ?? ''} }
  glance: { store: ceph }${several ? '\n  # lets several servers look after one volume\n  etcd: true' : ''}`;
}

const CLOUD = `# Projects, users, networks, flavors and images (docs/guide/cloud.md).
cloud:
  graceDays: 14                   # a project removed from here is disabled, and deleted 14 days later`;

const LAST = `# Who else may read the passwords of this cloud and its state: age public keys (age-keygen makes one).
# recipients: [age1...]

# ssh: { user: debian }             # root unless given; sudo must not ask this one for a password
# ntp: [ntp.example.org]            # time servers
# dns: [10.10.1.1]                  # resolvers of the servers`;

/** As YAML reads it as text: a name may be a number or a truth value. */
export function word(text: string): string {
  return /^[A-Za-z]/.test(text) && !/^(true|false|null|yes|no|on|off|y|n)$/i.test(text) ? text : `'${text}'`;
}
