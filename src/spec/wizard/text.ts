// The spec that the answers of `hastack init` come to: a whole cloud, short, with a comment where somebody will look
// for one. What is not in it has a default (`hastack check --explain`).
import { DEFAULT_PRESET } from '../presets/names.ts';
import { availability, document } from '../presets/text.ts';
import { PAIR_AVAILABILITY, twoNodeDrbd } from '../presets/two-node-drbd.ts';
import { addressesIn, isThere } from './addresses.ts';
import { backupText } from './backup-text.ts';
import { ENOUGH, layoutText, serversOf, survivalText } from './layouts.ts';
import { hasExternal, sharesCard } from './network-questions.ts';
import { NONE } from './question.ts';
import type { Given } from './question.ts';
import { countOf, isPair, layoutOf, namesIn } from './server-questions.ts';
import { servicesText } from './services-text.ts';
import { starterCloud } from './starter-cloud.ts';
import { hasExternalStorage } from './storage-questions.ts';
import { word } from './word.ts';

export function cloudText(given: Given): string {
  return document(
    head(given),
    networks(given),
    ...(sharesCard(given) ? [PREPARE] : []),
    vips(given),
    hosts(given),
    ...targets(given),
    servicesText(given),
    ...backupText(given),
    starterCloud(given),
    LAST,
  );
}

/** `3 servers that all do everything`. */
export function shapeOf(given: Given): string {
  const shape = layoutText(countOf(given), layoutOf(given));
  return hasExternalStorage(given) ? shape.replace(/ and keeps? its data/, '') : shape;
}

export function presetOf(given: Given): string {
  return isPair(given) ? twoNodeDrbd.name : DEFAULT_PRESET;
}

function head(given: Given): string {
  return `# A cloud: ${shapeOf(given)}.
${survivalText(countOf(given), layoutOf(given))
  .map((line) => `# ${line}`)
  .join('\n')}
cluster: ${word(given.cluster)}${isPair(given) ? `\npreset: ${presetOf(given)}` : ''}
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
          `  # people reach the instances here, at the addresses of \`floating\`; ${sharesCard(given) ? 'they share the card of the servers' : 'the cloud takes the whole card, which has no address'}`,
          `  external: { cidr: ${external}, zone: edge, interface: ${word(given.externalInterface)}, gateway: ${given.gateway}, floating: ${given.floating} }`,
        ]
      : []),
  ].join('\n');
}

const PREPARE = `# hastack configures the interfaces of the servers, and puts a bridge on the shared card: docs/guide/networking.md
prepare: { network: true }`;

function vips(given: Given): string {
  const { vip, internalVip, dnsName, data } = given;
  const name = dnsName === NONE ? '' : `, name: ${word(dnsName)}`;
  const several = countOf(given) < ENOUGH && !isPair(given) ? '' : ': they move to a living server when theirs fails';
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
  const [own, more, bmcs] = [given.addresses, given.dataAddresses, given.bmcAddresses].map(
    (text) => addressesIn(text) ?? [],
  );
  const width = Math.max(...names.map((name) => name.length)) + 2;
  const lines = serversOf(count, layoutOf(given)).map(({ roles: all }, index) => {
    const roles = all.filter((role) => role !== 'storage' || !hasExternalStorage(given));
    const second = more?.[index] === undefined ? '' : `, data: ${more[index]}`;
    const addresses = `{ management: ${own?.[index] ?? ''}${second} }`;
    return `  ${`${names[index] ?? ''}:`.padEnd(width)}{ roles: [${roles.join(', ')}], addresses: ${addresses}${bmc(given, bmcs?.[index])} }`;
  });
  return `# The servers. One whose network cards have other names says so: interfaces: { management: enp5s0 }${
    count < ENOUGH
      ? ''
      : '\n# What they share and lose together, as racks and power feeds: domains: { rack: r1, power: a }'
  }
hosts:
${[...lines, ...quorumHost(given)].join('\n')}`;
}

function bmc({ bmcKind, bmcUser }: Given, address: string | undefined): string {
  return address === undefined
    ? ''
    : `, bmc: { kind: ${bmcKind}, address: ${address}, user: ${JSON.stringify(bmcUser)} }`;
}

function quorumHost({ names, quorumDevice, quorumDataAddress }: Given): readonly string[] {
  if (!isThere(quorumDevice)) return [];
  const name = ['tie1', 'tie2'].find((each) => !namesIn(names).includes(each)) ?? 'tie3';
  const second = quorumDataAddress === '' ? '' : `, data: ${quorumDataAddress}`;
  return [
    '  # the quorum device, which stores no data; this name becomes its hostname',
    `  ${name}: { roles: [arbiter], addresses: { management: ${quorumDevice}${second} } }`,
  ];
}

function targets(given: Given): readonly string[] {
  if (isPair(given)) return [PAIR_AVAILABILITY];
  return countOf(given) < ENOUGH ? [] : [availability('keepalived', 'host')];
}

const LAST = `# Who else may read the passwords of this cloud and its state: age public keys (age-keygen makes one).
# recipients: [age1...]

# ssh: { user: debian }             # root unless given; sudo must not ask this one for a password
# ntp: [ntp.example.org]            # time servers
# dns: [10.10.1.1]                  # resolvers of the servers`;
