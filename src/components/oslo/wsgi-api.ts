// An OpenStack API with threads under uWSGI, behind both VIPs: its endpoint, its ini file and its unit's drop-in.
// Paths follow Debian's packages. uwsgi.ts explains the settings.
import type { ConfigTree } from '../../formats/config-tree.ts';
import type { EndpointContribution, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { configFile } from '../../resources/config-file.ts';
import { BUSY } from '../shared/balancer.ts';
import { workersOf } from './accounts.ts';
import { uwsgiIni, uwsgiUnit } from './uwsgi.ts';
import type { UwsgiOptions } from './uwsgi.ts';

/** As Debian runs Heat. */
const THREADS = 8;

export interface WsgiApi extends Pick<UwsgiOptions, 'wsgiFile' | 'modules' | 'messaging' | 'environment'> {
  /** As in the spec, and below /etc, /var/lib and /var/log. */
  readonly service: string;
  readonly unit: string;
  readonly endpoint: EndpointContribution;
}

export function wsgiEndpoint(
  unit: string,
  own: Pick<EndpointContribution, 'name' | 'port'> & Partial<EndpointContribution>,
): EndpointContribution {
  return {
    serviceName: own.name,
    path: '',
    mode: 'http',
    vips: ['public', 'internal'],
    backendUse: 'internal',
    tls: true,
    balance: 'roundrobin',
    check: { kind: 'http', path: '/healthcheck', expect: '200' },
    timeouts: { check: BUSY.check },
    cutSessionsAfter: BUSY.cutSessionsAfter,
    uwsgi: { file: iniName(unit), threads: THREADS },
    ...own,
  };
}

export function wsgiIni(ctx: HostContext, api: WsgiApi): Resource {
  const { service, unit, endpoint, ...program } = api;
  const tree = uwsgiIni({
    ...program,
    name: unit,
    endpoint: endpoint.name,
    address: ctx.address('internal'),
    port: endpoint.port,
    processes: workersOf(ctx.cluster, service),
    threads: THREADS,
    directory: `/var/lib/${service}`,
    log: `/var/log/${service}/${unit}.log`,
  });
  return configFile(ctx, { path: iniPath(api), format: 'ini', tree, notifies: [`unit:${unit}`] });
}

export function wsgiUnit(api: WsgiApi): ConfigTree {
  return uwsgiUnit({ name: api.unit, ini: iniPath(api), shared: true });
}

function iniPath({ service, unit }: WsgiApi): string {
  return `/etc/${service}/${iniName(unit)}`;
}

function iniName(unit: string): string {
  return `${unit}-uwsgi.ini`;
}
