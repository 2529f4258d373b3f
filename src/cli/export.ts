// hastack export: what other tools need to know of the cluster, as files. Reads the spec and nothing else.
import { join } from 'node:path';
import { quote } from '../remote/shell.ts';
import { command } from './command.ts';
import type { Call } from './command.ts';
import { specArgument } from './spec-argument.ts';

interface ExportFlags {
  readonly to?: string;
}

export const exportCommand = command<ExportFlags, [string]>({
  brief: 'Write targets, alert rules and a dashboard for your own Prometheus',
  usage: '[--to DIR] [SPEC]',
  description: [
    'Writes hastack-jobs.yml and hastack-rules.yml, replacing existing files. In prometheus.yml name them under',
    'scrape_config_files and rule_files. The hosts need `services: { exporters: true }`, and your Prometheus must be listed',
    'under `operators`: the firewall lets nobody else in. Run it again after adding or removing hosts.',
    'hastack-grafana.json is a dashboard to import into Grafana.',
  ].join('\n'),
  examples: [
    { command: 'hastack export --to /etc/prometheus', does: 'of ./cluster.yaml, on the host of your Prometheus' },
    { command: 'hastack export --json', does: 'prints them instead' },
  ],
  flags: {
    to: {
      kind: 'parsed',
      parse: (text: string) => text,
      optional: true,
      placeholder: 'DIR',
      brief: 'Where to write them; here unless given',
    },
  },
  positional: { kind: 'tuple', parameters: [specArgument] },
  run: exportFiles,
});

async function exportFiles({ flags, world }: Call<ExportFlags>, spec: string): Promise<void> {
  const [{ loadSpec }, { requireCluster }, { monitoringFiles }] = await Promise.all([
    import('../spec/load.ts'),
    import('../spec/check.ts'),
    import('../operations/monitoring/monitoring-files.ts'),
  ]);
  const files = monitoringFiles(requireCluster(await loadSpec(spec)));
  if (flags.json) {
    world.stdout.write(`${JSON.stringify({ files })}\n`);
    return;
  }
  for (const { name, text } of files) {
    const path = join(flags.to ?? '.', name);
    // One after the other: the first that cannot be written is told.
    // oxlint-disable-next-line no-await-in-loop
    await world.files.write(path, text, { exclusive: false });
    world.stdout.write(`wrote ${quote(path)}\n`);
  }
}
