// HA: time-outs of the proxy that are shorter than the work behind it.
// Manual: https://docs.haproxy.org/3.0/configuration.html
import { linesOf } from '../../../formats/haproxy-cfg-read.ts';
import type { HaproxyLine } from '../../../formats/haproxy-cfg-read.ts';
import type { Estate } from '../../estate.ts';
import { iniOption } from '../../estate.ts';
import { hit } from '../../rule.ts';
import type { Rule } from '../../rule.ts';
import { effective, proxiesOnPorts, sectionsWith, serverProxies, timeout } from '../../views/proxies.ts';
import type { Proxy } from '../../views/proxies.ts';

/** noVNC, SPICE and the serial console. */
const CONSOLES = [6080, 6082, 6083];
const IMAGES = [9292];
const SHORTEST_SESSION_MS = 600_000;
const SHORTEST_UPLOAD_MS = 300_000;
/** APIs that wait for a message from another host, by port. */
const CALLERS: Readonly<Record<number, string>> = { 8774: 'nova', 8776: 'cinder', 9696: 'neutron' };
const LONG_CONNECT_MS = 20_000;
const DEFAULT_ANSWER_SECONDS = 60;

const rules: readonly Rule[] = [
  {
    id: 'HA36', letter: 'M', effect: 'errors', source: 'https://bugs.launchpad.net/kolla-ansible/+bug/1938549; HAProxy configuration manual: timeout tunnel',
    title: 'The proxy cuts consoles of instances that are idle',
    explanation: 'The console freezes as soon as nothing was typed or drawn for this long.',
    remediation: 'Write `timeout tunnel 1h` in the section of the console.',
    evaluate: (estate) => shorter(estate, CONSOLES, SHORTEST_SESSION_MS).filter(({ proxy }) => effective(proxy, 'timeout', 'tunnel').length === 0).map(({ proxy, line, limit }) => hit(proxy.file, line, { message: `${proxy.name} is cut after ${limit / 1000} s without a key`, write: 'timeout tunnel 1h' })),
  },
  {
    id: 'HA37', letter: 'M', effect: 'errors', source: 'https://bugs.launchpad.net/kolla-ansible/+bug/1675637',
    title: 'The proxy cuts uploads of large images',
    explanation: 'Glance answers when the image is stored, which takes minutes for a large one: users get "504 Gateway Time-out".',
    remediation: 'Write `timeout client 10m` and `timeout server 10m` in the section of Glance, or more.',
    evaluate: (estate) => shorter(estate, IMAGES, SHORTEST_UPLOAD_MS).map(({ proxy, line, limit }) => hit(proxy.file, line, `${proxy.name} waits ${limit / 1000} s for an answer`)),
  },
  {
    id: 'HA38', letter: 'M', effect: 'errors', source: 'https://bugzilla.redhat.com/show_bug.cgi?id=2083245: 504 although the request succeeds; oslo.messaging: rpc_response_timeout',
    title: 'The proxy gives up before the service does',
    explanation: 'Users get "504 Gateway Time-out" for a request that is still worked on: they try again, and have everything twice.',
    remediation: 'Write a `timeout server` above rpc_response_timeout of the service.',
    evaluate: (estate) => Object.entries(CALLERS).flatMap(([port, service]) => {
      const longest = Math.max(DEFAULT_ANSWER_SECONDS, ...estate.oslo(service).map((file) => Number(iniOption(file.document, 'DEFAULT', 'rpc_response_timeout')?.value ?? 0)));
      return shorter(estate, [Number(port)], longest * 1000).map(({ proxy, line, limit }) => hit(proxy.file, line, `${proxy.name} waits ${limit / 1000} s, ${service} up to ${longest} s`));
    }),
  },
  {
    id: 'HA48', letter: 'M', effect: 'slow', source: 'HAProxy configuration manual: timeout connect ("slightly above multiples of 3 seconds")',
    title: 'A dead server is waited for too long',
    explanation: 'Each request that meets it stands still for this time before another server is tried, and users give up first.',
    remediation: 'Write `timeout connect 5s`.',
    evaluate: (estate) => {
      const seen = new Set<HaproxyLine>();
      return serverProxies(estate, 'timeout').flatMap((proxy) => {
        const line = effective(proxy, 'timeout', 'connect').at(-1);
        const limit = timeout(proxy, 'connect') ?? 0;
        if (line === undefined || limit < LONG_CONNECT_MS || seen.has(line)) return [];
        seen.add(line);
        return [hit(proxy.file, line, { message: `timeout connect is ${limit / 1000} s`, write: 'timeout connect 5s' })];
      });
    },
  },
  {
    id: 'HA49', letter: 'H', effect: 'outage', source: 'HAProxy configuration manual: times without a unit are milliseconds',
    title: 'A time-out of milliseconds where seconds are meant',
    explanation: 'Connections are cut before anybody can answer: users get errors for everything that is not immediate.',
    remediation: 'Write the unit: `timeout server 50s`.',
    evaluate: (estate) => sectionsWith(estate, 'timeout').flatMap(({ file, section }) => linesOf(section, 'timeout').flatMap((line) => {
      const [, name, time] = line.words;
      return name !== undefined && time !== undefined && isTooShort(name.text, time.text) ? [hit(file, time, { message: `timeout ${name.text} is ${time.text} ms`, write: `timeout ${name.text} ${time.text}s` })] : [];
    })),
  },
]; // prettier-ignore

export default rules;

/** Connections and checks inside one network may rightly get some hundred milliseconds. */
function isTooShort(name: string, time: string): boolean {
  if (name === 'connect' || name === 'check') return /^[1-9]\d?$/.test(time);
  return /^(?:client|server|tunnel|http-request|queue)$/.test(name) && /^[1-9]\d{0,2}$/.test(time);
}

interface Short {
  readonly proxy: Proxy;
  readonly line: HaproxyLine;
  /** Milliseconds. */
  readonly limit: number;
}

/** Proxies for servers on these ports that wait for less; one for each line, which many may inherit. */
function shorter(estate: Estate, ports: readonly number[], least: number): readonly Short[] {
  const seen = new Set<HaproxyLine>();
  return proxiesOnPorts(estate, ports).flatMap((proxy) => {
    const line = effective(proxy, 'timeout', 'server').at(-1);
    if (line === undefined || seen.has(line)) return [];
    seen.add(line);
    const limit = timeout(proxy, 'server');
    return limit === undefined || limit >= least ? [] : [{ proxy, line, limit }];
  });
}
