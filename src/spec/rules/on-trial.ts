// Ways to run services that this version writes and starts, and that nobody has yet seen serve an instance from end to end.
import { own } from '../lookup.ts';
import { SERVICES, SERVICE_NAMES } from '../services.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.on-trial',
  severity: 'warning',
  impact: 'It may not start, or not serve; how it fails was reckoned, not measured.',
  source: 'what the rehearsals of this version have shown',
  reads: ['services'],
  check: ({ spec, cluster }) => {
    const tried = ON_TRIAL.filter(({ service, option, value }) => cluster.services[service]?.[option] === value);
    const ways = tried.map(({ service, option, value }) => ({
      path: ['services', service],
      message: `This version has not yet rehearsed ${SERVICES[service].title} with ${option}: ${value} to an instance that answers.`,
      remediation: `Try it on twins before you rely on it (hastack rehearse), or leave ${option}: ${value} out.`,
    }));
    const named = SERVICE_NAMES.filter(
      (service) => SERVICES[service].notRehearsed === true && (own(spec.services, service) ?? false) !== false,
    );
    const services = named.map((service) => ({
      path: ['services', service],
      on: 'key' as const,
      severity: 'info' as const,
      message: `This version has not yet rehearsed ${SERVICES[service].title}.`,
      remediation: 'Try it on twins before you rely on it: hastack rehearse.',
    }));
    return [...ways, ...services];
  },
});

const ON_TRIAL = SERVICE_NAMES.flatMap((service) =>
  Object.entries(SERVICES[service].onTrial ?? {}).flatMap(([option, values]) =>
    values.map((value) => ({ service, option, value })),
  ),
);
