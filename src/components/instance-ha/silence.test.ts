// Which silent hosts are switched off at once. Network, boards and the cluster are stood in for; the decisions are the program's.
import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { INSTANCE_HA_PROGRAM } from './program.ts';

/** Runs lines of Python in the program itself, and returns what they print as JSON. */
function python(lines: string): unknown {
  const start = 'import json, sys\nscope = {"__name__": "program"}\nexec(sys.argv[1], scope)\n';
  return JSON.parse(execFileSync('python3', ['-c', start + lines, INSTANCE_HA_PROGRAM]).toString()) as unknown;
}

describe('a host whose board is asked', () => {
  /** Names of the hosts that are asked about, look by look; `quiet`: the last digit of those that do not answer. */
  const asked = (quiet: readonly (readonly number[])[], connected = ['cmp1', 'cmp2', 'cmp3']): unknown =>
    python(`
looks, asked = json.loads('${JSON.stringify(quiet)}'), []
scope["silent"] = lambda addresses: {each for each in addresses if int(each[-1]) in looks[0]}
class Asks:
    def __init__(self, target, args, daemon): self.host = args[0]
    def start(self): asked[-1].append(self.host)
    def is_alive(self): return False
scope["threading"] = type("threading", (), {"Thread": Asks})
silence = scope["Silence"]({f"cmp{n}": {"address": f"10.0.0.{n}"} for n in (1, 2, 3)})
while looks:
    asked.append([])
    silence.look(json.loads('${JSON.stringify(connected)}'))
    looks.pop(0)
print(json.dumps(asked))`);

  it('was silent at two looks in a row', () => {
    expect(asked([[1], [], [1], [1], []])).toEqual([[], [], [], ['cmp1'], []]);
  });

  it('is not asked for ever about one that answers no ping', () => {
    const looks = asked(Array.from({ length: 40 }, () => [1])) as readonly (readonly string[])[];
    expect(looks.flat()).toHaveLength(20);
  });

  it('is none of many that are silent: that is the network, or the power of all', () => {
    const both = [1, 2];
    expect(asked([both, both, both])).toEqual([[], [], []]);
  });

  it('is none that left the cluster by itself, as before a planned shutdown', () => {
    expect(asked([[1], [1], [1]], ['cmp2', 'cmp3'])).toEqual([[], [], []]);
  });
});

describe('a silent host', () => {
  const fenced = (board: string, maintained = 'false', connected = 'cmp1'): unknown =>
    python(`
ran = []
def command(*words, timeout=20):
    ran.append(words[0])
    return type("done", (), {"returncode": 0, "stdout": "${maintained}\\n", "stderr": ""})
scope.update(command=command, say=lambda *words: None, WRITTEN_DOWN=0, connected_remotes=lambda: {"${connected}"})
scope["fence_if_off"]("cmp1", {"agent": sys.executable, "input": ${JSON.stringify(board)}})
print(json.dumps("stonith_admin" in ran))`);
  /** As a fence agent answers `action=status`. */
  const says = (code: number): string => `import sys; sys.exit(${code})\n`;

  it('is switched off for good when its board says that it is off', () => {
    expect(fenced(says(2))).toBe(true);
  });

  it.each([
    ['is on: a busy one is left to Pacemaker', says(0), 'false'],
    ['does not say', says(1), 'false'],
    ['says so while somebody works on it', says(2), 'true'],
    ['says so after it was shut down', says(2), 'false', 'cmp2'],
  ])('is left alone when its board %s', (_title, board, maintained, connected = 'cmp1') => {
    expect(fenced(board, maintained, connected)).toBe(false);
  });
});

it('knows the compute hosts that are off, and those that the cluster is connected to', () => {
  // As Pacemaker 3.0 answers. cmp3 was shut down and is being tried; the try of cmp4 has failed.
  const found = python(`
state = '<node_state remote_node="true" uname="cmp%d" in_ccm="0" node_fenced="%s"/>'
def connection(host, *operations):
    each = '<lrm_rsc_op operation="%s" call-id="%d" rc-code="%d" interval="%d"/>'
    return '<lrm_resource id="%s" type="remote">%s</lrm_resource>' % (host, "".join(each % one for one in operations))
states = state % (1, "1766570000") + state % (2, "0") + state % (3, "0")
connections = (connection("cmp2", ("monitor", 1, 7, 0)) + connection("cmp2", ("monitor", 10, 0, 5000), ("start", 9, 0, 0))
    + connection("cmp3", ("monitor", 4, 0, 5000), ("start", -1, 193, 0))
    + connection("cmp4", ("monitor", 4, 0, 5000), ("start", 6, 1, 0)))
def command(*words):
    said = "<xpath-query>%s</xpath-query>" % (connections if "lrm_resource" in words[-1] else states)
    return type("done", (), {"returncode": 0, "stdout": said, "check_returncode": lambda self: None})()
scope["command"] = command
print(json.dumps([sorted(scope["fenced_remotes"]()), sorted(scope["connected_remotes"]())]))`);
  expect(found).toEqual([['cmp1'], ['cmp2']]);
});

it('a host that was off by its watchdog only, and answers again, keeps its instances', () => {
  const fenced = python(`
scope.update(
    api=lambda *_, **__: None,
    fenced_remotes=lambda: {"cmp1", "cmp2", "cmp3"},
    silent=lambda addresses: {"10.0.0.3"} & set(addresses))
boards = {f"cmp{n}": {"address": f"10.0.0.{n}", "watchdog": n > 1} for n in (1, 2, 3)}
keeper = scope["Keeper"]({"boards": boards})
print(json.dumps(sorted(keeper.fenced())))`);
  // The board of cmp1 has said that it is off: that needs no second proof.
  expect(fenced).toEqual(['cmp1', 'cmp3']);
});

describe('a member of the cluster that is away', () => {
  const EVENTS = (...events: readonly string[]): string =>
    `<pacemaker-result><fence_history>${events.join('')}</fence_history></pacemaker-result>`;
  const event = (action: string, completed: string, status = 'success'): string =>
    `<fence_event action="${action}" target="ctl2" status="${status}" completed="${completed}"/>`;

  const off = (events: string, seen: string, board: number): unknown =>
    python(`
def command(*words, timeout=20):
    says = {
        "crm_node": '<nodes><node id="1" name="ctl1" state="member"/><node id="2" name="ctl2" state="lost"/></nodes>',
        "stonith_admin": ${JSON.stringify(events)},
        "crm_attribute": "${seen}\\n"}[words[0]]
    return type("done", (), {"returncode": 0, "stdout": says, "check_returncode": lambda self: None})()
scope.update(api=lambda *_, **__: None, fenced_remotes=set, command=command)
board = {"isMember": True, "agent": sys.executable, "input": "import sys; sys.exit(${board})"}
print(json.dumps(sorted(scope["Keeper"]({"boards": {"ctl1": board, "ctl2": board}}).fenced())))`);

  const NOW = event('off', '2026-01-02 10:00:00Z');

  it('is off when the cluster has fenced it, and its board says so', () => {
    expect(off(EVENTS(NOW, event('on', '2026-01-02 11:00:00Z')), '2026-01-01 10:00:00Z', 2)).toEqual(['ctl2']);
  });

  it.each([
    ['was shut down', EVENTS(), 'none', 2],
    ['was shut down, and fenced some time before', EVENTS(NOW), '2026-01-02 10:00:00Z', 2],
    ['could not be fenced', EVENTS(event('off', '2026-01-02 10:00:00Z', 'failed')), 'none', 2],
    ['is on again', EVENTS(NOW), 'none', 0],
  ])('is not when it %s', (_title, events, seen, board) => {
    expect(off(events, seen, board)).toEqual([]);
  });
});

it('tells hosts that answer a ping from silent ones', () => {
  const found = python(`
sent = []
class Pings:
    # An answer of one host, and the question of another one.
    inbox = [(b"\\x45" + bytes(19) + kind + bytes(7), (address, 0)) for kind, address in ((b"\\0", "10.0.0.1"), (b"\\x08", "10.0.0.2"))]
    def __enter__(self): return self
    def __exit__(self, *_): pass
    def settimeout(self, _): pass
    def sendto(self, packet, to): sent.append(packet.hex())
    def recvfrom(self, _):
        if not self.inbox: raise TimeoutError
        return self.inbox.pop(0)
scope["socket"] = type("socket", (), {"socket": lambda *_: Pings(), "AF_INET": 0, "SOCK_RAW": 0, "IPPROTO_ICMP": 0})
print(json.dumps([sorted(scope["silent"](["10.0.0.1", "10.0.0.2"])), sent]))`) as readonly [unknown, readonly string[]];
  expect(found[0]).toEqual(['10.0.0.2']);
  // The words of a valid packet add up to ffff (RFC 1071).
  const words = found[1].map((packet) => (packet.match(/..../g) ?? []).map((word) => Number.parseInt(word, 16)));
  const folded = words.map((each) => {
    const sum = each.reduce((total, word) => total + word, 0);
    return (sum & 0xffff) + (sum >> 16);
  });
  expect(folded).toEqual([0xffff, 0xffff]);
});
