// HA: what is written and has no effect: a choice made too early, a header on the wrong side, parts that nothing uses.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { flatMapped } from '../../../lib/flat-mapped.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import { sectionsOf, standsAlone, texts, wordFaults } from '../../views/haproxy-statements.ts';
import type { Fault, Wording } from '../../views/haproxy-statements.ts';
import { bindLines } from '../../views/listeners.ts';
import { effective, milliseconds, modeOf, proxies } from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';

const MANUAL = 'HAProxy configuration manual';
const OF_HTTP = /^(?:(?:req\.)?hdr|path|url)(?:_[a-z]{3})?(?:\(|$)/;
const OF_HELLO = /^req[._]ssl_sni/;
const FOR_CLIENTS = /^(?:strict-transport-security|access-control-allow-\w+|x-frame-options|content-security-policy|set-cookie)$/i; // prettier-ignore
const FOR_SERVERS = /^x-forwarded-(?:for|proto|port|host)$/i;
const SHORTEST_WAIT_MS = 100;

const rules: readonly Rule[] = [
  {
    id: 'HB20', letter: 'H', effect: 'errors', source: `${MANUAL}: tcp-request inspect-delay, tcp-request content`,
    title: 'In mode tcp the backend is chosen before the client has spoken',
    explanation: 'The condition holds only when the first bytes happen to be there: requests go to the default backend, now and then or always.',
    remediation: 'For plain HTTP write `mode http`. For TLS: `tcp-request inspect-delay 5s` and `tcp-request content accept if { req.ssl_hello_type 1 }`.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen'], 'use_backend').filter((proxy) => (proxy.defaults !== undefined || effective(proxy, 'mode').length > 0) && modeOf(proxy) === 'tcp' && linesOf(proxy.section, 'use_backend').length > 0).flatMap(hasty),
  },
  {
    id: 'HB22', letter: 'M', effect: 'upkeep', source: `${MANUAL}: use_backend, default_backend, peers`,
    title: 'A section that nothing uses',
    explanation: 'The servers of such a backend are checked and get no request; such peers share no table.',
    remediation: 'Name the backend in `use_backend` or `default_backend`, the peers behind `peers` of the stick-table; or remove the section.',
    evaluate: (estate) => estate.of('haproxy').filter((file) => standsAlone(estate, file) && sectionsOf(file, 'frontend').length > 0 && !/^[ \t]*use_backend\s+\S*[%$]/m.test(file.text)).flatMap(unused),
  },
  {
    id: 'HB23', letter: 'M', effect: 'errors', source: `${MANUAL}: http-request set-header, http-response set-header`,
    title: 'A header is set on the wrong side',
    explanation: '`http-request` changes what the server gets, `http-response` what the client gets: the one who should read it never does.',
    remediation: 'Exchange `http-request` and `http-response` in this line.',
    evaluate: (estate) => wordFaults(estate, ['http-request', 'http-response'], ({ words: [keyword, action = '', name = ''] }) =>
      /^(?:set|add)-header$/.test(action) && (keyword === 'http-request' ? FOR_CLIENTS : FOR_SERVERS).test(name) ? [0, `${name} is for the ${keyword === 'http-request' ? 'client' : 'server'}`] : undefined),
  },
  {
    id: 'HB24', letter: 'H', effect: 'errors', source: `${MANUAL}: redirect, set-header, replace-path`,
    title: 'A new value does not come out as it is meant',
    explanation: 'The service or the client gets the name of an expression as text, or a path without its slash: 400 or 404.',
    remediation: 'Write expressions as `%[src]`, and only behind `http-request`. Cut a prefix with `http-request replace-path ^/api/?(.*) /\\1`.',
    evaluate: (estate) => wordFaults(estate, ['http-request', 'redirect'], unmeant),
  },
  {
    id: 'HB25', letter: 'L', effect: 'errors', source: `${MANUAL}: bind`,
    title: 'All that HAProxy listens on is loopback',
    explanation: 'Only programs of this host get in; in a container not even those of its host. Others are refused.',
    remediation: 'Unless that is meant, write `bind *:PORT` or the floating address.',
    evaluate: (estate) => estate.of('haproxy').filter((file) => standsAlone(estate, file)).flatMap((file) => {
      const binds = ['frontend', 'listen'].flatMap((keyword) => sectionsOf(file, keyword)).flatMap((section) => linesOf(section, 'bind'));
      return binds.every((each) => /^(?:127\.0\.0\.1|localhost):\d+$/.test(each.texts[1] ?? '')) ? binds.slice(0, 1).map((line) => hit(file, line, 'other hosts cannot reach this address')) : [];
    }),
  },
]; // prettier-ignore

export default rules;

function hasty(proxy: Proxy): readonly Hit[] {
  const { file, section } = proxy;
  const asked = section.lines.flatMap(({ keyword, words }) => keyword === 'acl' ? words.slice(2, 3) : words.filter((_, index) => words[index - 1]?.text === '{')); // prettier-ignore
  const delay = effective(proxy, 'tcp-request', 'inspect-delay').at(-1);
  // TLS that passes through port 443 is HA65.
  const passes = bindLines(proxy).map(texts).every((words) => words[1]?.endsWith(':443') === true && !words.includes('ssl')); // prettier-ignore
  const word = asked.find(({ text }) => OF_HTTP.test(text));
  if (delay === undefined) return word === undefined || passes ? [] : [hit(file, word, `${proxy.name} asks ${word.text} in mode tcp`)]; // prettier-ignore
  if (word === undefined && !asked.some(({ text }) => OF_HELLO.test(text))) return [];
  const wait = milliseconds(delay.texts[2]) ?? Infinity;
  if (wait < SHORTEST_WAIT_MS) return [hit(file, delay, `HAProxy waits ${wait} ms only`)];
  const [first] = linesOf(section, 'tcp-request', 'content');
  return first !== undefined && texts(first).join(' ') === 'tcp-request content accept' ? [hit(file, first, 'accept without a condition ends the wait at once')] : []; // prettier-ignore
}

function unused(file: Proxy['file']): readonly Hit[] {
  const used = new Set(
    flatMapped(file.document.sections, (section) =>
      linesOf(section, 'default_backend').concat(linesOf(section, 'use_backend')),
    ).map((line) => line.texts[1]),
  );
  const backends = sectionsOf(file, 'backend').filter((section) => !used.has(section.name) && linesOf(section, 'server').length > 0 && linesOf(section, 'disabled').length === 0); // prettier-ignore
  const peers = sectionsOf(file, 'peers').filter((section) => linesOf(section, 'table').length === 0);
  if (backends.length + peers.length === 0) return [];
  const named = namedIn(file);
  return [...(named.has('spoe') ? [] : backends), ...peers].filter(({ name }) => name !== undefined && !named.has(name)).map((section) => hit(file, section, `no line names ${section.keyword} ${section.name ?? ''}`)); // prettier-ignore
}

/** Every word that may refer to a section, also as the argument of a fetch. */
function namedIn({ document }: Proxy['file']): ReadonlySet<string> {
  const named = new Set<string>();
  for (const { lines } of document.sections) {
    for (const line of lines)
      if (line.keyword !== 'peer')
        for (const text of line.texts.slice(line.keyword === 'server' ? 3 : 1)) named.add(text);
  }
  for (const word of named) if (/[(),/@]/.test(word)) for (const part of word.split(/[(),/@]/)) named.add(part);
  return named;
}

function unmeant({ words }: Wording): Fault | undefined {
  const [keyword, action = '', first = '', second = ''] = words;
  if (keyword === 'redirect') return first.includes('%[') ? [2, '`redirect` does not compute %[…]; `http-request redirect` does'] : undefined; // prettier-ignore
  if (/^(?:set|add)-header$/.test(action)) return /^(?:src|dst_port|(?:req\.)?hdr\([\w-]+\))$/.test(second) ? [3, `${second} is sent as text: write %[${second}]`] : undefined; // prettier-ignore
  if (action !== 'replace-path') return undefined;
  if (/^\^[a-z]/i.test(first)) return [2, `${first} never matches: a path begins with a slash`];
  return second === '\\1' && /^\^?\/[\w/-]*\/\(\.\*\)\$?$/.test(first) ? [3, 'the new path has no slash at its start'] : undefined; // prettier-ignore
}
