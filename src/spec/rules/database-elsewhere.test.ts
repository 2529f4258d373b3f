import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { checkSpec } from '../check.ts';

type Services = Readonly<Record<string, object>>;

function critical(roles: Readonly<Record<string, string>>, services: Services) {
  const hosts = Object.entries({ ...roles, cmp1: 'compute' }).map(
    ([name, role], index) => [name, { roles: [role], addresses: { management: `192.0.2.${20 + index}` } }] as const,
  );
  const spec = {
    cluster: 'test',
    networks: { management: { cidr: '192.0.2.0/24', interface: 'eno1' } },
    vips: {
      public: { network: 'management', address: '192.0.2.9' },
      internal: { network: 'management', address: '192.0.2.10' },
    },
    hosts: Object.fromEntries(hosts),
    services,
  };
  return checkSpec(stringify(spec), 'cluster.yaml').findings.filter(({ severity }) => severity === 'critical');
}

const HOSTS = { ctl1: 'control', net1: 'network', net2: 'network', net3: 'network' };
const neutron = { hosts: ['ctl1'] };

it.each<[string, Record<string, string>, Services, Services]>([
  ['network hosts', HOSTS, {}, { neutron }],
  ['network and database hosts', { ...HOSTS, db1: 'database' }, {}, { galera: { hosts: ['ctl1'] }, neutron }],
  ['a file store', HOSTS, { neutron, glance: { hosts: ['net1'] } }, { glance: { hosts: ['ctl1'] } }],
  ['a volume host', HOSTS, { neutron, cinder: { hosts: ['net1'] } }, { cinder: { hosts: ['ctl1', 'net1'] } }],
])('accepts %s, and with DRBD offers one edit that resolves it', (_, hosts, services, wanted) => {
  expect(critical(hosts, services)).toEqual([]);
  const withMirror = (more: Services) =>
    critical(hosts, { drbd: {}, ...services, ...more }).filter(({ rule }) => rule === 'spec.database-elsewhere');
  const [found] = withMirror({});
  expect(parse(/\{.*\}/.exec(found?.remediation ?? '')?.[0] ?? '')).toEqual(wanted);
  expect(withMirror(wanted)).toEqual([]);
});
