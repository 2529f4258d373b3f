// DC: values of my.cnf that the parser of MariaDB refuses for their kind or form, beyond those of DB42.
// Sources: mysys/my_getopt.c, mysys/typelib.c, sql/mysqld.cc, storage/innobase/fsp/fsp0sysspace.cc
import type { Option } from '../../../formats/document.ts';
import { mariadbName } from '../../../formats/overrides.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import type { Estate } from '../../estate.ts';
import { DECIMALS, INTEGERS, ONE_OF, SOME_OF } from '../../releases/tables.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { databaseOptions } from '../../views/database-options.ts';
import { isMariadb } from '../../views/galera.ts';
import { isStandIn } from '../../views/stand-ins.ts';

const SEEN = 'MariaDB 11.8, seen';
/** MySQL and Percona's servers have other words for these. */
const OWN_WORDS = /^(?:log_slow_|wsrep_mode$|slave_type_conversions$)/;
const NEEDS_VALUE = /^(?:datadir|tmpdir|basedir|user|socket|pid_file|bind_address|wsrep_cluster_(?:name|address))$/;
/** Options, the values that are refused, and what they take. */
const FORMS: readonly (readonly [RegExp, RegExp, string])[] = [
  [/^lc_(?:messages|time_names)$/, /^[a-z]{2}$|^[a-z]{2}(?:-[a-z]{2}|_[a-z]{2}\..*)$/i, 'a locale such as en_US'],
  [/^log_basename$/, /\.|\/$/, 'a bare name without a dot'],
  [/^replicate_rewrite_db$/, /^(?!.*->)./, 'FROM->TO'],
  [/^innodb_(?:temp_)?data_file_path$/, /^[^:]+$|:\d+[kmg]b\b|;autoextend|:max=/i, 'NAME:12M:autoextend, and a limit as :max:5G'],
  [/^innodb_page_size$/, /^(?!(?:4|8|16|32|64)k)\d+k/i, '4k, 8k, 16k, 32k or 64k'],
  [/^optimizer_switch$/, /;|^(?!default$)\w+$|=(?:0|1|yes|no)(?:,|$)/i, 'NAME=on and NAME=off with commas between'],
  [/^collation_server$/, /^\w+;|^(?:utf8(?:mb[34])?|latin1)(?:_(?:general|unicode|swedish))?$/i, 'the whole name of a collation, such as utf8mb4_general_ci, and nothing behind it'],
  [/^bind_address$/, /^\[[\da-f:]+\]$|^%$/i, 'an address without brackets, or * for all'],
]; // prettier-ignore

const rules: readonly Rule[] = [
  {
    id: 'DC12', letter: 'C', effect: 'outage', source: `${SEEN}: "Error while setting value", "Unknown suffix", "Invalid decimal value"; information_schema.system_variables`,
    title: 'A word or a unit that an option of MariaDB does not take',
    explanation: 'MariaDB does not start after the next restart. Where the files may be those of MySQL, this is a warning.',
    remediation: 'Write times as bare numbers, lists with commas and without spaces, and words as `mariadbd --verbose --help` has them.',
    evaluate: (estate) => judged(estate, kindFault),
  },
  {
    id: 'DC13', letter: 'H', effect: 'outage', source: `${SEEN}: "Unknown locale", "syntax error in file path", "requires an argument", "Group not defined"`,
    title: 'A value of my.cnf lacks the form that its option needs',
    explanation: 'The server does not start after the next restart.',
    remediation: 'Write it in the form that is named, or remove the line.',
    evaluate: (estate) => judged(estate, formFault),
  },
]; // prettier-ignore

export default rules;

function judged(estate: Estate, fault: (option: Option, ofMariadb: boolean) => string | undefined): readonly Hit[] {
  const sure = new Set(estate.hosts.filter(isMariadb).flatMap((host) => host.of('mycnf')));
  return flatMapped(databaseOptions(estate), ({ file, option }) => {
    const message = fault(option, sure.has(file));
    if (message === undefined) return [];
    return [hit(file, option, sure.has(file) ? message : { message, isUnsure: true })];
  });
}

function kindFault({ key, value }: Option, ofMariadb: boolean): string | undefined {
  const name = mariadbName(key);
  if (/^\d*$/.test(value)) return undefined;
  // Of what follows the digits the server looks at one letter, also where there are no digits.
  if (INTEGERS.has(name))
    return /^[+-]?\d*(?:$|[kmgtpe])/i.test(value) || isStandIn(value)
      ? undefined
      : `${key} takes a whole number, not \`${value}\``;
  if (DECIMALS.has(name))
    return Number.isNaN(Number(value)) && !isStandIn(value)
      ? `${key} takes a bare number such as 0.5, not \`${value}\``
      : undefined;
  const words = ONE_OF.get(name) ?? SOME_OF.get(name);
  if (words === undefined || /[${<*]|\.\.\./.test(value) || (OWN_WORDS.test(name) && !ofMariadb)) return undefined;
  if (SOME_OF.has(name) && value.toLowerCase() === 'all') return undefined;
  const parts = SOME_OF.has(name) ? value.split(',') : [value];
  const odd = parts.find((part) => !words.some((word) => word.toLowerCase().startsWith(part.trimEnd().toLowerCase())));
  if (odd === undefined) return undefined;
  return /\s/.test(odd) && SOME_OF.has(name)
    ? `the list of ${key} has commas and no spaces`
    : `${key} has \`${odd}\`; MariaDB takes ${words.join(', ')}`;
}

function formFault({ key, value, bare }: Option): string | undefined {
  const name = mariadbName(key);
  if (bare === true) return NEEDS_VALUE.test(name) ? `${key} needs a value` : undefined;
  if (name === 'wsrep_cluster_name' && value === '') return `${key} is empty`;
  if (isStandIn(value)) return undefined;
  const form = FORMS.find(([names, refused]) => names.test(name) && refused.test(value));
  return form === undefined ? undefined : `${key} takes ${form[2]}, not \`${value}\``;
}
