// An unprivileged HAProxy that terminates TLS for services of its own host. It is independent of the load balancer,
// which maintenance stops and not every host has. Manual: https://docs.haproxy.org/3.0/configuration.html
import { writeHaproxyCfg } from '../../formats/haproxy-cfg-write.ts';
import type { HaproxySection } from '../../formats/haproxy-cfg-write.ts';
import { managedHeader } from '../../formats/managed-header.ts';
import type { CertificateContribution, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { TLS_DIRECTORY } from '../oslo/sections.ts';

export interface TlsProxy {
  readonly unit: string;
  readonly certificate: string;
  readonly description: string;
  readonly nice: number;
}

/** For the component that runs one. */
export const TLS_PROXY_PACKAGE = { name: 'haproxy', unit: 'haproxy.service' } as const;

const COMMON: readonly HaproxySection[] = [
  {
    keyword: 'global',
    lines: [
      // Only errors at its start. "No server available" would follow every restart of a service.
      ['quiet'],
      ['ssl-default-bind-options', 'ssl-min-ver', 'TLSv1.3'],
      ['ca-base', TLS_DIRECTORY],
      ['crt-base', TLS_DIRECTORY],
    ],
  },
  {
    keyword: 'defaults',
    lines: [
      ['mode', 'tcp'],
      ['retries', '0'],
      ['timeout', 'connect', '10s'],
      ['timeout', 'client-hs', '10s'],
      // Both ends have their own timeouts. Keepalives end the sessions of a dead client.
      ['timeout', 'client', '2d'],
      ['timeout', 'server', '2d'],
      ['option', 'clitcpka'],
      ['clitcpka-idle', '30s'],
      ['clitcpka-intvl', '10s'],
      ['clitcpka-cnt', '3'],
    ],
  },
];

export function proxyCertificate({ certificate: name, unit: reader }: TlsProxy): CertificateContribution {
  return { name, owner: 'root', group: 'haproxy', uses: ['internal'], bundle: true, takenUpBy: { unit: reader } };
}

export function tlsBind({ certificate }: TlsProxy, address: string): readonly string[] {
  return ['bind', address, 'ssl', 'crt', `${certificate}.pem`];
}

/** For a `server` line that leads to the proxy of this host. */
export function tlsTo(host: string): readonly string[] {
  return ['ssl', 'verify', 'required', 'ca-file', 'ca.crt', 'verifyhost', host];
}

/** A reload drops no connection. */
export function tlsProxy(ctx: HostContext, proxy: TlsProxy, sections: readonly HaproxySection[]): readonly Resource[] {
  const name = proxy.unit;
  const path = `/etc/haproxy/${name}.cfg`;
  const notifies = [`unit:${name}`] as const;
  return [
    file({
      path,
      content: managedHeader('#') + writeHaproxyCfg([...COMMON, ...sections]),
      validate: '/usr/sbin/haproxy -c -q -f "$1"',
      notifies,
    }),
    configFile(ctx, {
      path: `/etc/systemd/system/${name}.service`,
      format: 'systemd',
      tree: {
        Unit: { Description: proxy.description, After: 'network.target', StartLimitIntervalSec: 0 },
        Service: {
          Type: 'notify',
          ExecStart: `/usr/sbin/haproxy -Ws -f ${path}`,
          ExecReload: [`/usr/sbin/haproxy -c -q -f ${path}`, '/bin/kill -USR2 $MAINPID'],
          KillMode: 'mixed',
          SuccessExitStatus: 143,
          Restart: 'always',
          RestartSec: '200ms',
          User: 'haproxy',
          ProtectSystem: 'strict',
          ProtectHome: 'yes',
          NoNewPrivileges: 'yes',
          // HAProxy derives its limit on connections from this.
          LimitNOFILE: 65_536,
          Nice: proxy.nice,
        },
        Install: { WantedBy: 'multi-user.target' },
      },
    }),
    unit(name, { onChange: 'reload' }),
  ];
}
