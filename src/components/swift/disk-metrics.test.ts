// The script in a real shell, on directories. A named pipe stands in for a disk whose read hangs.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { diskMetricsScript } from './disk-metrics.ts';

it('reports a disk that is not mounted and one that hangs', () => {
  const node = mkdtempSync(join(tmpdir(), 'hastack-swift-'));
  onTestFinished(() => rmSync(node, { recursive: true }));
  const disks = ['hangs', 'mounted', 'unmounted'];
  for (const disk of disks) mkdirSync(join(node, disk));
  writeFileSync(join(node, 'mounted/.ismount'), 'uuid\n');
  execFileSync('mkfifo', [join(node, 'hangs/.ismount')]);
  execFileSync('sh', ['-c', diskMetricsScript(disks, node, join(node, 'out'))]);
  expect(readFileSync(join(node, 'out'), 'utf8').trim().split('\n')).toEqual([
    'hastack_swift_disk_readable{disk="hangs"} 0',
    'hastack_swift_disk_readable{disk="mounted"} 1',
    'hastack_swift_disk_readable{disk="unmounted"} 0',
  ]);
}, 60_000);
