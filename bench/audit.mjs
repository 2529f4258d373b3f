// How long `hastack audit` takes for large inputs, and how much memory: files of 20,000 and of 80,000 lines in which
// every section has faults, and what would be written for a spec of 5,000 hosts. Needs a build (npm run build).
//   node bench/audit.mjs [--runs 5] [--record]      --record: writes bench/results/audit.jsonl
// Exit 1: the median by the clock is above a limit, or processor time grows faster than the file.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { median, series } from './lib/results.mjs';

const MAIN = fileURLToPath(new URL('../dist/main.js', import.meta.url));
const EXAMPLE = new URL('../examples/five-servers.yaml', import.meta.url);
const SIZES = [20_000, 80_000];
const HOSTS = 5000;
const LIMITS = { lines: { seconds: 2, mebibytes: 500 }, hosts: { seconds: 30, mebibytes: 500 }, growth: 5 };
const REPORT = `import process from 'node:process';
process.on('exit', () => process.stderr.write('\\n' + JSON.stringify(process.resourceUsage())));`;

/** Lines of one section, with faults that the audit finds. */
const SECTIONS = {
  'haproxy.cfg': (at) =>
    `listen s${at}\n bind :${1000 + (at % 60_000)}\n balance roundrobin\n server a 10.0.0.1:80\n server b 10.0.0.2:80 check inter 20s\n`,
  'haproxy-cloud.cfg': (at) =>
    (at === 0
      ? 'global\n maxconn 4000\ndefaults\n mode http\n option httplog\n timeout connect 5s\n timeout client 1m\n timeout server 1m\n'
      : '') +
    `frontend f${at}\n bind 10.1.${at >> 8}.${at & 255}:8774 ssl crt /etc/haproxy/all.pem\n acl old path_beg /v1\n http-request deny if old\n default_backend b${at}\n` +
    `backend b${at}\n balance source\n option httpchk GET /\n server a 10.0.0.1:8774 check inter 2s\n server b 10.0.0.2:8774 check\n server c 10.0.0.3:8774\n`,
  // Long lines, of which few come twice.
  'haproxy-servers.cfg': (at) =>
    `listen service_${at}\n  bind 192.168.100.10:${10_000 + at}\n  balance source\n  option httpchk GET /health/${at}\n` +
    [1, 2, 3]
      .map((host) => `  server controller${host} 192.168.100.1${host}:${10_000 + at} check inter 9000 rise 2 fall 5\n`)
      .join(''),
  // One section: what a rule asks for each server must not read it again.
  'haproxy-galera.cfg': (at) =>
    `${at === 0 ? 'listen galera\n bind :3306\n option mysql-check user h\n' : ''} option tcpka\n server s${at} 10.0.${at >> 8}.${at & 255}:3306 check\n`,
  'keepalived.conf': (at) =>
    `vrrp_instance v${at} {\n interface eth${at >> 7}\n state MASTER\n virtual_router_id ${(at % 255) + 1}\n priority 100\n nopreempt\n virtual_ipaddress {\n  10.${at >> 16}.${(at >> 8) & 255}.${at & 255}\n }\n}\n`,
  'haproxy-routes.cfg': (at) =>
    `${at % 2000 === 0 ? `frontend f${at}\n bind :${80 + at}\n` : ''} acl a${at} hdr(host) h${at}\n use_backend b${at} if a${at}\n`,
  'keepalived-checks.conf': (at) =>
    `vrrp_script s${at} {\n script /bin/true\n weight 2\n}\nvrrp_instance v${at} {\n track_script {\n  s${at}\n }\n virtual_ipaddress {\n  10.0.${at >> 8}.${at & 255}\n }\n}\n`,
  'drbd.conf': (at) =>
    `resource r${at} {\n protocol A;\n on a {\n  device /dev/drbd${at};\n  address 10.0.0.1:${7000 + at};\n }\n}\n`,
  'crm.txt': (at) =>
    `primitive ip${at} IPaddr2 \\\n params ip=10.0.${at >> 8}.${at & 255} resource-stickiness=100 \\\n op monitor interval=10s\nlocation l${at} ip${at} 100: a\n`,
  'rabbitmq.conf': (at) => `listeners.tcp.${at} = 5672\nunknown_option_${at} = 1\n`,
  'my.cnf': (at) => `[mysqld]\ninnodb_doublewrite = 0\nmax_connectons = ${at}\nbind_address = 10.0.0.${at}\n`,
  'nova.conf': (at) => `[DEFAULT]\nrpc_response_timeout = ${600 + at}\nservice_dwon_time = 5\n`,
};

function textOf(name, lines) {
  const section = SECTIONS[name];
  const each = section(1).split('\n').length - 1;
  return Array.from({ length: Math.ceil(lines / each) }, (_, at) => section(at)).join('');
}

function largeSpec() {
  const hosts = Array.from({ length: HOSTS - 5 }, (_, at) => {
    const end = `${(at % 200) + 20}`;
    const block = Math.floor(at / 200) + 50;
    return `  n${at}: { roles: [compute], addresses: { management: 10.10.${block}.${end}, data: 10.20.${block}.${end} } }\n`;
  });
  return readFileSync(EXAMPLE, 'utf8')
    .replace('10.10.1.0/24', '10.10.0.0/16')
    .replace('10.10.10.0/24', '10.20.0.0/16')
    .replaceAll(/(data: |internal:.*address: )10\.10\.10\./g, '$110.20.10.')
    .replace(/ {2}cmp2:.*\n/, (line) => `${line}${hosts.join('')}`);
}

function measure(args) {
  const hook = `data:text/javascript,${encodeURIComponent(REPORT)}`;
  const started = performance.now();
  const { status, stderr } = spawnSync(process.execPath, ['--import', hook, MAIN, 'audit', ...args], {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  if (status > 1) throw new Error(`audit ${args.join(' ')}: status ${status}\n${stderr}`);
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(stderr.trim().split('\n').at(-1));
  const wall = (performance.now() - started) / 1000;
  return { wall, seconds: (userCPUTime + systemCPUTime) / 1e6, mebibytes: maxRSS / 1024 };
}

const { values } = parseArgs({
  options: { runs: { type: 'string', default: '5' }, record: { type: 'boolean', default: false } },
});
if (!/^[1-9]\d*$/.test(values.runs)) throw new Error(`--runs takes a number from 1, not ${values.runs}`);
const record = values.record ? series('audit') : () => undefined;
const folder = mkdtempSync(join(tmpdir(), 'hastack-audit-'));
const above = [];

/** Gives the processor time. */
function judge({ name, runs, limit }) {
  const all = (key) => runs.map((run) => run[key]);
  const [wall, best, worst] = [median(all('wall')), Math.min(...all('wall')), Math.max(...all('wall'))];
  const [seconds, mebibytes] = [median(all('seconds')), Math.max(...all('mebibytes'))];
  const range = `${best.toFixed(2)} to ${worst.toFixed(2)}`;
  console.log(
    `${name}: ${wall.toFixed(2)} s (${range}), ${seconds.toFixed(1)} s of processor time, ${mebibytes.toFixed(0)} MiB`,
  );
  record({ kind: 'run', name, wall, best, worst, seconds, mebibytes });
  if (wall > limit.seconds || mebibytes > limit.mebibytes) above.push(name);
  return seconds;
}

function fileOf(name, lines) {
  const file = join(mkdtempSync(join(folder, 'lines-')), name);
  writeFileSync(file, textOf(name, lines));
  return { name: `${name} of ${lines} lines`, args: [file], limit: LIMITS.lines, runs: [] };
}

try {
  const spec = join(folder, 'cluster.yaml');
  writeFileSync(spec, largeSpec());
  const small = fileOf('haproxy.cfg', 20);
  const pairs = Object.keys(SECTIONS).map((name) => SIZES.map((lines) => fileOf(name, lines)));
  const hosts = {
    name: `what would be written for ${HOSTS} hosts`,
    args: ['--spec', spec],
    limit: LIMITS.hosts,
    runs: [],
  };
  // In turn, so that a slow minute of the machine is not that of one file.
  for (let round = 1; round <= Number(values.runs); round++) {
    console.error(`round ${round} of ${values.runs}`);
    for (const { args, runs } of [small, ...pairs.flat(), hosts]) runs.push(measure(args));
  }
  const start = judge(small);
  for (const pair of pairs) {
    const [short, long] = pair.map((each) => judge(each) - start);
    if (long / short > LIMITS.growth) above.push(`growth to ${pair[1].name}`);
  }
  judge(hosts);
} finally {
  rmSync(folder, { recursive: true, force: true });
}
record({ kind: 'summary', above });
if (above.length > 0) console.log(`above the limit: ${above.join(', ')}`);
process.exitCode = above.length > 0 ? 1 : 0;
