// Words and settings that the program does not know in this place, or not in the release that is installed. What is
// only misspelt is told by the TY rules.
// Sources: the parsers, schemas and manuals of all releases (src/audit/releases)
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { rememberedFor } from '../../../lib/remembered.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import type { AuditFile, Estate } from '../../estate.ts';
import { grouped } from '../../../lib/grouped.ts';
import { mariadbName } from '../../../formats/overrides.ts';
import { DATABASES, HAPROXY, SHELL_ONLY } from '../../releases/tables.ts';
import { databaseOptions } from '../../views/database-options.ts';
import type { DatabaseOption } from '../../views/database-options.ts';
import { coreOptions, pluginWithoutDot } from '../../views/rabbit-keys.ts';
import { strangers } from '../../views/strangers.ts';

/** Of nuster and HAProxy Enterprise; and the first word of a sentence between pasted lines. */
const OF_FORKS = /^(?:nuster|module-(?:path|load)|(?:waf|modsecurity)-\S+|etc\.{0,3}|I|The|This|Here|My|And|But|When)$/;
const OF_SERVERS = /^(?:check|inter|rise|fall|backup|port|weight|on-marked-(?:down|up)|send-proxy)$/;

const rules: readonly Rule[] = [
  {
    id: 'HA52', letter: 'C', effect: 'outage', source: 'HAProxy cfgparse-listen.c, cfgparse-global.c: "unknown keyword ... in ... section"; manuals of 1.5 to 3.4',
    title: 'A keyword that HAProxy does not have',
    explanation: 'HAProxy refuses the file: after the next restart nothing behind it answers.',
    remediation: 'Look the keyword up in the manual of this release, or remove the line.',
    evaluate: unknownKeywords,
  },
  {
    id: 'HA53', letter: 'H', effect: 'outage', source: 'HAProxy configuration manual: proxy keywords matrix; cfgparse.c: "ignored because ... has no backend capability", "not allowed in"',
    title: 'A keyword in the wrong kind of section',
    explanation: 'HAProxy passes over the line with a warning, or refuses the file: what is written does not happen.',
    remediation: 'Move the line into a section that takes it.',
    evaluate: (estate) => strangers(estate).filter(({ file, kind }) => file.kind === 'haproxy' && kind === 'elsewhere').map(({ file, place, word, section, meant }) => hit(file, place, `\`${word}\` does not belong into ${section}, but into ${meant}`)),
  },
  {
    id: 'KA43', letter: 'H', effect: 'outage', source: 'keepalived.conf(5); lib/parser.c: "Unknown keyword"',
    title: 'A word that Keepalived does not know in this block',
    explanation: 'Keepalived passes over it and says so in its log only: the check, the address or the time that is written there does not count.',
    remediation: 'Move the line into the block that takes it, or look it up in keepalived.conf(5) of this release.',
    evaluate: (estate) => strangers(estate).filter(({ file, kind }) => file.kind === 'keepalived' && (kind === 'elsewhere' || kind === 'unknown')).map(({ file, place, word, section, meant }) => {
      const where = section === 'top' ? 'outside of all blocks' : `in ${section}`;
      // There it may be the password, on a line of its own.
      const shown = section === 'authentication' && !word.startsWith('auth') ? 'this word' : `\`${word}\``;
      if (word === 'nb_get_retry' && section.endsWith('_CHECK')) return hit(file, place, `in ${section}, \`nb_get_retry\` is called \`retry\``);
      if (word === 'lvs_id') return hit(file, place, '`lvs_id` is gone since Keepalived 1.1.8; it is now router_id');
          return hit(file, place, meant === '' ? `no release has ${shown} ${where}` : `\`${word}\` stands ${where} and belongs ${meant === 'top' ? 'outside of all blocks' : `into ${meant}`}`);
    }),
  },
  {
    id: 'MQ33', letter: 'C', effect: 'outage', source: 'RabbitMQ: rabbit.schema of 3.7 to 4.3; cuttlefish: "there is no setting with that name"',
    title: 'A setting that RabbitMQ does not have',
    explanation: 'The broker refuses its configuration: it does not start after the next restart.',
    remediation: 'Look the setting up in the documentation of this release. Names of the old rabbitmq.config are others.',
    judgesName: true,
    evaluate: (estate) => flatMapped(coreOptions(estate), ({ file, option, entry, meant }) => {
      const plugin = pluginWithoutDot(option.key);
      const advice = plugin === undefined ? '' : `; settings of this plug-in begin with "${plugin}."`;
      if (entry === undefined) return meant !== undefined ? [] : [hit(file, option, `no release has ${option.key}${advice}`)];
      const { since, gone } = entry;
      if (since !== undefined && estate.below('rabbitmq', since) === true) return [hit(file, option, `${option.key} came with RabbitMQ ${since}`)];
      return gone !== undefined && estate.below('rabbitmq', gone) === false ? [hit(file, option, `${option.key} is gone since RabbitMQ ${gone}`)] : [];
    }),
  },
  {
    id: 'DB39', letter: 'H', effect: 'outage', source: 'MariaDB 10.11, 11.8 and MySQL 8.0: `mariadbd --verbose --help`; "unknown variable"',
    title: 'An option that the database server does not have',
    explanation: 'The server does not start after the next restart: "unknown variable".',
    remediation: 'Write the option as the manual has it, put `loose-` before it, or remove the line.',
    evaluate: (estate) => databaseOptions(estate).filter(({ unknown, misspelt }) => unknown && !misspelt).map((each) => hit(each.file, each.option, unknownOption(each))),
  },
  {
    id: 'DB40', letter: 'M', effect: 'upkeep', source: 'MariaDB manual: option groups ([client] is read by all clients); https://github.com/docker-library/mysql/issues/448',
    title: 'An option of one client program in the group of all',
    explanation: 'Dumps, checks and start scripts end with "unknown variable": all programs read [client], and only the shell has this option.',
    remediation: 'Move the line into [mysql].',
    evaluate: (estate) => estate.of('mycnf').flatMap((file) => file.document.sections.filter(({ name }) => name === 'client').flatMap(({ options }) => options.filter(({ key }) => SHELL_ONLY.has(mariadbName(key))).map((option) => hit(file, option, `\`${option.key}\` belongs into [mysql]`)))),
  },
]; // prettier-ignore

export default rules;

/** More different ones than this are the text of something else. */
const MOST_UNKNOWN = 2;

function unknownKeywords(estate: Estate): readonly Hit[] {
  const all = strangers(estate).filter(({ file, kind, word }) => file.kind === 'haproxy' && kind === 'unknown' && !OF_FORKS.test(word)); // prettier-ignore
  return [...grouped(all, ({ file }) => file.path).values()].flatMap((own) => {
    const isMixed = new Set(own.map(({ word }) => word)).size > MOST_UNKNOWN;
    return own.map(({ file, place, word, section }) => {
      // Where keywords are indented, what begins its line is the rest of a broken one, or was written below the file.
      const isAside = place.column === 1 && file.view(isIndented);
      const isUnsure = file.isCopy && (isMixed || isAside || OF_SERVERS.test(word) || /^[A-Z]|\.$/.test(word));
      const message = OF_SERVERS.test(word)
        ? `\`${word}\` belongs at the end of the server line above, unless only the paste broke that line`
        : `no release has \`${word}\` in a section ${section}${lostHead(word, section)}`;
      return hit(file, place, isUnsure ? { message, isUnsure } : message);
    });
  });
}

/** The second word of a line, written without the first. */
function lostHead(word: string, section: string): string {
  const family = ['option', 'timeout'].find((each) => HAPROXY.has(section, `${each}/${word}`));
  const head = /^(?:roundrobin|leastconn|static-rr)$/.test(word) ? 'balance' : family;
  return head === undefined ? '' : `; there is \`${head} ${word}\``;
}

function isIndented({ text }: AuditFile): boolean {
  return /^[ \t]+(?:bind|server|mode|timeout) /m.test(text);
}

/** A word without a value is shown only when it begins as options do. Base64 ends in equals signs. */
function unknownOption({ option: { key, value }, meant }: DatabaseOption): string {
  const [name = ''] = key.split(/[:\s]/, 1);
  const [stem = ''] = name.split(/[-_]/, 1);
  const isName = () => /^[a-z_-]+$/.test(name) && stemsOf(DATABASES).has(stem);
  if (/^=*$/.test(value) && !isName())
    return 'neither MariaDB up to 11.8 nor MySQL 8.0 has this word; it is not shown, as it may be a password';
  if (/^[a-z][\w-]+[:\s]/.test(key)) return `\`${name}\` has no equals sign behind it`;
  return `neither MariaDB up to 11.8 nor MySQL 8.0 has \`${name}\`${meant === undefined ? '' : `; ${meant} is written nearly so`}`;
}

const stemsOf = rememberedFor(
  (vocabulary: typeof DATABASES) => new Set(vocabulary.words().map((word) => word.split('_', 1)[0])),
);
