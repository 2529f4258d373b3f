// What this version of hastack knows but cannot deploy yet: said before anybody waits for it.
import { SERVICES, SERVICE_NAMES, isDeployable } from '../services.ts';
import type { ServiceName } from '../services.ts';
import { servicesOf } from '../presets/preset.ts';
import { waitsForCompute, waitsForStore } from '../resolve-services.ts';
import { own } from '../lookup.ts';
import type { Hit, RuleInput } from './rule.ts';
import { specRule } from './rule.ts';

export default specRule({
  id: 'spec.not-deployable',
  severity: 'warning',
  impact: 'It is left out: what needs it is not there for users.',
  source: 'the list of services of this version',
  reads: ['preset', 'services', 'hosts'],
  check: (input) => [...withoutCompute(input), ...withoutStore(input), ...serviceHits(input), ...optionHits(input)],
});

/** The cluster has no hosts for instances. */
function withoutCompute({ spec, cluster, preset }: RuleInput): readonly Hit[] {
  const left = servicesOf(preset).filter((name) => isDeployable(name) && waitsForCompute(spec, cluster.hosts, name));
  if (left.length === 0) return [];
  return [
    {
      path: ['preset'],
      severity: 'info',
      message: `No host has the role compute, so ${left.join(', ')} ${left.length === 1 ? 'is' : 'are'} left out.`,
      remediation: `Give hosts the role compute, or name them: services: { ${left[0] ?? ''}: true }.`,
    },
  ];
}

/** There are hosts for instances, but no place for volumes. */
function withoutStore({ spec, cluster, preset }: RuleInput): readonly Hit[] {
  const left = servicesOf(preset).filter(
    (name) => isDeployable(name) && waitsForStore(spec, preset, name) && !waitsForCompute(spec, cluster.hosts, name),
  );
  if (left.length === 0) return [];
  return [
    {
      path: ['preset'],
      severity: 'info',
      message: `Nothing says where volumes are kept, so ${left.join(', ')} is left out.`,
      remediation: `${
        'drbd' in cluster.services
          ? 'Put them on the mirror, with a free address: services: { drbd: { share: ... } }'
          : 'Name Ceph with the disks it may take, services: { ceph: { devices: [...] }, etcd: true }'
      }, or another store: services: { cinder: { store: nfs, server: ... } }.`,
    },
  ];
}

function serviceHits({ spec }: RuleInput): readonly Hit[] {
  return SERVICE_NAMES.filter(
    (name) => !isDeployable(name) && ![undefined, false].includes(asBoolean(own(spec.services, name))),
  ).map((name) => ({
    path: ['services', name],
    on: 'key',
    ...plannedWords(name),
  }));
}

function plannedWords(name: ServiceName): Pick<Hit, 'message' | 'remediation'> {
  const { title, replacedBy } = SERVICES[name];
  if (replacedBy !== undefined)
    return {
      message: `${name} deploys nothing: ${replacedBy} replaces it.`,
      remediation: `Rename it to ${replacedBy}.`,
    };
  return {
    message: `This version does not deploy ${title} yet.`,
    remediation: `Keep the lines for later, or write ${name}: false.`,
  };
}

function asBoolean(asked: unknown): boolean | undefined {
  return asked === undefined ? undefined : asked !== false;
}

/** Options of deployed services that no component follows yet. */
function optionHits({ spec, preset }: RuleInput): readonly Hit[] {
  return SERVICE_NAMES.filter(isDeployable).flatMap((name) => {
    const asked = own(spec.services, name);
    if (typeof asked !== 'object') return [];
    return Object.entries(asked).flatMap(([option, value]) => {
      // HAProxy makes a service behind a VIP active/standby; the others need the preset's DRBD pair.
      const hasStandby = SERVICES[name].atVip === true || value === own(preset.options, name)?.['mode'];
      if (option === 'mode' && value === 'active-standby' && !hasStandby) return [modeHit(name, value)];
      return option === 'vip' && SERVICES[name].atVip !== true ? [vipHit(name)] : [];
    });
  });
}

function modeHit(name: ServiceName, mode: string): Hit {
  return {
    path: ['services', name, 'mode'],
    impact: 'The option has no effect: the service runs active/active.',
    message: `This version does not follow mode: ${mode} of ${SERVICES[name].title} yet.`,
    remediation: 'Keep the line for later, or remove it.',
  };
}

function vipHit(name: ServiceName): Hit {
  return {
    path: ['services', name, 'vip'],
    impact: 'The option has no effect.',
    message: `${SERVICES[name].title} is not reached at a VIP: who needs it goes to its members.`,
    remediation: 'Remove the line.',
  };
}
