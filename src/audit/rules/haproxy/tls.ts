// HA: certificates, ciphers, and words for TLS that do nothing where they stand.
// Manual: https://docs.haproxy.org/3.0/configuration.html#5
import type { Rule } from '../../rule.ts';
import { faults, statements, texts, wordFaults } from '../../views/haproxy-statements.ts';
import type { Fault, Statement, Wording } from '../../views/haproxy-statements.ts';
import { bindLines } from '../../views/listeners.ts';
import { entrances, has, isWritten, modeOf, parameter, proxiesOnPorts, serverProxies } from '../../views/proxies.ts';
import type { Proxy, Server } from '../../views/proxies.ts';
import { firstFault } from '../../views/servers.ts';

const MANUAL = 'HAProxy configuration manual';
const TRIED = 'tried with HAProxy 3.0';
const CIPHERS = ['ssl-default-bind-ciphers', 'ssl-default-bind-ciphersuites', 'ssl-default-server-ciphers', 'ssl-default-server-ciphersuites']; // prettier-ignore
/** They begin in clear and agree on TLS afterwards. */
const OWN_TLS: Readonly<Record<number, string>> = { 3306: 'MySQL', 5432: 'PostgreSQL' };

const NEED_TLS: ReadonlySet<string> = new Set(['ca-file', 'sni', 'verifyhost', 'crt']);

const rules: readonly Rule[] = [
  {
    id: 'HB02', letter: 'H', effect: 'outage', source: `${MANUAL}: crt, crt-list, ssl-load-extra-files; ${TRIED}`,
    title: 'By its name the file behind crt is not certificate and key',
    explanation: 'HAProxy wants both as PEM in one file, or the key beside it as NAME.key. Otherwise it does not start.',
    remediation: '`cat fullchain.pem privkey.pem > /etc/haproxy/site.pem; chmod 600 /etc/haproxy/site.pem`, also after each renewal, and name this file.',
    evaluate: (estate) => isWritten(estate, 'crt', 'crt-list') ? wordFaults(estate, ['bind'], unfitFile) : [],
  },
  {
    id: 'HB03', letter: 'C', effect: 'outage', source: `HAProxy: "unable to set SSL cipher list", "unable to set TLS 1.3 cipher suites", "verify is enabled but no CA file specified"; ${TRIED}`,
    title: 'Settings of TLS that HAProxy cannot start with',
    explanation: 'HAProxy refuses the file: after the next restart nothing behind it answers.',
    remediation: 'Names such as TLS_AES_128_GCM_SHA256 belong behind `ciphersuites`, those such as ECDHE-RSA-AES128-GCM-SHA256 behind `ciphers`. `verify` on a bind line asks clients for certificates and needs `ca-file`.',
    evaluate: (estate) => faults(statements(estate, 'bind', ...CIPHERS).filter(({ file }) => file.view(speaksTls)), refusedTls),
  },
  {
    id: 'HB04', letter: 'H', effect: 'errors', source: `${MANUAL}: ssl, check-ssl, check-sni, option ssl-hello-chk, verify; ${TRIED}`,
    title: 'Words for TLS that do not switch it on, or do so twice',
    explanation: 'Requests or checks do not speak what the server speaks: 400, 502, or a sound server that counts as down.',
    remediation: 'Write `ssl verify required ca-file CA` on the line of a server that speaks TLS: its check then does too. `check-sni` takes the bare name.',
    evaluate: (estate) => serverProxies(estate).flatMap((proxy) => firstFault(proxy, halfTls)),
  },
  {
    id: 'HB05', letter: 'M', effect: 'errors', source: `${MANUAL}: alpn; ${TRIED}`,
    title: 'HTTP/2 is offered in mode tcp',
    explanation: 'Clients take the offer, and HAProxy hands their frames on as they are. A server that speaks only HTTP/1 fails every request.',
    remediation: 'Write `mode http` in frontend and backend, or take h2 out of `alpn`.',
    evaluate: (estate) => serverProxies(estate).filter((proxy) => proxy.whole && modeOf(proxy) === 'tcp' && proxy.servers.length > 0 && !proxy.file.view(choosesByAlpn)).flatMap((proxy) =>
      entrances(estate, proxy).flatMap(bindLines).some((line) => /\sssl\s.*\salpn h2,http|\salpn h2,http.*\sssl\s/.test(texts(line).join(' '))) ? firstFault(proxy, (server) => has(server, 'alpn') ? undefined : 'gets HTTP/2 from clients that know it') : []),
  },
  {
    id: 'HB06', letter: 'H', effect: 'outage', source: `${MANUAL}: ssl; tried with HAProxy 3.0 and MariaDB 11.8`,
    title: 'HAProxy speaks TLS to or for a database',
    explanation: 'Database and clients do not begin with TLS: connections hang, or end with "Lost connection … reading initial communication packet".',
    remediation: 'Take `ssl` from the bind and server lines: client and database agree on TLS through the proxy.',
    evaluate: (estate) => proxiesOnPorts(estate, Object.keys(OWN_TLS).map(Number)).flatMap((proxy) => firstFault(proxy, (server) => {
      const name = OWN_TLS[server.port ?? 0];
      if (name === undefined) return undefined;
      if (has(server, 'ssl') && !has(server, 'no-ssl')) return `has \`ssl\`, and ${name} begins in clear`;
      const ends = entrances(estate, proxy).flatMap(bindLines).map(texts).some((words) => words.includes('ssl') && words[1]?.endsWith(`:${server.port ?? 0}`) === true);
      return ends && server.port === 3306 ? 'is behind a bind line with `ssl`, and clients of MySQL begin in clear' : undefined;
    })),
  },
]; // prettier-ignore

export default rules;

function speaksTls({ text }: Proxy['file']): boolean {
  return /^[ \t]*bind\s[^\n#]*\sssl\s/m.test(text);
}

function choosesByAlpn({ text }: Proxy['file']): boolean {
  return text.includes('ssl_fc_alpn');
}

function unfitFile({ words }: Wording): Fault | undefined {
  const why = (path: string, keyword = ''): string | undefined => {
    if (keyword === 'crt-list') return path.endsWith('.pem') ? 'is a certificate, and crt-list takes a list of them' : undefined; // prettier-ignore
    if (keyword !== 'crt') return undefined;
    if (/\/letsencrypt\/live\/[^/]+\/(?:fullchain|cert|chain)\.pem$/.test(path)) return 'has no key: certbot writes that to privkey.pem'; // prettier-ignore
    if (/\.key$|\/privkey\.pem$/.test(path)) return 'is the key alone';
    if (/\.(?:pfx|p12|der|jks|csr)$/.test(path)) return 'is no certificate in PEM';
    return path.endsWith('/*.pem') || path.endsWith('/*') ? 'is not expanded: name the directory' : undefined;
  };
  const index = words.findIndex((word, at) => why(word, words[at - 1]) !== undefined);
  return index < 0 ? undefined : [index, `${words[index] ?? ''} ${why(words[index] ?? '', words[index - 1]) ?? ''}`];
}

function refusedTls({ words, file }: Statement): Fault | undefined {
  if (words[0]?.includes('-server-') === true && !/^[ \t]*(?:default-)?server\s[^\n#]*\sssl\b/m.test(file.text)) return undefined; // prettier-ignore
  const index = words.findIndex((word, at) => {
    const keyword = words[at - 1] ?? '';
    if (!keyword.includes('ciphers')) return false;
    const names = word.split(':');
    if (/(?:^|-)ciphers$/.test(keyword)) return names.every((name) => /^TLS_(?:AES|CHACHA)\w+$/.test(name)); // prettier-ignore
    return /(?:^|-)ciphersuites$/.test(keyword) && names.every((name) => /^(?:ECDHE|DHE|AES\d+)-[\w-]+$/.test(name));
  });
  if (index > 0) return [index, `${words[index - 1] ?? ''} knows none of these names`];
  const verify = words.indexOf('verify');
  const asks = verify > 0 && words.includes('ssl') && /^(?:required|optional)$/.test(words[verify + 1] ?? '');
  return asks && !words.some((word) => /^(?:ca-(?:verify-)?file|crt-list)$/.test(word)) ? [verify, 'verify has no ca-file'] : undefined; // prettier-ignore
}

function halfTls(server: Server): string | undefined {
  const { proxy, line, port } = server;
  if (parameter(server, 'check-sni')?.startsWith('str(') === true) return 'sends `str(…)` as the name in its check';
  if (has(server, 'no-ssl')) return undefined;
  const elsewhere = has(server, 'port') || has(server, 'addr');
  if (has(server, 'ssl')) {
    const hello = proxy.section.lines.some((each) => each.modifier === undefined && each.texts[1] === 'ssl-hello-chk'); // prettier-ignore
    return hello && has(server, 'check') && !elsewhere && !has(server, 'no-check-ssl') ? 'has `ssl`, and ssl-hello-chk sends a second hello inside TLS' : undefined; // prettier-ignore
  }
  // Port 443 is HA72.
  if (modeOf(proxy) !== 'http' || port === 443 || elsewhere) return undefined;
  if (has(server, 'check-ssl')) return 'is checked with TLS, and gets requests without: it has no `ssl`';
  if (port === 6443 || port === 8443) return `gets plain HTTP at port ${port}, which mostly speaks TLS: it has no \`ssl\``; // prettier-ignore
  const word = texts(line).find((each) => NEED_TLS.has(each) || (each === 'verify' && String(port).endsWith('443'))); // prettier-ignore
  return word === undefined ? undefined : `has \`${word}\` and no \`ssl\``;
}
