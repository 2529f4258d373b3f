// HB: whether clients reach the proxy, and the proxy the right server: names that change, replicas, checks, stickiness.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import type { Rule } from '../../rule.ts';
import { firstOfEach, inForce, isShort, mention, portOf } from '../../views/haproxy-conditions.ts';
import { faults, namedServers, statements, texts, wordFaults, worded } from '../../views/haproxy-statements.ts';
import type { Fault, Statement, Wording } from '../../views/haproxy-statements.ts';
import { lastCheck } from '../../views/proxies.ts';

const MANUAL = 'HAProxy configuration manual';
const UNLIKE: Readonly<Record<string, string>> = {
  6379: 'a replica of Redis refuses writes: READONLY',
  5432: 'a standby of PostgreSQL refuses writes',
  9092: 'clients of Kafka must reach each broker by its advertised address',
  27_017: 'a secondary of MongoDB refuses writes',
};
const tellsScheme = mention(/x-forwarded-(?:proto|ssl)|option\s+forwarded|x-url-scheme/i);
const endsTls = mention(/^[ \t]*bind\b.*\sssl\s/m);
const setsForClients = mention(/ssl-default-bind-|^[ \t]*(?:default-)?server\b.*\sssl\b/m);
const hasPlainServer = mention(/^[ \t]*server\s+\S+\s+\S+:(?:80|8080|3000|8000)(?!\d|.*\sssl)/m);

const rules: readonly Rule[] = [
  {
    id: 'HB72', letter: 'M', effect: 'errors', source: `${MANUAL}: stick on, stick store-response`,
    title: 'The proxy does not learn the cookie that a server sets',
    explanation: '`stick on` sees the cookie only in the second request, which may already reach another server: the session is lost.',
    remediation: 'Add `stick store-response res.cook(NAME)`.',
    evaluate: (estate) => faults(statements(estate, 'stick'), ({ section, words }) =>
      words[1] === 'on' && /^(?:req\.)?cook(?:ie)?\(/.test(words[2] ?? '') && linesOf(section, 'stick', 'store-response').length === 0 ? [2, 'nothing is stored from the answer'] : undefined),
  },
  {
    id: 'HB73', letter: 'L', effect: 'errors', source: `${MANUAL}: option tcp-check (its example for Redis), backup`,
    title: 'Connections are spread over servers that are not alike',
    explanation: 'The check passes on all of them, and a share of the clients gets an error.',
    remediation: 'Unless this is for reading, let the check ask for the role: `tcp-check expect string role:master` for Redis, `option httpchk` against Patroni. Give clients of Kafka the brokers themselves.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'server')), (statement) => {
      const message = UNLIKE[portOf(statement.words[2])];
      if (message === undefined || linesOf(statement.section, 'server').filter((line) => !texts(line).includes('backup')).length < 2) return undefined;
      const asks = ['httpchk', 'external-check'].some((name) => inForce(statement, 'option', name).length > 0) || linesOf(statement.section, 'tcp-check').some((line) => /role|master|primary/i.test(texts(line).join()));
      return asks ? undefined : [0, message];
    }),
  },
  {
    id: 'HB74', letter: 'H', effect: 'errors', source: `${MANUAL}: option httpchk, check, check-ssl`,
    title: 'A check by HTTP that is not run, or not understood',
    explanation: '`option httpchk` says only how to check: a server without `check` always counts as up. A port with TLS answers a plain check with 400, and counts as down.',
    remediation: 'Write `check` on the server line; for a port with TLS `check check-ssl verify none`.',
    evaluate: (estate) => [
      ...faults(worded(estate, ['server'], ({ words }) => /:[68]443$/.test(words[2] ?? '')), (statement) => {
        if (inForce(statement, 'mode').at(-1)?.texts[1] === 'http') return undefined;
        const all = wordsOf(statement);
        const plain = all.includes('check') && !all.some((word) => /^(?:ssl|check-ssl|port)$/.test(word)) && linesOf(statement.section, 'http-check', 'connect').length === 0;
        return plain && lastCheck(statement.section)?.texts[1] === 'httpchk' ? [0, `${statement.words[1] ?? ''} is asked without TLS`] : undefined;
      }),
      // With several servers this is HA18.
      ...faults(statements(estate, 'option'), (statement) => {
        const [only, ...more] = statement.words[1] === 'httpchk' ? linesOf(statement.section, 'server') : [];
        return only === undefined || more.length > 0 || [only, ...inForce(statement, 'default-server')].flatMap(texts).some((word) => word === 'check' || word === 'track') ? undefined : [0, 'its server has no `check`'];
      }),
    ],
  },
  {
    id: 'HB75', letter: 'H', effect: 'outage', source: `${MANUAL}: server IP address resolution using DNS, init-addr`,
    title: 'A name that must be looked up while HAProxy runs',
    explanation: 'Without `resolvers` HAProxy asks once, at its start. When the address changes it keeps the old one, and users get 503 until a reload.',
    remediation: 'Add a section `resolvers dns` with `parse-resolv-conf`, and `resolvers dns resolve-prefer ipv4` on the server line.',
    evaluate: (estate) => faults(namedServers(estate), (statement) => {
      const { words } = statement;
      // In Kubernetes the address of a service stays; that of POD.SERVICE.NAMESPACE changes.
      const moving = /\.(?:(?:elb|rds|cache|es)(?:\.[\w-]+)?\.amazonaws\.com|cloudfront\.net|[\w-]+\.[\w-]+\.svc\.cluster\.local|service\.consul|dyndns\.org|duckdns\.org):\d+$/.test(words[2] ?? '');
      const empty = words.includes('init-addr') && words[words.indexOf('init-addr') + 1] === 'none' && /^[a-z]/i.test(words[2] ?? '');
      if (!(moving || empty) || wordsOf(statement).includes('resolvers')) return undefined;
      return moving ? [2, 'the address of such a name changes'] : [words.indexOf('init-addr'), `${words[1] ?? ''} never gets an address`];
    }),
  },
  {
    id: 'HB76', letter: 'L', effect: 'errors', source: `${MANUAL}: option httpchk (OPTIONS and HTTP/1.0 by default)`,
    title: 'The check asks OPTIONS, without a host name',
    explanation: 'Many applications answer that with 400, 403, 404 or 405, and count as down while they work.',
    remediation: 'Write `option httpchk` and `http-check send meth GET uri /PATH ver HTTP/1.1 hdr Host NAME`.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'option').filter(({ words }) => words[1] === 'httpchk' && words.length < 4)), (statement) => {
      const [first] = isShort(statement) ? linesOf(statement.section, 'server') : [];
      const asked = first !== undefined && texts(first).includes('check') && !texts(first).includes('port') && inForce(statement, 'default-server').length === 0;
      return asked && inForce(statement, 'http-check', 'send').length === 0 ? [0, `it sends OPTIONS ${statement.words[2] ?? '/'} HTTP/1.0`] : undefined;
    }),
  },
  {
    id: 'HB77', letter: 'L', effect: 'errors', source: `${MANUAL}: bind, accept-proxy`,
    title: 'A port that a browser cannot use',
    explanation: 'With accept-proxy every client must send the PROXY header; others are cut off. On 127.0.0.1 only this host gets in.',
    remediation: 'Remove `accept-proxy` unless a balancer in front has `send-proxy`. For the statistics from outside bind `*:PORT`, with `stats auth`.',
    evaluate: (estate) => faults(statements(estate, 'bind').filter(isShort), ({ section, words }) => {
      const local = /^(?:127\.|localhost:)/.test(words[1] ?? '');
      if (words.includes('accept-proxy')) return !local && /^(?:80|443)$/.test(portOf(words[1])) ? [words.indexOf('accept-proxy'), 'it takes no direct clients'] : undefined;
      return local && linesOf(section, 'bind').length === 1 && linesOf(section, 'stats', 'uri').length > 0 ? [1, 'the statistics are for this host only'] : undefined;
    }),
  },
  {
    id: 'HB78', letter: 'L', effect: 'errors', source: `${MANUAL}: http-request set-header, ssl_fc`,
    title: 'TLS ends here, and the application is not told',
    explanation: 'It sees plain HTTP. Its links and redirects begin with http://, or it redirects to https without end.',
    remediation: 'Write `http-request set-header X-Forwarded-Proto https if { ssl_fc }`, and let the application trust that header.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'bind').filter(({ words }) => words.includes('ssl'))), (statement) =>
      isShort(statement) && inForce(statement, 'mode').at(-1)?.texts[1] === 'http' && hasPlainServer(statement) && !tellsScheme(statement) ? [0, 'no line sets X-Forwarded-Proto'] : undefined),
  },
  {
    id: 'HB79', letter: 'M', effect: 'exposure', source: `${MANUAL}: ssl-default-server-options, ssl-default-bind-options`,
    title: 'Settings of TLS for the wrong side',
    explanation: '`ssl-default-server-…` is for connections to the servers behind HAProxy. Clients still get the old versions and ciphers.',
    remediation: 'Write `ssl-default-bind-options` and `ssl-default-bind-ciphers`.',
    evaluate: (estate) => faults(firstOfEach(statements(estate, 'ssl-default-server-options', 'ssl-default-server-ciphers')), (statement) =>
      endsTls(statement) && !setsForClients(statement) ? [0, 'TLS is used towards clients only'] : undefined),
  },
  {
    id: 'HB80', letter: 'H', effect: 'outage', source: `${MANUAL}: tcp-check send, tcp-check expect, http-check expect`,
    title: 'The text of a check has a space that is not escaped',
    explanation: 'The text ends there. Old releases send or expect its first word only; newer ones refuse the file.',
    remediation: 'Write a backslash before each space: `tcp-check send info\\ replication\\r\\n`.',
    evaluate: (estate) => wordFaults(estate, ['tcp-check', 'http-check'], spaceFault),
  },
]; // prettier-ignore

export default rules;

function wordsOf(statement: Statement): readonly string[] {
  return [...statement.words, ...inForce(statement, 'default-server').flatMap(texts)];
}

function spaceFault({ words }: Wording): Fault | undefined {
  const [keyword, step, match = ''] = words;
  const at = keyword === 'tcp-check' && step === 'send' ? 3 : step === 'expect' && /^r?string$/.test(match) ? 4 : 0;
  const extra = at === 0 ? undefined : words[at];
  if (extra === undefined || /^(?:comment|min-recv|(?:ok|error|tout)-status|on-(?:success|error)|status-code)$/.test(extra)) return undefined; // prettier-ignore
  return [at, 'the text has ended before this word'];
}
