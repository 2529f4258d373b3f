import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { withoutHost } from './without-host.ts';

it('deletes a host wherever the spec names one, and nothing that only has its name', () => {
  const { text, paths } = withoutHost(
    `vips: { public: { hosts: [a, b] } }
hosts:
  a: { domains: { rack: b } } # stays
  "b": {}
services:
  ceph: { monitors: [b, a] }
  nova: { aggregates: { b: { hosts: [a, b] } } }
  swift: { devices: { a: [b], b: [/dev/sdb] }, drain: { b: [/dev/sdb] } }
config: { hosts: { b: {} } }
cloud: { users: { b: {} } }
`,
    'b',
  );
  expect(parse(text)).toEqual({
    vips: { public: { hosts: ['a'] } },
    hosts: { a: { domains: { rack: 'b' } } },
    services: {
      ceph: { monitors: ['a'] },
      nova: { aggregates: { b: { hosts: ['a'] } } },
      swift: { devices: { a: ['b'] }, drain: {} },
    },
    config: { hosts: {} },
    cloud: { users: { b: {} } },
  });
  expect(text).toContain('# stays');
  expect(paths.map((path) => path.join('.'))).toEqual([
    'vips.public.hosts.1',
    'hosts.b',
    'services.ceph.monitors.0',
    'services.nova.aggregates.b.hosts.1',
    'services.swift.devices.b',
    'services.swift.drain.b',
    'config.hosts.b',
  ]);
});

it('says what to do when other hosts are written in terms of it', () => {
  const text = 'hosts:\n  a: &same { roles: [compute] }\n  b: { <<: *same }\n';
  expect(() => withoutHost(text, 'a')).toThrow(/anchor/);
  expect(withoutHost(text, 'b').paths).toEqual([['hosts', 'b']]);
});

it('refuses to remove the only host of a service, but not of a list that may be empty', () => {
  const text =
    'services: { horizon: { hosts: [a] }, nova: { aggregates: { ssd: { hosts: [b] } } } }\nlab: { ownKernel: [b] }\n';
  expect(() => withoutHost(text, 'a')).toThrow('a is the only host in services.horizon.hosts');
  expect(withoutHost(text, 'b').paths).toHaveLength(2);
});
