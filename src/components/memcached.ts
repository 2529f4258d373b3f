// memcached: token and catalogue cache on every control host. Losing one costs cache misses, nothing else.
// Manual: memcached(1).
import { managedHeader } from '../formats/managed-header.ts';
import { writeMemcachedConf } from '../formats/memcached-conf-write.ts';
import { mergeOverrides } from '../formats/overrides.ts';
import { writeSystemdUnit } from '../formats/systemd-unit-write.ts';
import { component } from '../model/component.ts';
import type { ClusterContext, HostContext } from '../model/component.ts';
import { atLeast } from '../model/failure.ts';
import type { MemberGroup } from '../model/member-group.ts';
import type { Resource } from '../model/resource.ts';
import { seconds } from '../model/seconds.ts';
import { memcachedMiB } from '../model/host-memory.ts';
import { serviceLimits } from '../model/service-load.ts';
import { sh } from '../remote/shell.ts';
import { absent, file } from '../resources/file.ts';
import { unit } from '../resources/unit.ts';
import { TUNABLE_FLAGS } from '../spec/services/memcached.ts';
import { CACHE_TIMEOUT } from './oslo/sections.ts';
import { dropInPath } from './shared/limit-drop-in.ts';
import { priorityDropIn } from './shared/mirror.ts';
import { timer } from './shared/timers.ts';
import { hasReached } from '../model/rotation.ts';

const PORT = 11211;
const CONF = '/etc/memcached.conf';
const CACHE_OPTION = { file: 'keystone.conf', section: 'cache', option: 'memcache_socket_timeout' };

export default component({
  id: 'memcached',
  title: 'memcached',
  roles: ['control'],
  after: ['certificates', 'firewall'],
  when: (cluster) => 'memcached' in cluster.services,
  packages: ['memcached'],
  units: ['memcached.service'],
  caches: [{ port: PORT, use: 'internal' }],
  ports: [{ port: PORT, protocol: 'tcp', use: 'internal', from: 'members' }],
  steps: [
    { on: 'each', resources: memcachedResources },
    { on: 'members', group },
  ],
  health: (ctx) => [{ name: 'memcached answers', script: versionScript(ctx.address('internal')) }],
  failure: ({ cluster }) => {
    // Every service has the option in its own file; Keystone's is the one whose users wait.
    const wait = timer({ cluster }, CACHE_OPTION, CACHE_TIMEOUT);
    const miss = {
      terms: [
        {
          name: 'cache client gives a dead server up',
          // A request asks several times, and each process finds out for itself.
          seconds: seconds(0, wait, 6 * wait),
          source: 'keystone.conf [cache] memcache_socket_timeout',
        },
      ],
    };
    return {
      needs: atLeast(0),
      improve:
        'a shorter memcache_socket_timeout: config: { keystone.conf: { cache: { memcache_socket_timeout: 0.05 } } }',
      interruption: { 'process-frozen': miss, 'host-power': miss, 'host-isolated': miss, 'nic-cut': miss },
    };
  },
});

/** What a member holds is lost with its restart: the next one only when this one answers again. */
function group(ctx: ClusterContext): MemberGroup {
  const members = ctx.members('memcached');
  const addressOf = (name: string): string => ctx.addressOf(name, 'internal');
  return {
    id: 'memcached',
    hosts: members.map((host) => host.name),
    kind: 'stateless',
    units: ['unit:memcached'],
    startTimeout: 90,
    read: (host) => ({ text: `${versionScript(addressOf(host))} || echo 'does not answer'`, timeout: 10 }),
    parse: (_host, output) => ({ trace: false, running: output.startsWith('VERSION'), detail: output.trim() }),
  };
}

function versionScript(address: string): string {
  return sh`printf 'version\\r\\nquit\\r\\n' | timeout 8 socat - TCP:${address}:${PORT} | tr -d '\\r' | grep VERSION`;
}

function memcachedResources(ctx: HostContext): readonly Resource[] {
  // A restart forgets the validated tokens, whose keys a rotation has dropped by then.
  const rotations = (ctx.rotation?.number ?? 1) - (hasReached(ctx.rotation, 'finish') ? 0 : 1);
  return [
    file({
      path: CONF,
      content: `${managedHeader('#')}${flags(ctx)}${rotations === 0 ? '' : `# Rotations: ${rotations}\n`}`,
      notifies: ['unit:memcached'],
    }),
    // It must reply within the clients' socket timeout while the survivor of a pair starts every stateful service.
    ...priorityDropIn(ctx, 'memcached', ['unit:memcached']),
    dropIn(ctx),
    unit('memcached', { group: 'memcached' }),
  ];
}

function flags(ctx: HostContext): string {
  const own = {
    m: memcachedMiB(ctx.cluster, ctx.host.name),
    p: PORT,
    U: 0,
    u: 'memcache',
    l: ctx.address('internal'),
    c: serviceLimits(ctx.cluster).cache,
    P: '/var/run/memcached/memcached.pid',
  };
  const given = { ...ctx.overrides('memcached.conf'), ...ctx.overrides(CONF) }[''] ?? {};
  const tuned = Object.fromEntries(Object.entries(given).filter(([flag]) => TUNABLE_FLAGS.includes(flag)));
  return writeMemcachedConf(mergeOverrides({ '': own }, { '': tuned })[''] ?? {});
}

/** Only for overrides. memcached replaces LimitNOFILE with its limit on connections (memcached.c), so `check` reports it. */
function dropIn(ctx: HostContext): Resource {
  const path = dropInPath('memcached');
  const given = mergeOverrides({}, { ...ctx.overrides('memcached.service'), ...ctx.overrides(path) });
  const tree = mergeOverrides(given, { Service: { LimitNOFILE: null } });
  if (Object.values(tree).every((section) => Object.keys(section).length === 0)) return absent(path);
  return file({ path, content: managedHeader('#') + writeSystemdUnit(tree), notifies: ['unit:memcached'] });
}
