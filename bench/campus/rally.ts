// Debian's Rally against each variant of the settings in turn, on a cloud of its own (tuning.yaml).
import { deepStrictEqual } from 'node:assert';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { memoryOf } from '../../src/lab/cgroup.ts';
import { CA_FILE } from '../../src/components/oslo/sections.ts';
import type { FileOverrides } from '../../src/model/cluster.ts';
import { apiOf } from '../../test/real/support/twin-cloud.ts';
import { series } from '../lib/results.mjs';
import { Site } from './site.ts';
import { VARIANTS } from './variants.ts';

interface Iteration {
  readonly timestamp: number;
  readonly duration: number;
  readonly idle_duration: number;
  readonly error: readonly string[];
}

/** Of a workload's iterations: these load code and fill caches in every worker, and are not timed. */
const WARM_UP = 1 / 4;
const ROUNDS = 2;
const CLIENT = 'mq1';
const MESSAGING = { ctl1: "'nova-*' 'neutron-*'", cmp01: 'nova-compute' };
/** A queue cannot change its type, nor an exchange its durability. */
const DELETE_QUEUES = `rabbitmqctl -q eval '[rabbit_amqqueue:delete(Q, false, false, <<"bench">>) || Q <- rabbit_amqqueue:list()],
[rabbit_exchange:delete(X, false, <<"bench">>) || {resource, _, _, Name} = X <- rabbit_exchange:list_names(),
  Name =/= <<>>, string:prefix(Name, "amq.") =:= nomatch].' >/dev/null`;

/** nova-compute first finishes what the last task has left. Until it reports, the scheduler finds no host. */
const COMPUTE_REPORTS = `since=$(date -u '+%F %T')
until mariadb -N -e "SELECT 1 FROM nova.services WHERE topic = 'compute' AND last_seen_up > '$since'" | grep -q 1; do sleep 1; done`;

export async function compareSettings(campus: Site): Promise<void> {
  const site = new Site(join(campus.directory, 'tuning'), 'tuning.yaml');
  try {
    await site.twins('up');
    await site.hastack('apply --yes');
    await installRally(site);
    /* oxlint-disable no-await-in-loop */
    for (let round = 1; round <= ROUNDS; round++)
      for (const [variant, parts] of Object.entries(VARIANTS)) {
        if (`${round}.${variant}` in site.figures()) continue;
        await configure(site, parts);
        site.note(`${round}.${variant}`, await runTask(site));
      }
    /* oxlint-enable no-await-in-loop */
    series('rally')({ kind: 'summary', figures: site.figures() });
    await site.twins('down');
  } finally {
    await site.close();
  }
}

async function installRally(site: Site): Promise<void> {
  const { url, user, password } = (await apiOf(await site.lab())).login;
  const domains = { user_domain_name: 'Default', project_domain_name: 'Default' };
  const admin = { username: user, password, project_name: 'admin', ...domains };
  const cloud = { openstack: { auth_url: url, https_cacert: CA_FILE, admin } };
  await site.on(
    CLIENT,
    `set -e; export HOME=/root DEBIAN_FRONTEND=noninteractive; cd; umask 077
command -v rally || { apt-get update -qq; apt-get install -y -qq --no-install-recommends rally python3-rally-openstack; }
cat >cloud.json <<'END'\n${JSON.stringify(cloud)}\nEND
cat >task.yaml <<'END'\n${readFileSync(join(import.meta.dirname, 'rally-task.yaml'), 'utf8')}END
# Debian's package writes an invalid URL.
printf '[database]\\nconnection = sqlite:////root/rally.db\\n' >/etc/rally/rally.conf
rally db recreate && rally deployment create --file cloud.json --name bench`,
    900,
  );
}

async function configure(site: Site, parts: readonly FileOverrides[]): Promise<void> {
  site.edit((spec) => {
    spec.deleteIn(['lab', 'config']);
    for (const [file, sections] of parts.flatMap((part) => Object.entries(part)))
      for (const [section, options] of Object.entries(sections))
        for (const [option, value] of Object.entries(options))
          spec.setIn(['lab', 'config', file, section, option], value);
  });
  await Promise.all(Object.entries(MESSAGING).map(async ([host, units]) => site.on(host, `systemctl stop ${units}`)));
  await site.on('mq1', DELETE_QUEUES);
  await site.hastack('apply --yes');
  await site.on('ctl1', COMPUTE_REPORTS, 300);
}

async function runTask(site: Site): Promise<object> {
  const run = `set -e; export HOME=/root; cd; rally task start task.yaml >rally.log 2>&1 || { tail -n 40 rally.log; exit 1; }
rally task report --json --out report.json >/dev/null; cat report.json`;
  const { tasks } = JSON.parse(await site.on(CLIENT, run, 1800)) as {
    tasks: readonly { subtasks: readonly { workloads: readonly { data: readonly Iteration[] }[] }[] }[];
  };
  const workloads = tasks.flatMap(({ subtasks }) => subtasks).flatMap((subtask) => subtask.workloads);
  deepStrictEqual(workloads.length, 2);
  const [tokens, boots] = workloads.map(({ data }) => perSecond(data));
  const errors = workloads.flatMap(({ data }) => data).filter(({ error }) => error.length > 0).length;
  return { tokens, boots, errors, memoryMiB: await memoryOf((await site.lab()).names.cgroup, 'ctl1') };
}

/** Successful iterations after the warm-up. */
function perSecond(iterations: readonly Iteration[]): number {
  const ends = iterations
    .filter(({ error }) => error.length === 0)
    .map(({ timestamp, duration, idle_duration: idle }) => timestamp + duration + idle)
    .toSorted((a, b) => a - b);
  const [warm = 0, ...timed] = ends.slice(iterations.length * WARM_UP - 1);
  return timed.length / ((timed.at(-1) ?? Infinity) - warm);
}
