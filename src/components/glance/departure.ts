// With the store `file`, images stay on a host's disk when the spec moves Glance to another host.
import type { ClusterContext } from '../../model/component.ts';
import type { Departure, Leaving } from '../../model/departure.ts';
import { checkLocalFiles } from '../shared/local-files.ts';
import { NAME, imagesOf, storeOf } from './config.ts';

export function glanceDeparture({ cluster }: ClusterContext, leaving: Leaving): Departure {
  if (storeOf(cluster) !== 'file') return { tasks: [] };
  const hint = `copy them to the same directory on ${leaving.staying[0]}, keeping the owner; or delete those that \`openstack image show\` no longer finds`;
  return { tasks: checkLocalFiles(leaving, { id: NAME, directory: imagesOf(cluster), contents: 'images', hint }) };
}
