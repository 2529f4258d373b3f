// A removal is refused while a host has files of a service that no remaining host has. The disks are compared, because a
// service's records do not always say where its files are. Files match by path and size, so an interrupted copy does not count.
import { plural } from '../../lib/text.ts';
import type { Cluster } from '../../model/cluster.ts';
import type { DepartureTask, Leaving } from '../../model/departure.ts';
import type { HostView, Recovery, RecoveryOptions, RecoveryVerdict } from '../../model/recovery.ts';
import { sh } from '../../remote/shell.ts';
import { DONE, silent } from './departure.ts';
import { overriddenValues } from './timers.ts';
import type { OptionName } from './timers.ts';

interface LocalFiles {
  readonly id: string;
  readonly directory: string;
  /** With which `config:` can name another directory. Files may be in both. */
  readonly option: OptionName;
  /** What the files hold, in the plural. */
  readonly contents: string;
  readonly hint: string;
}

/** Full paths, by size and path within the directory. Users choose the subdirectories of their backups. */
type Listing = ReadonlyMap<string, string>;

/** No task for a host that is off: its disk cannot be read. */
export function checkLocalFiles(cluster: Cluster, leaving: Leaving, files: LocalFiles): readonly DepartureTask[] {
  const { host, isOff, staying } = leaving;
  if (isOff) return [];
  const { id, contents } = files;
  const directories = [files.directory, ...overriddenValues({ cluster }, files.option).map(String)];
  const text = sh`for directory in ${directories}; do
  [ ! -e "$directory" ] || find -H "$directory" -type f -printf '%s %P\\0%p\\0' || exit 1
done`;
  const work: Recovery<Listing> = {
    id,
    hosts: [host, ...staying],
    read: () => ({ text, timeout: 180 }),
    parse: (_host, output) =>
      new Map([...output.matchAll(/([^\0]*)\0([^\0]*)\0/g)].map(([, key = '', path = '']) => [key, path])),
    decide: (views, options) => ({ ...compare(files, views, options), evidence: [] }),
  };
  return [{ stage: 'drain', does: `check that no ${contents} are only on its disk`, work }];
}

/** The first view is that of the host that leaves. */
function compare(
  { id, contents, hint }: LocalFiles,
  views: readonly HostView<Listing>[],
  options: RecoveryOptions,
): RecoveryVerdict {
  const unread = views.find((each) => !each.read);
  if (unread !== undefined) return silent(`${id}: ${unread.reason}`, options);
  const [own = [], ...others] = views.map((each) => (each.read ? [...each.view] : []));
  const kept = new Set(others.flat().map(([key]) => key));
  const missing = own.filter(([key]) => !kept.has(key)).map(([, path]) => JSON.stringify(path));
  if (missing.length === 0) return DONE;
  const reason = `only ${views[0]?.host} has ${plural(missing.length, 'file')} of ${contents}, such as ${missing[0]}`;
  return { kind: 'refuse', reason, hint };
}
