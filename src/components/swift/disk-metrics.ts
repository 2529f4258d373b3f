// Tells Prometheus whether each Swift disk can be read. A failed XFS stays mounted, so the node exporter does not notice it.
// Manual: prometheus-node-exporter(1), textfile collector
import { managedHeader } from '../../formats/managed-header.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { file } from '../../resources/file.ts';
import { TEXT_FILES } from '../exporters/collector.ts';
import { timerUnits } from '../shared/timer-units.ts';
import { NODE } from './layout.ts';

const UNIT = 'hastack-swift-disk-metrics';
const PROGRAM = '/usr/local/lib/hastack/swift-disk-metrics';

/** A read that hangs counts as failed, and is not waited for. */
export function diskMetricsScript(disks: readonly string[], node: string, target: string): string {
  return `${sh`node=${node} target=${target}; set -- ${disks}`}
for disk; do
  readable=$(timeout 5 sh -c '(grep -qs . "$0" && echo 1) & wait' "$node/$disk/.ismount" | timeout 5 cat)
  echo "hastack_swift_disk_readable{disk=\\"$disk\\"} \${readable:-0}"
done >"$target.new"
mv "$target.new" "$target"
`;
}

export function diskMetrics(ctx: HostContext, disks: readonly string[]): readonly Resource[] {
  const script = diskMetricsScript(disks, NODE, `${TEXT_FILES}/hastack-swift.prom`);
  return [
    file({ path: PROGRAM, mode: '0755', content: `#!/bin/sh\n${managedHeader('#')}${script}` }),
    ...timerUnits(ctx, UNIT, {
      description: "Tells Prometheus whether Swift's disks can be read",
      service: { ExecStart: PROGRAM, TimeoutStopSec: '1s' },
    }),
  ];
}
