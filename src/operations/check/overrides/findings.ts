// What `check` says about `config` and `lab.config`: each override reaches its file under a known name, or gets a finding.
// Pure. At most one finding per key of the spec, however many hosts it applies to.
import type { Cluster } from '../../../model/cluster.ts';
import { formatPosition } from '../../../model/error.ts';
import type { Finding } from '../../../model/finding.ts';
import type { SpecCheck } from '../../../spec/check.ts';
import { layTwinProfile } from '../../../spec/twin-profile.ts';
import { lostOverride } from './lost.ts';
import type { OverrideProblem } from './lost.ts';
import { unknownNames } from './names.ts';
import { traceOverrides } from './trace.ts';
import type { Trace } from './trace.ts';

export function overrideFindings(cluster: Cluster, { config, findings, keyPositionOf }: SpecCheck): readonly Finding[] {
  const forServers = config.filter(({ twinsOnly }) => !twinsOnly);
  const onTwins =
    forServers.length === config.length ? [] : traceOverrides(layTwinProfile(cluster, {}).cluster, config);
  const reported = new Set(findings.map(({ at }) => formatPosition(at)));
  return [traceOverrides(cluster, forServers), onTwins.filter(({ entry }) => entry.twinsOnly)]
    .flatMap((traces) => problemsOf(traces, cluster.release))
    .flatMap(({ path, ...problem }) => {
      const at = keyPositionOf(path);
      if (reported.has(formatPosition(at))) return [];
      reported.add(formatPosition(at));
      return [{ ...problem, at }];
    });
}

function problemsOf(traces: readonly Trace[], release: string): readonly OverrideProblem[] {
  if (traces.length === 0) return [];
  return [...traces.flatMap((trace) => lostOverride(trace) ?? []), ...unknownNames(traces, release)];
}
