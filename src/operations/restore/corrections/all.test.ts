// Which records change. That the services accept them is shown by test/real/restore-changed.test.ts.
import { expect, it } from 'vitest';
import { compared, guest, instance, volumeDisk } from '../testing/sample-cloud.ts';
import { correctionsOf } from './all.ts';
import { sql } from './sql.ts';

const ATTACHED = {
  mappings: [{ instance: 'i1', volume: 'v1', driver: 'nfs', file: 'volume-v1' }],
  attachments: [{ instance: 'i1', volume: 'v1' }],
};

it('changes nothing in a cloud that is as it was', () => {
  expect(correctionsOf(compared({}))).toEqual({ sql: 'START TRANSACTION;\nCOMMIT;', northbound: '' });
});

it('takes a volume from a deleted instance if a newer guest has it, and reserves the name of that domain', () => {
  const newer = guest({ id: 'i2', ports: [], disks: [volumeDisk('v1')] });
  const { sql: text } = correctionsOf(compared({ ...ATTACHED, guests: [newer] }));
  expect(text).toMatch(/block_device_mapping SET deleted = id.* instance_uuid = 'i1' AND volume_id = 'v1'/);
  expect(text).toMatch(/INSERT INTO cinder.volume_attachment .*'v1', 'i2'/);
  expect(text).not.toContain('INSERT INTO nova.block_device_mapping');
  expect(text).toMatch(/COMMIT;\nALTER TABLE nova.instances AUTO_INCREMENT = 32;$/);
});

it('leaves a missing instance its volumes, which outlive its record', () => {
  const { sql: text } = correctionsOf(compared({ ...ATTACHED, guests: [] }));
  expect(text).toContain("vm_state = 'error'");
  expect(text).toContain('delete_on_termination = 0');
  expect(text).not.toContain('deleted = ');
});

it("takes a port out of a missing instance's cache if another guest has it", () => {
  expect(correctionsOf(compared({ guests: [guest({ id: 'i2' })] })).sql).toContain(
    "SET network_info = '[]' WHERE instance_uuid = 'i1'",
  );
});

it('gives a transferred volume to the project of its instance', () => {
  const changes = { instances: [instance({ project: 'q' })], guests: [guest({ disks: [volumeDisk('v1')] })] };
  expect(correctionsOf(compared(changes)).sql).toContain("UPDATE cinder.volumes SET project_id = 'q'");
});

it('follows the file of an NFS volume with a new snapshot', () => {
  const disk = { ...volumeDisk('v1'), ceph: null, source: '/mnt/volume-v1.s1', format: 'qcow2' };
  expect(correctionsOf(compared({ ...ATTACHED, guests: [guest({ disks: [disk] })] })).sql).toContain(
    "'$.data.name', 'volume-v1.s1', '$.data.format', 'qcow2'",
  );
});

it('does not record an instance on a host that Nova lacks', () => {
  const { sql: text, northbound } = correctionsOf(
    compared({ guests: [guest({ host: 'c', running: false })], instances: [instance()] }),
  );
  expect([text.includes("'c'"), text.includes("vm_state = 'error'"), northbound]).toEqual([false, true, '']);
});

it("keeps an owner's text a value", () => {
  expect(sql`${"a\\'; DROP"} ${{ name: 'b"' }}`.text).toBe(String.raw`'a\\''; DROP' '{"name":"b\\""}'`);
});
