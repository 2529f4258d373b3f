// The `cloud:` section that `hastack init` writes: flavors, the public network and a first project.
// The image is a comment, because a rehearsal must work without the Internet.
import { indent } from '../../lib/text.ts';
import { overlaps } from '../addresses.ts';
import { addressesIn, isThere } from './addresses.ts';
import { hasExternal } from './network-questions.ts';
import { NONE } from './question.ts';
import type { Given } from './question.ts';
import { usesNfs } from './storage-questions.ts';
import { word } from './word.ts';

const FLAVORS = [
  { name: 'm1.small', vcpus: 1, ram: '2G', disk: 20 },
  { name: 'm1.medium', vcpus: 2, ram: '4G', disk: 40 },
  { name: 'm1.large', vcpus: 4, ram: '8G', disk: 80 },
];

/** A router takes one address of the floating range; a smaller range is left to `hastack verify`. */
const LEAST_FLOATING = 4;

export function starterCloud(given: Given): string {
  const lines = [
    'graceDays: 14                   # a project removed from here is disabled, and deleted 14 days later',
    ...flavors(given),
    '# images: { debian-13: { known: debian-13 } }   # a download from the Internet: uncomment it after the rehearsal',
    ...(hasExternal(given) ? ['networks:', '  public: { physical: external, external: true }'] : []),
    ...(given.project === NONE ? [] : project(given)),
  ];
  return `# Projects, users, networks, flavors and images (docs/guide/cloud.md).\ncloud:\n${indent(lines.join('\n'))}`;
}

function flavors(given: Given): readonly string[] {
  const diskless = usesNfs(given);
  return [
    ...(diskless ? ['# no `disk`, which would be local to one server: instances boot from a volume on the NAS'] : []),
    'flavors:',
    ...FLAVORS.map(
      ({ name, vcpus, ram, disk }) => `  ${name}: { vcpus: ${vcpus}, ram: ${ram}${diskless ? '' : `, disk: ${disk}`} }`,
    ),
  ];
}

function project(given: Given): readonly string[] {
  const name = word(given.project);
  return [
    `# apply writes the passwords to .hastack/${given.cluster}/credentials/users.yaml`,
    'users:',
    `  ${name}: {}`,
    'projects:',
    `  ${name}:`,
    `    users: { ${name}: member }`,
    `    networks: { lan: { cidr: ${tenantNetwork(given)} } }`,
    ...(hasExternal(given) ? [`    ${router(given)}`] : []),
    '    securityGroups: { default: [ping, ssh] }   # from any address',
  ];
}

/** One that hides none of the site's networks from instances. */
function tenantNetwork({ network, data, external }: Given): string {
  const site = [network, data, external].filter(isThere);
  const isFree = (cidr: string): boolean => !site.some((other) => overlaps(other, cidr));
  return ['192.168.100.0/24', '172.20.100.0/24', '10.200.100.0/24'].find(isFree) ?? '100.64.100.0/24';
}

function router({ floating }: Given): string {
  const line = 'routers: { gate: { external: public, networks: [lan] } }';
  const scarce = (addressesIn(floating)?.length ?? Infinity) < LEAST_FLOATING;
  return scarce ? `# ${line}   # would take one of the few floating IPs` : line;
}
