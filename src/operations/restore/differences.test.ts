import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { correctionsOf } from './corrections.ts';
import { anythingAtRisk, describeDifference, differencesOf } from './differences.ts';
import type { Guest, Inventory } from './inventory.ts';
import type { InstanceRecord } from './records.ts';

const SHAPE = {
  id: 'i1',
  name: 'web',
  host: 'a',
  vcpus: 1,
  memoryMiB: 512,
  diskGiB: 5,
  volumes: [],
  files: [],
  macs: ['m1'],
};
const VOLUME = { id: 'v1', storageId: 'v1', name: 'data', status: 'available', sizeGiB: 1 };

const ON_SNAPSHOT = { volumes: ['v1'], files: [{ volume: 'v1', name: 'volume-v1.s1', format: 'qcow2' }] };

function inventory(guests: readonly Partial<Guest>[], volumes = [{ id: 'v1', sizeGiB: 1 }]): Inventory {
  return {
    guests: { found: guests.map((guest) => ({ ...SHAPE, running: true, ...guest })), unread: [] },
    volumes: { found: volumes, unread: [] },
    storeShrinks: true,
  };
}

function changes(record: Partial<InstanceRecord>, now: Inventory, volumes = [VOLUME]): readonly string[] {
  return differencesOf({ instances: [{ ...SHAPE, state: 'active', ...record }], volumes }, now).map(
    ({ id, change, unsafe }) => `${id} ${change}${unsafe ? ' unsafe' : ''}`,
  );
}

it.each<[string, Partial<InstanceRecord>, Partial<Guest>[], string[]]>([
  ['nothing', {}, [{}], []],
  ['a live migration', {}, [{ host: 'b' }], ['i1 moved unsafe']],
  ['an evacuation, with the old definition left', {}, [{ running: false }, { host: 'b' }], ['i1 moved unsafe']],
  ['a second guest', {}, [{}, { host: 'b' }], ['i1 moved unsafe']],
  ['a stale definition elsewhere', {}, [{}, { host: 'b', running: false }], []],
  ['a moved guest that is shut down', {}, [{ host: 'b', running: false }], ['i1 moved', 'i1 stopped']],
  ['an unshelved instance', { host: null, state: 'shelved_offloaded' }, [{}], ['i1 moved unsafe']],
  ['a shelved instance', { host: null, state: 'shelved_offloaded' }, [], []],
  ['a resize', {}, [{ memoryMiB: 1024 }], ['i1 resized']],
  ['a start', { state: 'stopped' }, [{}], ['i1 started']],
  ['a deletion', {}, [], ['i1 deleted']],
  ['an old volume attached', {}, [{ volumes: ['v1'] }], ['i1 attachments unsafe']],
  ['a new volume attached', {}, [{ volumes: ['v2'] }], ['i1 attachments']],
  ['a volume detached', { volumes: ['v1'] }, [{}], ['i1 attachments']],
  ['a rescued instance', { volumes: ['v1'], state: 'rescued' }, [{}], []],
  ['an NFS volume', { volumes: ['v1'], files: ['volume-v1.s1'] }, [ON_SNAPSHOT], []],
  ['a snapshot of an NFS volume', { volumes: ['v1'], files: ['volume-v1'] }, [ON_SNAPSHOT], ['i1 snapshot']],
  ['another port', {}, [{ macs: ['m2'] }], ['i1 attachments', 'i1 attachments']],
  ['a new instance', {}, [{}, { id: 'i2' }], ['i2 created']],
  ['a new instance on an old volume', {}, [{}, { id: 'i2', volumes: ['v1'] }], ['i2 created unsafe']],
])('finds %s', (_, record, guests, expected) => {
  expect(changes(record, inventory(guests))).toEqual(expected);
});

it('finds grown, new and deleted volumes, by their names on the storage', () => {
  expect(changes({}, inventory([{}], [{ id: 'v1', sizeGiB: 3 }]))).toEqual(['v1 resized']);
  expect(changes({}, inventory([{}], [{ id: 'v2', sizeGiB: 1 }]))).toEqual(['v1 deleted', 'v2 created']);
  expect(changes({}, inventory([{}], [{ id: 'v2', sizeGiB: 1 }]), [{ ...VOLUME, storageId: 'v2' }])).toEqual([]);
  expect(changes({}, inventory([{}], []), [{ ...VOLUME, status: 'error' }])).toEqual([]);
});

it('does not take the guests of an unreachable host for deleted', () => {
  const now = { ...inventory([]), guests: { found: [], unread: [{ host: 'a', reason: 'unreachable' }] } };
  expect(changes({}, now)).toEqual(['a unknown']);
  expect(changes({ host: 'b' }, now)).toEqual(['a unknown', 'i1 unknown']);
  expect(anythingAtRisk({ ...now, volumes: { found: [], unread: [] } })).toBe(true);
});

it('cannot accept storage that is unreadable and would shrink a volume', () => {
  const now = { ...inventory([{}]), volumes: { found: [], unread: [{ host: 'a', reason: 'timed out' }] } };
  expect(changes({}, now)).toEqual(['a unknown unsafe']);
  expect(changes({}, { ...now, storeShrinks: false })).toEqual(['a unknown']);
});

it('corrects the size of a grown volume and the file of one with a new snapshot, and nothing else', () => {
  const instances = [{ ...SHAPE, state: 'active', volumes: ['v1'], files: ['volume-v1'] }];
  const script = correctionsOf({ instances, volumes: [VOLUME] }, inventory([ON_SNAPSHOT], [{ id: 'v1', sizeGiB: 3 }]));
  const { stdout } = spawnSync('sh', ['-c', `mariadb() { printf '%s\\n' "$2"; }\n${script}`], { encoding: 'utf8' });
  expect(stdout.trim().split('\n')).toEqual([
    "UPDATE cinder.volumes SET size = 3 WHERE id = 'v1'",
    "UPDATE nova.block_device_mapping SET connection_info = JSON_SET(connection_info, '$.data.name', 'volume-v1.s1', '$.data.format', 'qcow2') WHERE deleted = 0 AND instance_uuid = 'i1' AND volume_id = 'v1'",
  ]);
  expect(correctionsOf({ instances: [], volumes: [VOLUME] }, inventory([]))).toBe('');
});

it('sees no risk on a rebuilt cluster', () => {
  expect(anythingAtRisk(inventory([], []))).toBe(false);
  expect(anythingAtRisk(inventory([]))).toBe(true);
});

it("keeps an owner's control characters off the terminal", () => {
  const text = describeDifference({
    subject: 'volume',
    id: 'v',
    name: '\u001b[2J\u009b\n',
    change: 'created',
    detail: 'x',
  });
  expect(text).not.toMatch(/\p{C}/u);
});
