// HA: values of ACLs, expressions, and the lines of the small sections. Each case was given to HAProxy 3.0.
// Manual: https://docs.haproxy.org/3.0/configuration.html#7
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import type { Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { sectionsOf, standsAlone, texts, wordFaults } from '../../views/haproxy-statements.ts';
import type { Fault, Wording } from '../../views/haproxy-statements.ts';
import { bindLines } from '../../views/listeners.ts';
import { milliseconds, proxies } from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';

const MANUAL = 'HAProxy configuration manual';
const TRIED = 'tried with HAProxy 3.0';
const REFUSED = 'HAProxy refuses the file: after the next restart nothing behind it answers.';
const WITH_TESTS = ['acl', 'use_backend', 'redirect', 'http-request', 'http-response', 'tcp-request'];
const QUAD = String.raw`\d{1,3}(?:\.\d{1,3}){3}`;
const LIST = new RegExp(`^${QUAD}(?:/\\d+)?,`);
const RANGE = new RegExp(`^${QUAD}-[\\d.]+$`);
const NETWORK = new RegExp(`^${QUAD}/\\d+$`);
const SECOND_MS = 1000;

const rules: readonly Rule[] = [
  {
    id: 'HA98', letter: 'C', effect: 'outage', source: `${MANUAL}: matching addresses, matching regular expressions, set-var, redirect; ${TRIED}`,
    title: 'An expression that HAProxy cannot read',
    explanation: REFUSED,
    remediation: 'Correct what is named; `haproxy -c -f FILE` tests the file.',
    evaluate: (estate) => [...inTests(estate, refusedTest), ...wordFaults(estate, [...WITH_TESTS, 'capture'], refusedWord)],
  },
  {
    id: 'HA99', letter: 'H', effect: 'errors', source: `${MANUAL}: url, req.hdr_ip, dst_port, matching strings`,
    title: 'An ACL asks for a value that requests do not have',
    explanation: 'It does not match: requests go to the wrong backend, get 503, or pass a refusal.',
    remediation: 'Ask names with `hdr(host) -i`, addresses in headers with `hdr_ip(NAME)`, and networks as 10.0.0.0/24.',
    evaluate: (estate) => [...inTests(estate, vainTest), ...proxies(estate, ['frontend'], 'dst_port').flatMap(foreignPorts)],
  },
  {
    id: 'HB11', letter: 'M', effect: 'errors', source: `${MANUAL}: stick-table, stick on, time format`,
    title: 'A stick table that keeps nobody on a server',
    explanation: 'Requests of one user reach several servers: whoever has logged in on one is logged out on the next.',
    remediation: 'Write `stick-table type ip size 100k expire 30m` and `stick on src`; for a cookie or header `type string`.',
    evaluate: (estate) => proxies(estate, ['backend', 'listen'], 'stick-table').filter(({ servers }) => servers.length > 1).flatMap((proxy) => looseTable(proxy, standsAlone(estate, proxy.file))),
  },
  {
    id: 'HB12', letter: 'M', effect: 'upkeep', source: `${MANUAL}: log; ${TRIED}`,
    title: 'The log is sent to a file',
    explanation: 'HAProxy writes no files: it takes the path for a socket of syslog, and nothing is logged.',
    remediation: 'Write `log /dev/log local0` and let syslog write the file; in a container `log stdout format raw local0`.',
    evaluate: (estate) => wordFaults(estate, ['log'], ({ words: [, target = ''] }) => /^\/.*\.(?:log|txt)$|^\/var\/log\/haproxy\/?$/.test(target) ? [1, `${target} is no socket`] : undefined),
  },
  {
    id: 'HB13', letter: 'H', effect: 'errors', source: `${MANUAL}: userlist, user; ${TRIED}`,
    title: 'A password of a userlist that never fits',
    explanation: '`password` takes a hash of crypt(3). With the password itself, or the default hash of htpasswd, every login gets 401.',
    remediation: 'Write what `openssl passwd -6` prints, or `insecure-password` before a password in clear.',
    evaluate: (estate) => estate.of('haproxy').flatMap((file) => sectionsOf(file, 'userlist').flatMap((section) => linesOf(section, 'user')).flatMap((line) => {
      const [, name = '', kind, value = ''] = texts(line);
      if (kind !== 'password' || line.words[3]?.expands === true) return [];
      if (/^\$apr1\$|^\{SHA\}/.test(value)) return [hit(file, line, `the hash of ${name} is one that only Apache knows`)];
      return /^(?![\w./]{13}$|[xX]+$|[A-Z_]+$)\w[\w!@-]*$/.test(value) ? [hit(file, line, `what ${name} has is no hash`)] : [];
    })),
  },
  {
    id: 'HB19', letter: 'C', effect: 'outage', source: `HAProxy: "missing port specification", "expects <name> and <addr>"; ${TRIED}`,
    title: 'A name server or peer without its name or port',
    explanation: REFUSED,
    remediation: 'Write `nameserver NAME ADDRESS:53` and `peer HOSTNAME ADDRESS:PORT`.',
    evaluate: (estate) => estate.of('haproxy').flatMap((file) => [...sectionsOf(file, 'resolvers'), ...sectionsOf(file, 'peers')].flatMap(({ lines }) => lines).filter(({ keyword }) => keyword === 'nameserver' || keyword === 'peer').flatMap((line) => {
      const [keyword = '', name = '', address] = texts(line);
      if (address === undefined) return /^\d[\d.:]+$/.test(name) ? [hit(file, line, keyword === 'peer' ? { message: `peer has no name before ${name}; newer releases only leave it out`, isUnsure: true } : `${keyword} has no name before ${name}`)] : [];
      return /^\d[\d.]+$/.test(address) ? [hit(file, line, `${address} has no port`)] : [];
    })),
  },
  {
    id: 'HB21', letter: 'H', effect: 'errors', source: `${MANUAL}: time format, retries, stats auth, stats uri; ${TRIED}`,
    title: 'A value that HAProxy takes in another sense',
    explanation: 'HAProxy starts, at most with a warning, and does not do what the line seems to say.',
    remediation: 'Write the value in the form that is named.',
    evaluate: (estate) => wordFaults(estate, ['server', 'default-server', 'retries', 'stats', 'uid', 'gid'], misread),
  },
]; // prettier-ignore

export default rules;

/** A test is a fetch with its flags and values: behind the name of an acl, or between braces. */
function inTests(
  estate: Estate,
  judge: (fetch: string, values: readonly string[]) => string | undefined,
): readonly Hit[] {
  return wordFaults(estate, WITH_TESTS, ({ words }) => {
    if (words[0] !== 'acl' && !words.includes('}')) return undefined;
    const tests = words[0] === 'acl' ? [words.slice(2)] : words.flatMap((word, index) => /^!?\{$/.test(word) ? [words.slice(index + 1, Math.max(words.indexOf('}', index), 0))] : []); // prettier-ignore
    const message = tests.map((test) => judge(test[0] ?? '', test.slice(1))).find((each) => each !== undefined);
    return message === undefined ? undefined : [0, message];
  });
}

function refusedTest(fetch: string, values: readonly string[]): string | undefined {
  if (values.includes('-f') || values.includes('-m')) return undefined;
  if (/^(?:[<>]=?)$/.test(values[0] ?? '') && /_(?:rate|cnt|cur)\b|^nbsrv/.test(fetch)) return `\`${values[0] ?? ''}\` is no operator: there are gt, ge, lt, le and eq`; // prettier-ignore
  if (/^\w+_reg(?:\(|$)/.test(fetch)) {
    const glob = values.find((value) => /^\*[./][a-z]/i.test(value));
    return glob === undefined ? undefined : `\`${glob}\` is no regular expression: any text is \`.*\``;
  }
  if (fetch !== 'src' && fetch !== 'dst') return undefined;
  if (values.some((value) => LIST.test(value))) return 'addresses are parted by spaces, not by commas';
  return values.some((value) => RANGE.test(value)) ? 'there are no ranges of addresses: write networks' : undefined;
}

function refusedWord({ words }: Wording): Fault | undefined {
  if (words[0] === 'acl') return undefined;
  if (words[0] === 'capture') return words.includes('len') ? undefined : [0, 'capture has no `len`'];
  const variable = /^set-var\((\w+)\)$/.exec(words[1] ?? '')?.[1];
  if (variable !== undefined) return [1, `${variable} has no scope: write txn.${variable}`];
  const open = words.findIndex((word) => /(?<!%)%\[[^\]]*$/.test(word));
  if (open > 0) return [open, '`%[` is not closed: a space ends the word'];
  const code = words[0] === 'redirect' || words[1] === 'redirect' ? words.indexOf('code') + 1 : 0;
  return code > 0 && /^(?!30[12378])\d+$/.test(words[code] ?? '') ? [code, 'code takes 301, 302, 303, 307 or 308'] : undefined; // prettier-ignore
}

function vainTest(fetch: string, values: readonly string[]): string | undefined {
  if (values.includes('-f') || values.includes('-m')) return undefined;
  const first = (pattern: RegExp): string | undefined => values.find((value) => pattern.test(value));
  if (/^(?:req\.)?hdr\w*\([\w-]+:\)$/.test(fetch)) return `${fetch}: the name of a header has no colon`;
  if (fetch === 'method' && !values.includes('-i') && first(/^(?:get|post|put|head|delete)$/) !== undefined) return 'methods have capitals'; // prettier-ignore
  const starred = fetch === 'src' ? first(/^(?:\d{1,3}\.){3}\*$/) : undefined;
  if (starred !== undefined) return `${starred}: HAProxy has no \`*\` in addresses and refuses the line`;
  const name = /^url(?:_beg)?$/.test(fetch) ? first(/^[a-z][\w-]*\.[a-z]/i) : undefined;
  if (name !== undefined) return `${fetch} is what stands in the request line, mostly the path alone: not ${name}`;
  const network = /^(?:req\.)?hdr\(x-(?:forwarded-for|real-ip)\)$/i.test(fetch) ? first(NETWORK) : undefined;
  if (network !== undefined) return `${network} is compared as text: write hdr_ip`;
  const capital = /^(?:req\.)?hdr(?:_dom|_beg|_end)?\(host\)$/i.test(fetch) && !values.includes('-i') ? first(/^(?=.*[a-z])(?=.*[A-Z])[\w-]+\.[\w.-]+$/) : undefined; // prettier-ignore
  return capital === undefined ? undefined : `browsers send ${capital} in small letters: add \`-i\``;
}

function foreignPorts(proxy: Proxy): readonly Hit[] {
  const binds = bindLines(proxy).map(texts);
  const ports = binds.map((words) => words.includes('accept-proxy') || words.includes('transparent') ? undefined : /^[^,]*:(\d+)$/.exec(words[1] ?? '')?.[1]); // prettier-ignore
  if (ports.length === 0 || ports.includes(undefined)) return [];
  return linesOf(proxy.section, 'acl').flatMap((line) => {
    const [, , fetch, ...values] = texts(line);
    const vain = fetch === 'dst_port' && values.length > 0 && values.every((value) => /^\d+$/.test(value) && !ports.includes(value)); // prettier-ignore
    return vain ? [hit(proxy.file, line, `${proxy.name} does not listen on port ${values.join(', ')}`)] : [];
  });
}

function usesTables({ text }: Proxy['file']): boolean {
  return /track-sc|[ \t]table[ \t]|\b(?:src|table)_\w/.test(text);
}

function looseTable({ file, section }: Proxy, alone: boolean): readonly Hit[] {
  const table = linesOf(section, 'stick-table').at(-1);
  if (table === undefined) return [];
  const words = texts(table);
  const [stick] = linesOf(section, 'stick').map(texts);
  if (stick === undefined) return alone && !file.view(usesTables) ? [hit(file, table, 'no `stick on` fills this table')] : []; // prettier-ignore
  const expire = words.includes('expire') ? (words[words.indexOf('expire') + 1] ?? '') : '';
  if (/^[1-9]\d*$/.test(expire) && (milliseconds(expire) ?? 0) < SECOND_MS) return [hit(file, table, `expire ${expire} is milliseconds`)]; // prettier-ignore
  const text = /^(?:req\.|res\.)?(?:cook|cookie|url_param|urlp)\(/.test(stick[2] ?? '') && !stick.includes('table');
  return text && words[words.indexOf('type') + 1] === 'ip' ? [hit(file, table, `${stick[2] ?? ''} is text, and the table has type ip`)] : []; // prettier-ignore
}

function misread({ words }: Wording): Fault | undefined {
  const { 0: keyword = '', 1: second = '', 2: third = '' } = words;
  if (keyword === 'retries') return /^\d+[a-z]+$/.test(second) ? [1, 'retries is a count, no time'] : undefined;
  if (keyword === 'uid' || keyword === 'gid')
    return /^[a-z]/.test(second) ? [1, `${keyword} takes a number; for a name write \`${keyword === 'uid' ? 'user' : 'group'}\``] : undefined; // prettier-ignore
  if (keyword === 'stats') {
    if (second === 'auth') return /^\w[^:]*$/.test(third) ? [2, 'stats auth takes USER:PASSWORD'] : undefined;
    return second === 'uri' && /^\w/.test(third) ? [2, 'stats uri takes a path that begins with /'] : undefined;
  }
  const index = words.indexOf('inter') + 1;
  return index > 0 && /^\d\d?$/.test(words[index] ?? '') ? [index, `inter ${words[index] ?? ''} is milliseconds: write a unit, as \`2s\``] : undefined; // prettier-ignore
}
