// Refuses a plan that moves a deployed Galera away from the services' hosts, or back to them. Blank members would form a
// new, empty cluster, and a former member would keep running outside the spec. The option files on the hosts tell what is
// deployed, so this costs no request.
import { isManaged } from '../../formats/managed-header.ts';
import { listed } from '../../lib/text.ts';
import { serviceHosts } from '../../model/cluster.ts';
import type { Guard, GuardContext, Refusals } from '../../model/guard.ts';
import type { Reading } from '../../model/resource.ts';
import type { FileState } from '../../resources/file-kind.ts';
import { MEMBERS_COMMENT, OPTION_FILE, databaseClientHosts } from '../galera/clients.ts';

const HINT =
  'Put the role database and services.galera.hosts back as they were: hastack cannot move a deployed Galera.';

export const databaseMoveGuard: Guard = { order: 30, refusals: databaseMoveRefusals };

function databaseMoveRefusals({ cluster, readings }: GuardContext): Refusals {
  // The content is read only where the file differs from the desired one.
  const files = [...readings].flatMap(([host, resources]) => {
    const reading = resources.get(`file:${OPTION_FILE}`) as Reading<FileState> | undefined;
    const text = reading?.known === true && reading.state.type === 'file' ? (reading.state.content ?? '') : '';
    return isManaged(text) ? [{ host, lines: text.split('\n') }] : [];
  });
  const clients = databaseClientHosts(cluster);
  const leaving = files
    .filter(
      ({ host, lines }) => clients.includes(host) && lines.some((line) => line.startsWith('wsrep_cluster_address')),
    )
    .map(({ host }) => host);
  if (leaving.length > 0) return refusal(`Galera is deployed on ${listed(leaving)}, where the spec no longer has it`);
  const members = serviceHosts(cluster, 'galera');
  const deployed = files
    .flatMap(({ lines }) => lines.filter((line) => line.startsWith(MEMBERS_COMMENT)))
    .map((line) => line.slice(MEMBERS_COMMENT.length).split(' '))
    .find((hosts) => !hosts.some((host) => members.includes(host)));
  if (deployed === undefined) return [];
  return refusal(`Galera is deployed on ${listed(deployed)}, and would start empty on ${listed(members)}`);
}

function refusal(reason: string): Refusals {
  return [{ group: 'galera', reason, hint: HINT }];
}
