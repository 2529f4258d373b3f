// The overrides of a spec as a flat list, each with its path in the YAML: `config`, `config.hosts` and `lab.config`.
// Options of tuning profiles are not included.
import type { OptionValue } from '../model/cluster.ts';
import { entriesOf } from './lookup.ts';
import type { SpecPath } from './positions.ts';
import type { ClusterSpec, FilesSpec } from './schema.ts';

export interface ConfigEntry {
  /** Absent: for all hosts. */
  readonly host?: string;
  readonly twinsOnly?: true;
  readonly file: string;
  /** '' in files without sections. */
  readonly section: string;
  readonly option: string;
  readonly value: OptionValue | null;
  readonly paths: Readonly<Record<'file' | 'section' | 'option', SpecPath>>;
}

/** In order of precedence: a later entry wins. */
export function configEntries(spec: ClusterSpec): readonly ConfigEntry[] {
  const { hosts, ...all } = spec.config ?? {};
  return [
    ...entriesIn(all, ['config']),
    ...entriesOf(hosts).flatMap(([host, files]) =>
      entriesIn(files, ['config', 'hosts', host]).map((entry) => ({ ...entry, host })),
    ),
    ...entriesIn(spec.lab?.config ?? {}, ['lab', 'config']).map((entry) => ({ ...entry, twinsOnly: true as const })),
  ];
}

function entriesIn(files: FilesSpec, at: SpecPath): readonly ConfigEntry[] {
  return entriesOf(files).flatMap(([file, sections]) =>
    entriesOf(sections).flatMap(([name, below]): readonly ConfigEntry[] => {
      const paths = { file: [...at, file], section: [...at, file, name], option: [...at, file, name] };
      if (typeof below !== 'object' || below === null || Array.isArray(below))
        return [{ file, section: '', option: name, value: below, paths }];
      return entriesOf(below).map(([option, value]) => ({
        file,
        section: name,
        option,
        value,
        paths: { ...paths, option: [...paths.section, option] },
      }));
    }),
  );
}
