// Samples of the HA rules about entrances and about time-outs that are shorter than the work behind them.
import type { Samples, Tree } from './sample.ts';

const cfg = (text: string): Tree => ({ 'etc/haproxy/haproxy.cfg': text });
const HEAD =
  'global\n user haproxy\ndefaults\n mode http\n timeout connect 5s\n timeout client 1m\n timeout server 1m\n';
const stats = (lines: string): Tree => cfg(`${HEAD}listen stats\n bind 10.0.0.9:1984\n${lines}\n`);
const nova = (bind: string, more = ''): string =>
  `listen nova\n ${bind}\n${more} server a 10.0.0.1:8774 check\n server b 10.0.0.2:8774 check\n`;
const behind = (port: number, lines: string): string =>
  `defaults\n mode http\n${lines}\nlisten x\n bind 10.0.0.9:${port}\n server a 10.0.0.1:${port}\n`;

export const HAPROXY_ENTRANCES: Samples = {
  HA31: {
    bad: cfg(
      `${HEAD}${nova('bind 10.0.0.9:8774')}listen other\n «bind 10.0.0.9:8774\n server a 10.0.0.3:80\n` +
        'frontend a *:81\nfrontend b «0.0.0.0:81\nlisten c\n «bind :79,tcp4@:81\n' +
        'listen d\n bind 10.0.0.9:6000-6010\nlisten e\n «bind ipv4@10.0.0.9:6005\n' +
        'listen f\n bind [FD00:0::1]:82\nlisten g\n «bind fd00::1:82\n' +
        'listen h\n bind "${VIP}:83"\nlisten i\n «bind "$VIP:83"\n',
    ),
    good: [
      cfg(
        `${HEAD}listen a\n bind :80\nlisten b\n bind :::80 v6only\nlisten c\n bind 10.0.0.9:80\nlisten d\n bind quic4@:80\n`,
      ),
      cfg(`${HEAD}listen a\n bind :80-89\nlisten b\n bind :90\nlisten c\n bind :80\n disabled\n`),
      cfg(`${HEAD}${nova('bind 10.0.0.9:8774')}listen other\n bind 10.0.0.8:8774\n server a 10.0.0.3:80\n`),
      cfg(`${HEAD}frontend a\n bind :80\n default_backend x\nfrontend b\n bind :80\n default_backend x\nbackend x\n`),
      // Two processes, each with a file of its own.
      { 'a/etc/haproxy/haproxy.cfg': `${HEAD}listen a\n bind :80\n`, 'b/etc/haproxy/haproxy.cfg': `${HEAD}listen b\n bind :80\n` }, // prettier-ignore
    ],
  },
  HA32: {
    bad: {
      ...cfg(`${HEAD}${nova('bind 10.0.0.9:8774')}listen images\n bind *:9292\nlisten web\n bind :80\n`),
      'etc/nova/nova.conf': '[DEFAULT]\n«osapi_compute_listen = 0.0.0.0\n[database]\nconnection = mysql://x\n',
      'etc/glance/glance-api.conf': '[DEFAULT]\n«bind_host = 10.0.0.1\n',
      'etc/apache2/ports.conf': '«Listen 80\n',
      'etc/mysql/my.cnf': '[mysqld]\nbind_address = 0.0.0.0\n',
    },
    good: {
      ...cfg(`${HEAD}${nova('bind 10.0.0.9:8774')}listen db\n mode tcp\n bind 10.0.0.9:3306\n`),
      'etc/nova/nova.conf': '[DEFAULT]\nosapi_compute_listen = 10.0.0.1\n[database]\nconnection = mysql://x\n',
      'etc/mysql/my.cnf': '[mysqld]\nbind_address = 10.0.0.1\n',
    },
  },
  HA33: {
    bad: cfg(
      `${HEAD}listen a\n bind 10.0.0.9:1984\n «stats enable\nlisten b\n bind 10.0.0.9:1985\n stats enable\n «stats auth admin:password\n`,
    ),
    good: [
      stats(' stats enable\n stats auth watcher:aeNg3oohie'),
      stats(' stats enable\n http-request deny unless { src 10.0.0.0/24 }'),
      cfg(`${HEAD}listen stats\n bind 127.0.0.1:1984\n stats enable\n`),
      cfg('global\n stats socket /run/haproxy.sock level admin\n'),
    ],
  },
  HA34: {
    bad: cfg('«global\n log /dev/log local0\n'),
    good: [
      cfg('global\n log /dev/log local0\n user haproxy\n'),
      { ...cfg('global\n log /dev/log local0\n'), 'etc/systemd/system/haproxy.service.d/u.conf': '[Service]\nUser=haproxy\n' }, // prettier-ignore
    ],
  },
  HA35: {
    bad: cfg(`${HEAD}${nova('«bind 10.0.0.9:8774 ssl crt /etc/haproxy/site.pem')}`),
    good: [
      cfg(`${HEAD}${nova('bind 10.0.0.9:8774 ssl crt /x.pem', ' http-request set-header X-Forwarded-Proto https if { ssl_fc }\n')}`), // prettier-ignore
      cfg(`${HEAD}${nova('bind 10.0.0.9:8774')}`),
    ],
  },
  HA47: {
    bad: {
      ...cfg(
        `${HEAD}${nova('bind 10.0.0.9:8774 ssl crt /x.pem', ' http-request set-header X-Forwarded-Proto https\n')}`,
      ),
      'etc/nova/nova.conf': '«[DEFAULT]\n[database]\nconnection = mysql+pymysql://x\n',
    },
    good: {
      ...cfg(
        `${HEAD}${nova('bind 10.0.0.9:8774 ssl crt /x.pem', ' http-request set-header X-Forwarded-Proto https\n')}`,
      ),
      'etc/nova/nova.conf':
        '[database]\nconnection = mysql+pymysql://x\n[oslo_middleware]\nenable_proxy_headers_parsing = true\n',
    },
  },
  HA36: {
    bad: cfg(behind(6080, ' «timeout server 1m')),
    good: [cfg(behind(6080, ' timeout server 1m\n timeout tunnel 1h')), cfg(behind(8004, ' timeout server 1m'))],
  },
  HA37: {
    bad: cfg(behind(9292, ' «timeout server 1m')),
    good: cfg(behind(9292, ' timeout server 10m')),
  },
  HA48: {
    bad: cfg(behind(8774, ' «timeout connect 50s')),
    good: cfg(behind(8774, ' timeout connect 10s')),
  },
  HA49: {
    bad: cfg(behind(8774, ' timeout server «50\n timeout client «50')),
    good: cfg(behind(8774, ' timeout server 50000\n timeout client 500ms')),
  },
  HA38: {
    bad: {
      ...cfg(behind(8774, ' «timeout server 1m')),
      'etc/nova/nova.conf': '[DEFAULT]\nrpc_response_timeout = 180\n',
    },
    good: cfg(behind(8774, ' timeout server 1m')),
  },
};
