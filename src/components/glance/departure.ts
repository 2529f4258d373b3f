// With the store `file`, images stay on a host's disk when the spec moves Glance to another host.
import type { ClusterContext } from '../../model/component.ts';
import type { Departure, Leaving } from '../../model/departure.ts';
import { checkLocalFiles } from '../shared/local-files.ts';
import { NAME, imagesOf, storeOf } from './config.ts';

export function glanceDeparture({ cluster }: ClusterContext, leaving: Leaving): Departure {
  if (storeOf(cluster) !== 'file') return { tasks: [] };
  const hint = `copy them to the same path on ${leaving.staying[0]}, keeping the owner; or delete those that \`openstack image show\` no longer finds`;
  const option = { file: 'glance-api.conf', section: 'file', option: 'filesystem_store_datadir' };
  const files = { id: NAME, directory: imagesOf(cluster), option, contents: 'images', hint };
  return { tasks: checkLocalFiles(cluster, leaving, files) };
}
