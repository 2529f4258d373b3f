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
    last(given),
  );
}

/** `3 hyperconverged servers`. */
export function shapeOf(given: Given): string {
  const shape = layoutText(countOf(given), layoutOf(given));
  return hasExternalStorage(given) ? shape.replace(/ with storage| and storage host/, '') : shape;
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
    `  # ${isThere(data) ? 'SSH, APIs and dashboard' : 'SSH, APIs and dashboard, storage, tunnels and replication'}`,
    `  management: { cidr: ${network}, interface: ${word(given.interface)} }`,
    ...(isThere(data)
      ? [
          '  # storage, tunnels, replication and traffic between services',
          `  data: { cidr: ${data}, interface: ${word(given.dataInterface)} }`,
        ]
      : []),
    ...(hasExternal(given)
      ? [
          `  # floating IPs of instances; ${sharesCard(given) ? 'shares the management NIC' : 'Open vSwitch takes over this NIC, which must have no address'}`,
          `  external: { cidr: ${external}, zone: edge, interface: ${word(given.externalInterface)}, gateway: ${given.gateway}, floating: ${given.floating} }`,
        ]
      : []),
  ].join('\n');
}

const PREPARE = `# hastack configures the interfaces of the servers, and puts a bridge on the shared NIC: docs/guide/networking.md
prepare: { network: true }`;

function vips(given: Given): string {
  const { vip, internalVip, dnsName, data } = given;
  const name = dnsName === NONE ? '' : `, name: ${word(dnsName)}`;
  const several = countOf(given) < ENOUGH && !isPair(given) ? '' : ', which fail over between the controllers';
  return `# Virtual IPs${several}.
vips:
  # APIs and dashboard${name === '' ? '; with a name in your DNS: name: cloud.example.org' : ''}
  public: { network: management, address: ${vip}${name} }
  # traffic between services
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
  return `# The servers. If a host's NICs have other names, add: interfaces: { management: enp5s0 }${
    count < ENOUGH ? '' : '\n# Failure domains, such as racks and power feeds: domains: { rack: r1, power: a }'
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

function last({ operators }: Given): string {
  const ssh = isThere(operators)
    ? `# They can reach SSH and all internal ports: docs/guide/security.md
operators: [${namesIn(operators)
        .map((each) => `'${each}'`)
        .join(', ')}]
ssh: { from: operators }          # with another user than root, add: user: debian`
    : '# ssh: { user: debian }             # default: root; any other user needs passwordless sudo';
  return `tls: { backends: true }             # also encrypt between the load balancers and the API servers

# age public keys (from age-keygen) of other operators who may decrypt the secrets and the state.
# recipients: [age1...]

${ssh}
# ntp: [ntp.example.org]            # time servers
# dns: [10.10.1.1]                  # DNS resolvers of the hosts`;
}
