// Samples of what the hosts of a virtual router say of each other.
import type { Samples, Tree } from './sample.ts';

const FILE = 'etc/keepalived/keepalived.conf';
const VIP = ' virtual_ipaddress {\n  10.0.0.9/24\n }\n';
const one = (lines: string): string => `vrrp_instance one {\n interface e0\n virtual_router_id 5\n${lines}}\n`;
const pair = (first: string, second: string): Tree => ({
  [`a/${FILE}`]: one(`${first}\n${VIP}`),
  [`b/${FILE}`]: one(`${second}\n${VIP}`),
});
const sends = (name: string, source: string, peer: string): string =>
  `vrrp_instance ${name} {\n interface e0\n ${source}\n unicast_peer {\n  ${peer}\n }\n}\n`;
const FIRST = sends('one', 'unicast_src_ip 10.0.0.1', '10.0.0.2');

export const KEEPALIVED_HOSTS: Samples = {
  KA38: {
    bad: pair(' state MASTER\n priority 100', ' state BACKUP\n «priority 110'),
    good: [
      pair(' state MASTER\n priority 110', ' state BACKUP\n priority 100'),
      pair(' state BACKUP\n priority 100', ' state BACKUP\n priority 110'),
    ],
  },
  KA39: {
    bad: {
      [`a/${FILE}`]: one(' unicast_src_ip 10.0.0.1\n virtual_ipaddress {\n  «10.0.0.1/24\n }\n'),
      [`b/${FILE}`]: one(' virtual_ipaddress {\n  10.0.0.9/24\n  «10.0.0.3\n }\n'),
      'b/etc/hosts': '10.0.0.3 b\n10.0.0.9 cloud.example.org cloud\n',
    },
    good: [
      { [`a/${FILE}`]: one(` unicast_src_ip 10.0.0.1\n${VIP}`), 'a/etc/hosts': '10.0.0.1 a\n10.0.0.9 cloud\n' },
      { [`a/${FILE}`]: one(` priority 255\n unicast_src_ip 10.0.0.9\n${VIP}`) },
    ],
  },
  KA40: {
    bad: {
      [FILE]: `${one(VIP)}«virtual_server 192.168.200.100 443 {\n delay_loop 6\n}\nvirtual_server 10.10.10.2 1358 {\n}\n`,
    },
    good: { [FILE]: `${one(VIP)}virtual_server 10.0.0.9 443 {\n delay_loop 6\n}\n` },
  },
  KA46: {
    bad: {
      [`a/${FILE}`]:
        sends('one', '«unicast_src_ip 10.0.0.1', '10.0.0.2') + sends('two', '«unicast_src_ip 10.0.0.2', '10.0.0.1'),
      [`b/${FILE}`]: FIRST + sends('two', '«unicast_src_ip 10.0.0.3', '10.0.0.2'),
    },
    good: [
      { [FILE]: FIRST + sends('two', 'unicast_src_ip 10.0.0.1', '10.0.0.2') },
      { [FILE]: FIRST + sends('two', 'unicast_src_ip 10.0.1.1', '10.0.1.2') },
      { [FILE]: FIRST + sends('two', 'unicast_src_ip fd00::1', 'fd00::2') },
      { [FILE]: FIRST + sends('two', '@b unicast_src_ip 10.0.0.2', '10.0.0.1') },
      { [FILE]: FIRST + sends('one', 'unicast_src_ip 10.0.0.2', '10.0.0.1') },
      { [`a/${FILE}`]: FIRST, [`b/${FILE}`]: sends('two', 'unicast_src_ip 10.0.0.2', '10.0.0.1') },
    ],
  },
};
