// Decision 52: public certificates by ACME. An agent on each load balancer owns HAProxy's PEM file of these VIPs, so
// `apply` never overwrites a renewed certificate. The holder of a VIP orders; the others fetch the result from it.
// Without a usable certificate the agent serves that of the internal CA.
import agent from '#programs/acme/programs/agent.py';
import exchange from '#programs/acme/programs/exchange.py';
import order from '#programs/acme/programs/order.py';
import policy from '#programs/acme/programs/policy.py';
import report from '#programs/acme/programs/report.py';
import serving from '#programs/acme/programs/serving.py';
import settings from '#programs/acme/programs/settings.py';
import { acmeAccount } from '../../lib/acme-account.ts';
import { sha256Hex } from '../../lib/hash.ts';
import { ACME_SECRETS, acmeVips } from '../../model/acme.ts';
import type { NamedVip } from '../../model/acme.ts';
import { isMeasured } from '../../model/cluster.ts';
import { component } from '../../model/component.ts';
import type { HealthCheck, HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { directory, file } from '../../resources/file.ts';
import { runOnce } from '../../resources/run.ts';
import { TEXT_FILES } from '../exporters/collector.ts';
import { HEALTH_PORT } from '../haproxy/config.ts';
import { TLS_DIRECTORY } from '../oslo/sections.ts';
import { controlHostsOf } from '../shared/service-hosts.ts';
import { CHALLENGE_PATH } from '../haproxy/acme-challenge.ts';
import { AGENT, CONFIG, METRICS_FILE, NAME, PROGRAMS, RUN, SETTINGS, SHARE_PORT, UNITS } from './layout.ts';
import { ORDER_MINUTES, acmeUnits } from './units.ts';

const MODULES = { exchange, order, policy, report, serving, settings };

export default component({
  id: 'acme',
  title: 'ACME certificates',
  roles: ['control', 'balancer'],
  placedOn: (cluster) => controlHostsOf(cluster, 'haproxy'),
  after: ['certificates', 'firewall'],
  startedBy: 'host',
  when: (cluster) => acmeVips(cluster).length > 0,
  packages: ['dehydrated', 'openssl', 'python3-cryptography'],
  secrets: [
    { name: ACME_SECRETS.account, kind: 'password' },
    { name: ACME_SECRETS.exchange, kind: 'fernet-key' },
  ],
  ports: [{ port: SHARE_PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [{ on: 'each', resources }],
  health: ({ cluster }) => acmeVips(cluster).map(certificateCheck),
  // Weeks pass before users notice its failure.
  failure: () => [],
});

function resources(ctx: HostContext): readonly Resource[] {
  const vips = acmeVips(ctx.cluster);
  const text = `${JSON.stringify(agentSettings(ctx), null, 2)}\n`;
  const internal = vips.map(({ name }) => ctx.certificate(`haproxy-${name}`, ctx.host.name).certificate);
  const secret = { mode: '0600', secret: true };
  return [
    runOnce({
      name: 'acme-user',
      unless: `id ${NAME}`,
      script: `useradd --system --user-group --home-dir /nonexistent --shell /usr/sbin/nologin ${NAME}`,
    }),
    directory({ path: CONFIG, mode: '0700' }),
    ...Object.entries(MODULES).map(([name, content]) => file({ path: `${PROGRAMS}/${name}.py`, content })),
    file({ path: AGENT, content: agent, mode: '0755' }),
    file({ path: `${CONFIG}/account.key`, content: acmeAccount(ctx.secret(ACME_SECRETS.account)).key, ...secret }),
    file({ path: `${CONFIG}/exchange.key`, content: ctx.secret(ACME_SECRETS.exchange), ...secret }),
    file({ path: SETTINGS, content: text }),
    // HAProxy cannot start without the files, and a replaced host must not take a VIP with the internal CA's certificate.
    runOnce({
      name: 'acme-install',
      stamp: sha256Hex(text + internal.join('')),
      unless: vips.map((vip) => sh`[ -s ${`${filesOf(vip)}.pem`} ]`).join(' && '),
      script: `${AGENT} install`,
    }),
    ...acmeUnits(ctx),
  ];
}

/** `Settings` of programs/settings.py. */
function agentSettings(ctx: HostContext) {
  const { cluster, host } = ctx;
  const { directory: url = '', email = '', ca } = cluster.tls.acme ?? {};
  const { thumbprint } = acmeAccount(ctx.secret(ACME_SECRETS.account));
  const others = ctx.members('acme').filter(({ name }) => name !== host.name);
  return {
    directory: url,
    email,
    ca: ca?.text ?? '',
    thumbprint,
    user: NAME,
    challenge_url: `http://127.0.0.1:${HEALTH_PORT}${CHALLENGE_PATH}`,
    peers: others.map(({ name }) => ctx.addressOf(name, 'internal')),
    port: SHARE_PORT,
    metrics: isMeasured(cluster) ? `${TEXT_FILES}/${METRICS_FILE}` : '',
    vips: acmeVips(cluster).map((vip) => ({
      vip: vip.name,
      name: vip.dnsName.toLowerCase(),
      address: vip.address,
      // A certificate from another source is replaced at once.
      source: sha256Hex([url, thumbprint, vip.dnsName.toLowerCase()].join('\n')).slice(0, 16),
      files: filesOf(vip),
    })),
  };
}

function filesOf({ name }: NamedVip): string {
  return `${TLS_DIRECTORY}/haproxy-${name}`;
}

/** Advisory: an outage of the CA must not stop `apply` or maintenance. */
function certificateCheck({ name, dnsName }: NamedVip): HealthCheck {
  const status = `${RUN}/${name}.status`;
  const stale = `the agent has not run for ${ORDER_MINUTES} minutes: see systemctl status ${UNITS.timer} ${UNITS.service}`;
  return {
    name: `The certificate of ${dnsName} is current`,
    script: sh`[ -n "$(find ${status} -mmin ${`-${ORDER_MINUTES}`} 2>/dev/null)" ] || { echo ${stale}; exit 1; }
read -r verdict detail <${status}; printf '%s\n' "$detail"; [ "$verdict" = ok ]`,
    advisory: true,
  };
}
