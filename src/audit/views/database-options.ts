// Every option of the database server's files with what the servers themselves know of it.
import type { Option } from '../../formats/document.ts';
import { mariadbName } from '../../formats/overrides.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { editDistance, nearestAmong } from '../../lib/nearest.ts';
import { remembered } from '../../lib/remembered.ts';
import type { AuditFile, Estate } from '../estate.ts';
import { DATABASES, GONE } from '../releases/tables.ts';
import { isCommand } from './commands.ts';

export interface DatabaseOption {
  readonly file: AuditFile<'mycnf'>;
  readonly option: Option;
  /** MariaDB or MySQL has it, or had it. */
  readonly listed: boolean;
  /** No server has it. */
  readonly unknown: boolean;
  /** One that is written nearly so. */
  readonly meant?: string;
  /** So nearly that it is a slip of the pen. */
  readonly misspelt: boolean;
}

/** Groups that the server reads, and nobody else. */
const SERVER = /^(?:server|mysqld|mariadb|mariadbd|galera)$/;
/** Options of plug-ins are there when the plug-in is; unknown ones with `loose` are passed over. */
const OPEN =
  /^(?:loose|rocksdb|spider|tokudb|mroonga|connect|columnstore|s3|oqgraph|sphinx|handlersocket|(?:server_)?audit|file_key|hashicorp|aws|simple_password|cracklib|validate_password|percona|disks|rpl_semi|thread_pool|group_replication|mysqlx|ndb|federated|gssapi|pam|provider|clone|keyring|wsrep|pxc|query_response_time|sql_error_log|raft|duckdb|caching_sha2|authentication)_/;
/** The name of a plug-in is the option that switches it on. */
const PLUGIN =
  /^(?:rocksdb|spider|tokudb|mroonga|columnstore|s3|oqgraph|sphinx|server_audit|validate_password|disks|group_replication|ndbcluster|gssapi|pam|ed25519|sql_error_log|clone|query_response_time)$/;
const OF_WINDOWS = /^(?:(?:enable_)?named_pipe|shared_memory)/;

export function databaseOptions(estate: Estate): readonly DatabaseOption[] {
  return estate.view(allOptions);
}

function allOptions(estate: Estate): readonly DatabaseOption[] {
  const judge = judging();
  return flatMapped(estate.of('mycnf'), (file) =>
    flatMapped(
      file.document.sections.filter(({ name }) => SERVER.test(name)),
      ({ options }) => options,
    )
      .filter(({ line }) => !isCommand(file, line))
      .map((option) => ({ file, option, ...judge(mariadbName(option.key)) })),
  );
}

type Verdict = Pick<DatabaseOption, 'listed' | 'unknown' | 'meant' | 'misspelt'>;

/** Each name is looked up once. */
function judging(): (name: string) => Verdict {
  const gone = new Set(GONE.map(([key]) => key));
  const words = DATABASES.words().map((word) => word.toLowerCase());
  const near = nearestAmong(words, MOST_EDITS);
  // The servers take the beginning of a name for the name.
  const beginnings = remembered((length: number) => new Set(words.map((word) => word.slice(0, length))));
  const isKnown = (name: string) => gone.has(name) || beginnings(name.length).has(name);
  return remembered((name) => judged(name, { isKnown, near }));
}

interface Lists {
  readonly isKnown: (name: string) => boolean;
  readonly near: (name: string) => string | undefined;
}

/** Shorter words are too often a few letters from another. */
const SHORTEST = 8;
const MOST_EDITS = 3;
const LONG = 12;
/** Also the name of a key cache or of a source before a dot; and dots alone, for lines that were left out. */
const PREFIX = /^(?:(?:skip|disable|enable|autoset|maximum)_|\w+\.|[.…]+$)/;

function judged(name: string, { isKnown, near }: Lists): Verdict {
  const isOne = isKnown(name) || isKnown(name.replace(PREFIX, ''));
  if (isOne) return { listed: true, unknown: false, misspelt: false };
  const unknown = !OPEN.test(name) && !PLUGIN.test(name) && !OF_WINDOWS.test(name);
  const meant = name.length < SHORTEST ? undefined : near(name);
  const edits = meant === undefined ? Number.POSITIVE_INFINITY : editDistance(name, meant);
  if (meant === undefined || edits > MOST_EDITS) return { listed: false, unknown, misspelt: false };
  return { listed: false, unknown, meant, misspelt: edits <= (name.length < LONG ? 1 : 2) };
}
