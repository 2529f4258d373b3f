// HA: settings that work in pairs, of which one half is missing; and steps of a check that HAProxy refuses.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import { grouped } from '../../../lib/grouped.ts';
import type { Estate } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Hit, Rule } from '../../rule.ts';
import {
  faults,
  hasGlobal,
  sectionsOf,
  standsAlone,
  statements,
  texts,
  wordFaults,
} from '../../views/haproxy-statements.ts';
import type { Fault, Wording } from '../../views/haproxy-statements.ts';
import { bindLines } from '../../views/listeners.ts';
import { effective, has, modeOf, parameter, proxies, serverProxies } from '../../views/proxies.ts';
import type { Proxy, Server } from '../../views/proxies.ts';
import { serversAt } from '../../views/servers.ts';

const MANUAL = 'HAProxy configuration manual';
const STEPS = /^(?:connect|send(?:-binary)?(?:-lf)?|expect|comment|disable-on-404|send-state|(?:un)?set-var.*)$/;
const EXPECTS = /^!|^(?:r?status|r?string|r?binary|(?:string|binary)-lf|f?hdr|custom|min-recv|comment|(?:ok|error|tout)-status|on-(?:success|error)|status-code)$/; // prettier-ignore
const SENDS = /^(?:meth|uri|uri-lf|ver|hdr|body|body-lf|comment)$/;
const COUNTER = /^(?:sc\d?|src)_((?:conn|sess|http_req|http_err|http_fail|bytes_in|bytes_out)_(?:cnt|cur|rate))(?:\(\d\))?$/; // prettier-ignore

const rules: readonly Rule[] = [
  {
    id: 'HA87', letter: 'C', effect: 'outage', source: 'HAProxy tcpcheck.c: "only supports"; https://github.com/devops-coop/ansible-haproxy/pull/25',
    title: 'A step of a check that HAProxy cannot read',
    explanation: 'HAProxy refuses the file: after the next restart nothing behind it answers.',
    remediation: 'Write `http-check send meth GET uri /PATH` and `http-check expect status 200`, or `tcp-check expect string TEXT`.',
    evaluate: (estate) => wordFaults(estate, ['http-check', 'tcp-check'], stepFault),
  },
  {
    id: 'HA88', letter: 'M', effect: 'outage', source: `${MANUAL}: sni, check-sni; https://github.com/haproxy/haproxy/issues/795`,
    title: 'Requests name the server in TLS, and checks do not',
    explanation: '`sni` is for requests only. A server that needs the name refuses the check or shows another certificate, and counts as down: "SSL handshake failure".',
    remediation: 'Add `check-sni NAME` to the server line.',
    evaluate: (estate) => serverProxies(estate, 'sni').flatMap((proxy) => proxy.servers.filter(checksNameless).slice(0, 1).map(({ line, name }) => hit(proxy.file, line, `${name} has sni and no check-sni`))),
  },
  {
    id: 'HA89', letter: 'C', effect: 'outage', source: `${MANUAL}: send-proxy, accept-proxy`,
    title: 'The PROXY protocol on one side of a connection only',
    explanation: 'One side sends a header that the other does not expect, or waits for one that never comes: every connection fails.',
    remediation: 'Write `send-proxy` on the server line and `accept-proxy` on the bind line, or neither.',
    evaluate: halfProxied,
  },
  {
    id: 'HA90', letter: 'M', effect: 'errors', source: `${MANUAL}: stick-table (store), track-sc, sc_http_req_rate`,
    title: 'A limit asks for a counter that nothing counts',
    explanation: 'The condition never holds: nobody is limited.',
    remediation: 'Name the counter behind `store` of the stick-table, and count with `http-request track-sc0 src`.',
    evaluate: (estate) => proxies(estate, ['frontend', 'listen'], 'stick-table').filter(({ file }) => standsAlone(estate, file)).flatMap(uncounted),
  },
  {
    id: 'HA91', letter: 'H', effect: 'outage', source: `${MANUAL}: weight (0 takes no part in balancing)`,
    title: 'Every server has weight 0',
    explanation: 'The checks pass, and no server gets a new connection: 503.',
    remediation: 'Remove `weight 0`, unless something sets the weights at run time.',
    evaluate: (estate) => serverProxies(estate, 'weight').filter(({ servers, section }) => servers.length > 0 && linesOf(section, 'use-server').length + linesOf(section, 'server-template').length === 0 && servers.every((server) => parameter(server, 'weight') === '0' && !has(server, 'agent-check'))).map(({ file, section, name }) => hit(file, section, `no server of ${name} takes connections`)),
  },
  {
    id: 'HA92', letter: 'H', effect: 'outage', source: `${MANUAL}: resolve-opts; https://github.com/haproxy/haproxy/issues/1846`,
    title: 'Two servers are looked up by one name',
    explanation: 'HAProxy gives each address to one server of a backend only. Unless the name has more addresses, the second stays in maintenance: "No IP for server".',
    remediation: 'Add `resolve-opts allow-dup-ip` to these servers.',
    evaluate: (estate) => serverProxies(estate, 'resolvers').flatMap(({ file, servers }) => {
      const named = servers.filter((server) => has(server, 'resolvers') && /^[a-z]/i.test(server.address) && parameter(server, 'resolve-opts')?.includes('allow-dup-ip') !== true);
      // On one port the writer counts on several addresses.
      const again = named.find((server, index) => named.slice(0, index).some(({ address, port }) => address === server.address && port !== server.port));
      return again === undefined ? [] : [hit(file, again.line, `${again.name} has the name of a server above`)];
    }),
  },
  {
    id: 'HA93', letter: 'M', effect: 'outage', source: 'HAProxy: "Failed to fork process for external health check"; https://github.com/percona/percona-docker/pull/434; https://github.com/inverse-inc/packetfence/issues/2078',
    title: 'A check by a script that HAProxy may be unable to start',
    explanation: 'Since 2.2 HAProxy starts no programs unless it is told to, and in a chroot the script and its shell are missing: the checks fail.',
    remediation: 'Write `insecure-fork-wanted` in global, and remove `chroot`; or let the servers answer a check by HTTP.',
    evaluate: (estate) => faults(statements(estate, 'external-check'), ({ file, words }) => {
      if (words[1] !== 'command' || sectionsOf(file, 'global').length === 0) return undefined;
      if (hasGlobal(file, 'chroot')) return [2, 'global has chroot: the script must be inside it, with all that it needs'];
      return hasGlobal(file, 'insecure-fork-wanted') ? undefined : [0, 'global has no insecure-fork-wanted'];
    }),
  },
  {
    id: 'HA94', letter: 'H', effect: 'errors', source: 'RFC 9110 section 10.2.2; https://github.com/cbonte/haproxy-dconv/issues/13',
    title: 'A redirect to a host name without a scheme',
    explanation: 'Clients take it for a path on the same host: 404, or "too many redirects".',
    remediation: 'Write `https://` before the name.',
    evaluate: (estate) => wordFaults(estate, ['redirect', 'http-request'], ({ words }) => {
      const index = words.indexOf('redirect') > 1 || !words.includes('redirect') ? 0 : words.findIndex((word) => word === 'location' || word === 'prefix') + 1;
      const target = words[index] ?? '';
      return index > 0 && /^(?:www\.|%\[(?:req\.)?hdr\(host\)\]|[\w.-]+\.(?:com|org|net|local)(?:[/%]|$))/i.test(target) ? [index, `\`${target}\` has no scheme`] : undefined;
    }),
  },
]; // prettier-ignore

export default rules;

function stepFault({ words }: Wording): Fault | undefined {
  const [keyword = '', step = '', first, , second = ''] = words;
  if (!STEPS.test(step)) return [1, `\`${step}\` is no step of ${keyword}; there are connect, send and expect`];
  if (first === undefined) return undefined;
  if (step === 'expect' && !EXPECTS.test(first)) return [2, `expect takes a kind such as status or string, not \`${first}\``]; // prettier-ignore
  if (step === 'expect' && /^r?status$/.test(first) && /^r?(?:status|string)$/.test(second)) return [4, `since HAProxy 2.2 a second pattern is refused: write \`${second}\` into an expect line of its own`]; // prettier-ignore
  return keyword === 'http-check' && step === 'send' && !SENDS.test(first) ? [2, `send takes meth, uri, ver, hdr or body, not \`${first}\``] : undefined; // prettier-ignore
}

function checksNameless(server: Server): boolean {
  const { proxy } = server;
  const elsewhere = (has(server, 'port') || has(server, 'addr')) && !has(server, 'check-ssl');
  if (!['ssl', 'check', 'sni'].every((word) => has(server, word)) || has(server, 'check-sni') || elsewhere) return false; // prettier-ignore
  // With a fixed name the writer knew that the server needs one.
  const fixed = parameter(server, 'sni')?.startsWith('str(') === true;
  return fixed && ['http-check', 'tcp-check'].every((keyword) => effective(proxy, keyword, 'connect').length === 0);
}

/** Of servers that are another section of the same file. */
function halfProxied(estate: Estate): readonly Hit[] {
  const local = serversAt(estate, /^(?:127\.0\.0\.1$|localhost$|abns@|unix@|\/)/); // prettier-ignore
  if (local.length === 0) return [];
  const binds = proxies(estate, ['frontend', 'listen']).flatMap((proxy) => bindLines(proxy).map((line) => ({ proxy, line, words: texts(line) }))); // prettier-ignore
  const byPlace = grouped(
    binds,
    ({ proxy, words }) => `${proxy.file.path}\0${words[1]?.replace(/^(?:\*|0\.0\.0\.0)/, '') ?? ''}`,
  );
  return local.flatMap((server) => {
    const at = (place = '') =>
      byPlace.get(`${server.proxy.file.path}\0${place}`)?.find(({ proxy }) => proxy !== server.proxy);
    const bind = at(server.line.texts[2]) ?? (server.port === undefined ? undefined : at(`:${server.port}`));
    if (bind === undefined || bind.proxy.section.lines.some((line) => texts(line).includes('expect-proxy'))) return [];
    const sends = server.words.findLast((word) => /^(?:no-)?send-proxy/.test(word))?.startsWith('send') === true;
    if (sends === bind.words.includes('accept-proxy')) return [];
    // A proxy of mode tcp may pass the header on to a program that reads it.
    const reads = bind.words.includes('ssl') || modeOf(bind.proxy) === 'http';
    if (!reads && (sends || modeOf(server.proxy) === 'tcp')) return [];
    return [hit(server.proxy.file, server.line, `${server.name} has ${sends ? '' : 'no '}send-proxy, and the bind on line ${bind.line.line} has ${sends ? 'no ' : ''}accept-proxy`)]; // prettier-ignore
  });
}

function tracking({ document }: Proxy['file']) {
  const found = document.sections
    .flatMap(({ lines }) => lines)
    .filter((line) => line.texts.some((text) => text.startsWith('track-sc')));
  return { tracks: found.length > 0, namesTable: found.some((line) => line.texts.includes('table')) };
}

function uncounted({ file, section }: Proxy): readonly Hit[] {
  const table = linesOf(section, 'stick-table').at(-1);
  if (table === undefined) return [];
  const { tracks, namesTable } = file.view(tracking);
  if (namesTable) return [];
  const stored = texts(table).join(' ');
  return section.lines.flatMap(({ words }) =>
    words.flatMap((word) => {
      const counter = COUNTER.exec(word.text)?.[1];
      if (counter === undefined) return [];
      if (!stored.includes(counter)) return [hit(file, word, `the stick-table does not store ${counter}`)];
      return !tracks && !stored.includes('peers') ? [hit(file, word, 'no rule has track-sc')] : [];
    }),
  );
}
