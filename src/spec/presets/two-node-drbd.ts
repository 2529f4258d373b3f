// Two servers that mirror their disks with DRBD: Pacemaker starts one MariaDB and one RabbitMQ with the mirrored file system, and
// everything else on both; a third machine is the quorum device. No Galera: two members are no majority.
import type { Preset } from './preset.ts';
import * as text from './text.ts';

const BOTH = ['control'] as const;

export const PAIR_AVAILABILITY = text.availability('pacemaker', 'host', { critical: '2min', standard: '3min' });

export const twoNodeDrbd: Preset = {
  name: 'two-node-drbd',
  title: '2 servers with mirrored disks (DRBD), Pacemaker and a quorum device',
  engine: 'pacemaker',
  services: {
    pacemaker: BOTH,
    qdevice: ['arbiter'],
    drbd: BOTH,
    mariadb: BOTH,
    rabbitmq: BOTH,
    memcached: BOTH,
    haproxy: BOTH,
    keepalived: BOTH,
    keystone: BOTH,
    glance: BOTH,
    placement: BOTH,
    nova: BOTH,
    neutron: BOTH,
    cinder: BOTH,
    horizon: BOTH,
    'instance-ha': BOTH,
  },
  // One of each, on the mirrored file system; the other server takes over with the data.
  options: {
    mariadb: { mode: 'active-standby' },
    rabbitmq: { mode: 'active-standby' },
    glance: { mode: 'active-standby' },
  },
  inherent: {
    MQ20: 'one broker at a time, which finds its data on the mirror under one name',
    OS05: 'one volume service at a time, which Pacemaker starts where the mirror is',
  },
  text: (answers) => {
    const site = text.siteOf(answers);
    return text.document(
      text.head(
        site,
        'two-node-drbd',
        'A cloud on two servers with mirrored disks, and a small third machine that breaks ties.',
      ),
      text.networks(site),
      text.vips(site),
      text.hosts(
        site,
        [
          {
            name: 'srv1',
            roles: ['control', 'network', 'compute', 'storage'],
            rack: 'r1',
            power: 'a',
            index: 11,
            bmc: true,
          },
          {
            name: 'srv2',
            roles: ['control', 'network', 'compute', 'storage'],
            rack: 'r2',
            power: 'b',
            index: 12,
            bmc: true,
          },
          { name: 'tie1', roles: ['arbiter'], rack: 'r3', power: 'c', index: 13 },
        ],
        ['The arbiter holds no data; any small machine on a third power feed will do.'],
      ),
      PAIR_AVAILABILITY,
      text.options(site, ['horizon: { vip: public }', 'neutron: { backend: ovn }'], {
        host: 'srv1',
        needed: [
          'drbd:',
          '  # the empty disk of each server that is mirrored: hastack plan shows it before anything is written',
          '  devices: { empty: true }',
          '  # a free address, at which both servers reach the disks of instances and the volumes on the mirror',
          `  share: ${text.at(site.data, 9)}`,
        ],
      }),
    );
  },
};
