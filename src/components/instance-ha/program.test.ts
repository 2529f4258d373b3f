// What the program decides, from what the cluster and Nova say.
import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { INSTANCE_HA_PROGRAM, MOVING } from './program.ts';

/** A function of the program itself. */
function call(name: string, ...given: readonly unknown[]): unknown {
  const ask =
    'import json,sys\nscope={"__name__":"program"}\nexec(sys.argv[1],scope)\nprint(json.dumps(scope[sys.argv[2]](*json.loads(sys.argv[3]))))';
  const output = execFileSync('python3', ['-c', ask, INSTANCE_HA_PROGRAM, name, JSON.stringify(given)]);
  return JSON.parse(output.toString()) as unknown;
}

const CONFIG = { atOnce: 2, rebuild: false, sharedDisks: true };
const MOVED = 'hastack: host lost, its instances were started elsewhere';

function server(id: string, other: Readonly<Record<string, unknown>> = {}): Readonly<Record<string, unknown>> {
  return {
    id,
    name: id,
    status: 'ACTIVE',
    'OS-EXT-STS:vm_state': 'active',
    'OS-EXT-STS:task_state': null,
    created: `2026-01-01T00:00:0${id.length}Z`,
    image: { id: 'i' },
    metadata: {},
    ...other,
  };
}

function service(
  reason: string | null,
  other: Readonly<Record<string, unknown>> = {},
): Readonly<Record<string, unknown>> {
  return { disabled_reason: reason, state: 'down', forced_down: reason?.startsWith(MOVING) === true, ...other };
}

describe('a compute host', () => {
  it.each([
    ['that runs is left alone', service(null, { state: 'up' }), false, false, false, null],
    ['that Nova misses, and that may be alive, is left alone', service(null), false, false, false, null],
    ['that is switched off is forced down first', service(null), true, false, true, 'force_down'],
    ['is waited for by what can be started elsewhere', service(MOVING), true, false, true, 'move'],
    ['with nothing left is let go', service(MOVING), true, false, false, 'release'],
    ['that somebody has switched on meanwhile keeps the rest', service(MOVING), false, false, true, 'release'],
    ['that is off and let go waits for its start', service(MOVED), true, false, false, null],
    ['that is back is no longer forced down', service(MOVED, { forced_down: true }), false, false, false, 'force_up'],
    ['that is back takes instances again', service(MOVED, { state: 'up' }), false, false, false, 'enable'],
    [
      'that is forced down already is emptied all the same',
      service(null, { forced_down: true }),
      true,
      false,
      true,
      'force_down',
    ],
    ['that is off with most others is switched on, and nothing moves', service(null), true, true, true, 'power_on'],
  ])('%s', (_title, known, isFenced, tooMany, left, step) => {
    expect(call('host_steps', known, isFenced, tooMany, left ? [server('a')] : [])).toBe(step);
  });

  it('that somebody has switched on starts nothing while an instance of it is on its way', () => {
    const onItsWay = server('a', { moving: true });
    expect(call('host_steps', service(MOVING), false, false, [onItsWay, server('b')])).toBeNull();
  });
});

describe('the instances of a lost host', () => {
  const moves = (servers: readonly unknown[], moving = 0, tried: object = {}, config: object = CONFIG): unknown => {
    const [now, waiting] = call('next_moves', servers, moving, tried, 1000, config) as readonly [
      readonly { readonly id: string }[],
      readonly unknown[],
    ];
    return [now.map(({ id }) => id), waiting.length];
  };

  it('start elsewhere in the order that their owners gave them, a few at a time', () => {
    const three = [server('a'), server('bb', { metadata: { HA_Priority: '9' } }), server('ccc')];
    expect(moves(three)).toEqual([['bb'], 3]);
    expect(moves(three, 2)).toEqual([[], 3]);
    expect(moves([server('ccc'), server('a'), server('bb')])).toEqual([['a', 'bb'], 3]);
  });

  it('wait for a more important one that is on its way, for a while', () => {
    const two = [server('a'), server('bb', { moving: true, metadata: { HA_Priority: '9' } })];
    expect(moves(two, 1, { bb: [1, 990] })).toEqual([[], 2]);
    expect(moves(two, 1, { bb: [1, 960] })).toEqual([['a'], 2]);
  });

  it('are waited for while they are on their way', () => {
    expect(moves([server('a', { moving: true, status: 'REBUILD', 'OS-EXT-STS:task_state': 'rebuilding' })])).toEqual([
      [],
      1,
    ]);
  });

  it('start elsewhere also when their owner has asked the dead host for a reboot', () => {
    expect(moves([server('a', { status: 'HARD_REBOOT', 'OS-EXT-STS:task_state': 'rebooting_hard' })])).toEqual([
      ['a'],
      1,
    ]);
  });

  it('are taken out of ERROR when it was for want of room, and one that was shut down is not tried again', () => {
    const failed = (id: string, refused: boolean, power: number) =>
      server(id, { refused, 'OS-EXT-STS:vm_state': 'error', 'OS-EXT-STS:power_state': power });
    const [ran, off] = [failed('ran', true, 1), failed('off', true, 4)];
    const others = [failed('broken', false, 1), failed('refused long ago', true, 4)];
    expect(call('refused_only', [ran, off, ...others], { off: [1, 0], broken: [1, 0] })).toEqual([ran, off]);
    expect(moves([ran, off])).toEqual([['ran'], 1]);
  });

  it('are tried again after a while when no host had room, not for ever', () => {
    expect(moves([server('a')], 0, { a: [1, 990] })).toEqual([[], 1]);
    expect(moves([server('a')], 0, { a: [1, 960] })).toEqual([['a'], 1]);
    expect(moves([server('a')], 0, { a: [10, 0] })).toEqual([[], 0]);
  });

  it.each([
    ['its owner does not want it', { metadata: { HA_Enabled: 'False' } }, {}, 'its owner says so (HA_Enabled)'],
    ['it is an amphora', { name: 'amphora-12' }, {}, 'Octavia replaces it'],
    [
      'it is paused',
      { status: 'PAUSED', 'OS-EXT-STS:vm_state': 'paused' },
      {},
      'Nova cannot start an instance elsewhere that is PAUSED',
    ],
    ['its disk is gone with the host', {}, { sharedDisks: false }, 'its disk is on the lost host'],
    ['its disk is gone, and the spec wants it anew', {}, { sharedDisks: false, rebuild: true }, null],
    ['its disk is a volume', { image: '' }, { sharedDisks: false }, null],
    ['it was shut down', { status: 'SHUTOFF', 'OS-EXT-STS:vm_state': 'stopped' }, {}, null],
    [
      'it may have arrived elsewhere',
      { 'OS-EXT-STS:task_state': 'migrating' },
      {},
      'Nova was at work on it: migrating',
    ],
  ])('stay when %s', (_title, other, config, why) => {
    expect(call('why_left', server('a', other), { ...CONFIG, ...config })).toBe(why);
  });
});

describe('the room for the instances of a host that dies', () => {
  const instance = (id: string, ram: number, vcpus = 1): object => ({ id, flavor: { ram, vcpus } });
  const without = (servers: readonly object[], free: readonly (readonly [memory: number, cores: number])[]): unknown =>
    (
      call(
        'homeless',
        servers,
        free.map(([memory, cores]) => ({ MEMORY_MB: memory, VCPU: cores })),
      ) as readonly { readonly id: string }[]
    ).map(({ id }) => id);

  it('is looked for instance by instance: the sum of what is left does not say it', () => {
    const servers = [instance('small', 1024), instance('large', 4096)];
    expect(
      without(servers, [
        [4096, 8],
        [1024, 8],
      ]),
    ).toEqual([]);
    expect(
      without(servers, [
        [3072, 8],
        [3072, 8],
      ]),
    ).toEqual(['large']);
    expect(without(servers, [])).toEqual(['large', 'small']);
  });

  it('counts cores too', () => {
    expect(without([instance('a', 512, 4), instance('b', 512, 4)], [[8192, 6]])).toEqual(['b']);
  });
});

it('lost hosts are reported also when the room that is left cannot be told', () => {
  const script = `
import json, sys, tempfile
scope = {"__name__": "program"}
exec(sys.argv[1], scope)
state = tempfile.mkdtemp() + "/state.json"
class Placement:
    def get(self, path): raise OSError("no answer")
class Compute:
    def json(self): return {"services": [], "hypervisors": [{"id": "1", "state": "up", "status": "enabled", "service": {"host": "cmp1"}}]}
    def get(self, path): return self
scope.update(STATE=state, is_deciding=lambda host: True, fenced_remotes=set, connected_remotes=set, api=lambda version=None, service="compute": Placement() if service == "placement" else Compute())
scope["Keeper"]({"host": "ctl1", "atOnce": 5, "boards": {}}).look()
print(json.dumps(json.load(open(state))["room"]))`;
  const output = execFileSync('python3', ['-c', script, INSTANCE_HA_PROGRAM]).toString();
  expect(output).toMatch(/cannot be told: OSError no answer\n\{\}\n$/);
});

it('Nova is asked at every look only from the loss of a host until it is back', () => {
  const script = `
import json, sys, tempfile
scope = {"__name__": "program"}
exec(sys.argv[1], scope)
asked = []
def services_of(compute):
    asked[-1] = True
    return {"cmp1": {"disabled_reason": reason}}
scope.update(STATE=tempfile.mkdtemp() + "/state.json", is_deciding=lambda host: True, fenced_remotes=lambda: fenced, connected_remotes=set,
    api=lambda *_, **__: None, services_of=services_of, servers_of_lost=lambda *_: [], say=lambda *_: None)
keeper = scope["Keeper"]({"host": "ctl1", "boards": {}})
keeper.handle = lambda *_: []
calm, lost, returning = (set(), None), ({"cmp1"}, None), (set(), scope["MOVED"])
for fenced, reason in (calm, calm, lost, returning, returning, calm, calm):
    asked.append(False)
    keeper.look()
print(json.dumps(asked))`;
  const output = execFileSync('python3', ['-c', script, INSTANCE_HA_PROGRAM]);
  expect(JSON.parse(output.toString())).toEqual([true, false, true, true, true, true, false]);
});

it('instances of a host that was found off are started elsewhere at the same look, each once, however often it was lost before', () => {
  const script = `
import json, sys
scope = {"__name__": "program"}
exec(sys.argv[1], scope)
calls = []
class Answer:
    ok = True
    def __init__(self, body): self.body = body
    def json(self): return self.body
class Compute:
    def get(self, path):
        return Answer({"servers": json.loads(sys.argv[2]), "migrations": [
            {"instance_uuid": "a", "created_at": "1", "status": "completed"}, {"instance_uuid": "b", "created_at": "2", "status": "pre-migrating"}]})
    def put(self, path, json): calls.append(sorted(json))
    def post(self, path, json, raise_exc, connect_retries):
        assert connect_retries == 0
        calls.append(path)
        return Answer({})
scope.update(is_deciding=lambda host: True, fenced_remotes=lambda: {"cmp1"}, api=lambda *_, **__: Compute(), say=lambda *_: None)
keeper = scope["Keeper"]({"host": "ctl1", "atOnce": 5, "boards": {}, "sharedDisks": True})
service = {"id": "s", "status": "enabled", "disabled_reason": None, "forced_down": False, "state": "up"}
for _ in range(12):
    calls.clear()
    keeper.handle("cmp1", service, True, False, [])
print(json.dumps(calls))`;
  // It runs on its new host, and only its migration tells it from one that waits.
  const arrived = server('b');
  const output = execFileSync('python3', ['-c', script, INSTANCE_HA_PROGRAM, JSON.stringify([server('a'), arrived])]);
  expect(JSON.parse(output.toString())).toEqual([['forced_down'], ['disabled_reason', 'status'], '/servers/a/action']);
});

it('a board that does not answer keeps nothing waiting but its own host', () => {
  const script = `
import json, subprocess, sys, threading
scope = {"__name__": "program"}
exec(sys.argv[1], scope)
calls, given_up = [], threading.Event()
class Compute:
    def put(self, path, json): calls.append(json["disabled_reason"])
def command(*words, timeout):
    given_up.wait(2)
    calls.append(words[1])
    return subprocess.CompletedProcess(words, 1, "", "")
scope.update(command=command, api=lambda *_, **__: Compute(), say=lambda *_: None)
keeper = scope["Keeper"]({"atOnce": 5, "boards": {}})
look = lambda: keeper.handle("cmp1", {"id": "s", "disabled_reason": scope["MOVING"]}, True, False, [])
look(), look(), calls.append("other hosts"), given_up.set()
keeper.releasing["cmp1"].join()
look()
print(json.dumps(calls))`;
  const output = execFileSync('python3', ['-c', script, INSTANCE_HA_PROGRAM]);
  expect(JSON.parse(output.toString())).toEqual(['other hosts', '--unfence', MOVED]);
});
