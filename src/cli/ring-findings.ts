// For `check`: parameters of Swift's rings that differ from those of the last apply.
import type { Finding } from '../model/finding.ts';
import { hasSwift, ringShape, swiftOptions } from '../model/swift.ts';
import type { SpecCheck } from '../spec/check.ts';
import { keptRingShape } from '../store/ring-shape.ts';

export function ringFindings({ cluster, positionOf }: SpecCheck, stateRoot: string): readonly Finding[] {
  const kept = cluster !== undefined && hasSwift(cluster) ? keptRingShape(stateRoot) : undefined;
  if (cluster === undefined || kept === undefined) return [];
  const wanted = ringShape(cluster);
  return (['partitionPower', 'replicas'] as const)
    .filter((key) => kept[key] !== wanted[key])
    .map((key) => ({
      rule: 'spec.swift-rings-fixed',
      severity: 'critical',
      impact: 'plan and apply refuse it: other rings would not find the stored objects.',
      message: `${key} is ${wanted[key]}, but Swift's rings were built with ${kept[key]}.`,
      at: positionOf(['services', 'swift', ...(key in swiftOptions(cluster) ? [key] : [])]),
      remediation: `It cannot be changed: write ${key}: ${kept[key]}. If the cluster was reinstalled with empty disks, delete swift-rings.json in the state directory.`,
      source: 'the rings of the last apply',
    }));
}
