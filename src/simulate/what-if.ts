// What any set of failures costs, asked again and again of one model: by who watches a cluster in which something has
// failed already. Names are those of the model's elements; others mean nothing here and are passed over. Pure.
import type { CapabilityEffects } from '../model/simulation.ts';
import { assumptionsOf } from './assumptions.ts';
import { namesOf } from './elements.ts';
import { Evaluator } from './evaluator.ts';
import type { FailureModel } from './model.ts';
import { effectsInWords, repairOf } from './simulate.ts';

export type WhatIf = (failed: readonly string[]) => CapabilityEffects;

export function whatIf(model: FailureModel): WhatIf {
  const evaluator = new Evaluator(model);
  const assumptions = assumptionsOf(model.cluster);
  const byName = new Map(model.elements.flatMap((element) => namesOf(element).map((name) => [name, element] as const)));
  return (failed) => {
    const elements = failed.flatMap((name) => byName.get(name) ?? []);
    const effects = evaluator.effectsOf(elements);
    return effectsInWords(model, effects, { repair: repairOf(elements, assumptions), failed });
  };
}
