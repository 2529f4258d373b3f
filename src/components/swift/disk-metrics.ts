// Tells Prometheus whether each Swift disk can be read. A failed XFS stays mounted, so the node exporter does not notice it.
// Manual: prometheus-node-exporter(1), textfile collector
import { managedHeader } from '../../formats/managed-header.ts';
import type { HostContext } from '../../model/component.ts';
import type { Resource } from '../../model/resource.ts';
import { sh } from '../../remote/shell.ts';
import { configFile } from '../../resources/config-file.ts';
import { file } from '../../resources/file.ts';
import { unit } from '../../resources/unit.ts';
import { TEXT_FILES } from '../exporters/collector.ts';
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
  const Unit = { Description: "Tells Prometheus whether Swift's disks can be read" };
  const Timer = { OnActiveSec: '1s', OnUnitInactiveSec: '30s', AccuracySec: '5s' };
  return [
    file({ path: PROGRAM, mode: '0755', content: `#!/bin/sh\n${managedHeader('#')}${script}` }),
    configFile(ctx, {
      path: `/etc/systemd/system/${UNIT}.service`,
      format: 'systemd',
      tree: { Unit, Service: { Type: 'oneshot', ExecStart: PROGRAM, TimeoutStopSec: '1s' } },
    }),
    configFile(ctx, {
      path: `/etc/systemd/system/${UNIT}.timer`,
      format: 'systemd',
      tree: { Unit, Timer, Install: { WantedBy: 'timers.target' } },
      notifies: [`unit:${UNIT}.timer`],
    }),
    unit(`${UNIT}.timer`),
  ];
}
