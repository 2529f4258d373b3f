// The settings of rabbitmq.conf against what the releases of RabbitMQ know. Settings of plug-ins are left out.
import type { Option } from '../../formats/document.ts';
import { flatMapped } from '../../lib/flat-mapped.ts';
import { isWithinEdits, nearestAmong } from '../../lib/nearest.ts';
import { firstMatching } from '../../lib/patterns.ts';
import type { AuditFile, Estate } from '../estate.ts';
import { RABBITMQ } from '../releases/tables.ts';
import type { Entry } from '../releases/vocabulary.ts';

export interface RabbitOption {
  readonly file: AuditFile<'rabbitmq'>;
  readonly option: Option;
  /** Absent: no release knows it. */
  readonly entry?: Entry;
  /** Then: a setting that is written nearly so. */
  readonly meant?: string;
}

/** Plug-ins have settings of their own; of some branches the list has the beginning only. */
const UNLISTED =
  /^(?:auth_(?!backend|mechanism)|mqtt|stomp|web_|management|prometheus|trust_store|shovel|federation|stream|amqp|cluster_formation\.(?:consul|etcd|k8s|aws|node_cleanup\.(?:interval|only_log_warning)$|proxy\.)|aws\.|event_exchange\.|http_dispatch\.|channel_interceptor\.|quorum_queue\.member_placement_tag$|erlang\.K$|tracing|osiris|delayed)|ssl_options|definitions\.tls|\.formatter\.|color_esc_seqs/;

/** The settings of these plug-ins have a dot behind the name, never an underscore. */
const DOT_MISSING = /^(management(?!_agent\.)|prometheus|(?:web_)?(?:mqtt|stomp)|trust_store|shovel|federation)_/;

/** The plug-in whose name a key begins with, when the dot behind it is missing. */
export function pluginWithoutDot(key: string): string | undefined {
  return DOT_MISSING.exec(key)?.[1];
}

export function coreOptions(estate: Estate): readonly RabbitOption[] {
  return estate.view(allOptions);
}

const MOST_EDITS = 2;

function allOptions(estate: Estate): readonly RabbitOption[] {
  if (estate.of('rabbitmq').length === 0) return [];
  // The narrowest first: it may be of an older release than a wider one.
  const patterns = RABBITMQ.words().filter((word) => word.includes('*')).toSorted((a, b) => b.length - a.length).map((word) => ({ word, pattern: patternOf(word) })); // prettier-ignore
  const near = nearestAmong(RABBITMQ.words(), MOST_EDITS);
  const fitting = firstMatching(patterns, ({ pattern }) => pattern);
  return flatMapped(estate.of('rabbitmq'), (file) =>
    file.document.options
      .filter(({ key }) => !UNLISTED.test(key) || DOT_MISSING.test(key))
      .map((option) => {
        const word = RABBITMQ.entries(option.key).length > 0 ? option.key : fitting(option.key)?.word; // prettier-ignore
        const entry = word === undefined ? undefined : RABBITMQ.find('*', word);
        if (entry !== undefined) return { file, option, entry };
        const meant = near(option.key);
        return meant !== undefined && isWithinEdits(option.key, meant, MOST_EDITS) ? { file, option, meant } : { file, option }; // prettier-ignore
      }),
  );
}

/** `loopback_users.*` is for any name, `default_users.*.tags` too. A dot in a name has a backslash before it. */
function patternOf(word: string): RegExp {
  return new RegExp(`^${word.split('*').map((part) => part.replaceAll('.', String.raw`\.`)).join(String.raw`(?:\\\.|[^.\\])+`)}$`); // prettier-ignore
}
