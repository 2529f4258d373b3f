// What `apply` says last: where the users of the cloud log in, and how the operator does on a command line.
import { join } from 'node:path';

import type { Cluster } from '../model/cluster.ts';
import { edgeOrigin, edgeVip } from '../model/desktop-edge.ts';
import { vipFor } from '../model/vip.ts';
import { quote } from '../remote/shell.ts';

interface Place {
  readonly cluster: Pick<Cluster, 'services' | 'vips'>;
  /** Relative when the spec was named so: commands are shown as they can be typed. */
  readonly stateRoot: string;
}

/** Empty where there is no Keystone, and so nothing to log in to. */
export function logInText({ cluster, stateRoot }: Place, lab: boolean): string {
  if (!('keystone' in cluster.services)) return '';
  if (lab)
    return `The cloud of the twins answers inside the lab only: \`hastack verify --lab\` uses it.\n${labOpenText(cluster)}`;
  const openrc = join(stateRoot, 'credentials', 'openrc');
  const dashboardVip = vipFor(cluster, { service: 'horizon', audiences: ['public'] }, 'public');
  const vip = cluster.vips.find(({ name }) => name === dashboardVip);
  const dashboard =
    'horizon' in cluster.services && vip !== undefined
      ? [`  dashboard     https://${vip.dnsName ?? vip.address}/ (user admin, password in ${openrc})`]
      : [];
  const edge = edgeVip(cluster);
  const portal = edge === undefined ? [] : [`  desktops      ${edgeOrigin(edge)}/`];
  return ['Log in:', ...dashboard, ...portal, `  command line  source ${quote(openrc)}`, ''].join('\n');
}

/** Empty where the cloud has no web pages. `words`: what names the lab on the command line. */
export function labOpenText(cluster: Place['cluster'], words: readonly string[] = []): string {
  if (!('horizon' in cluster.services) && edgeVip(cluster) === undefined) return '';
  return `To use the twins' cloud in your browser: ${['hastack lab open', ...words.map((word) => quote(word))].join(' ')}\n`;
}
