// A removal is refused while a host has files of a service that no remaining host has. The disks are compared, because a
// service's records do not always say where its files are. Files match by name and size, so an interrupted copy does not count.
import { listed, plural } from '../../lib/text.ts';
import type { DepartureTask, Leaving } from '../../model/departure.ts';
import type { HostView, Recovery, RecoveryOptions, RecoveryVerdict } from '../../model/recovery.ts';
import { sh } from '../../remote/shell.ts';
import { DONE, silent } from './departure.ts';

interface LocalFiles {
  readonly id: string;
  readonly directory: string;
  /** What the files hold, in the plural. */
  readonly contents: string;
  readonly hint: string;
}

/** No task for a host that is off: its disk cannot be read. */
export function checkLocalFiles({ host, isOff, staying }: Leaving, files: LocalFiles): readonly DepartureTask[] {
  if (isOff) return [];
  const { id, directory, contents } = files;
  const text = sh`[ ! -e ${directory} ] || find -H ${directory} -type f -printf '%s %f\\n'`;
  const work: Recovery<readonly string[]> = {
    id,
    hosts: [host, ...staying],
    read: () => ({ text, timeout: 180 }),
    parse: (_host, output) => output.split('\n').filter((line) => line !== ''),
    decide: (views, options) => ({ ...compare(files, views, options), evidence: [] }),
  };
  return [{ stage: 'drain', does: `check that no ${contents} are only on its disk`, work }];
}

/** The first view is that of the host that leaves. */
function compare(
  { id, directory, contents, hint }: LocalFiles,
  views: readonly HostView<readonly string[]>[],
  options: RecoveryOptions,
): RecoveryVerdict {
  const unread = views.find((each) => !each.read);
  if (unread !== undefined) return silent(`${id}: ${unread.reason}`, options);
  const [own = [], ...others] = views.map((each) => (each.read ? each.view : []));
  const kept = new Set(others.flat());
  const missing = own.filter((file) => !kept.has(file)).map((file) => file.replace(/^\d+ /, ''));
  if (missing.length === 0) return DONE;
  const found = `${plural(missing.length, 'file')} of ${contents} in ${directory}`;
  return {
    kind: 'refuse',
    reason: `only ${views[0]?.host} has ${found}, such as ${listed(missing.slice(0, 2))}`,
    hint,
  };
}
