// The replicas and partition power that Swift's rings were built with, so that `check` can name a change without a host.
// `swift-rings.json` in the state. The rings on the hosts decide: `plan` and `apply` compare with those.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import type { RingShape } from '../model/swift.ts';
import { writePrivate } from './state-directory.ts';
import { readStateJson } from './state-json.ts';

const FILE = 'swift-rings.json';
const Shape = z.object({ replicas: z.int(), partitionPower: z.int() });

export function keptRingShape(stateRoot: string): RingShape | undefined {
  const file = join(stateRoot, FILE);
  return existsSync(file) ? readStateJson(file, Shape, 'the next apply writes it again') : undefined;
}

export function keepRingShape(stateRoot: string, shape: RingShape): void {
  writePrivate(join(stateRoot, FILE), `${JSON.stringify(shape)}\n`);
}
