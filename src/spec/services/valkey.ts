// Gnocchi's store: one primary and its replicas, with a Sentinel beside each.
import { z } from 'zod';
import { VALKEY_MEMORY } from '../../model/telemetry.ts';
import { service } from './service.ts';
import { LITTLE_MEMORY } from './shared.ts';

export default service({
  title: 'Valkey',
  files: ['valkey.conf', 'sentinel.conf', 'valkey-server.service', 'valkey-sentinel.service'],
  options: {
    memory: z
      .int()
      .min(64)
      .max(1_048_576)
      .optional()
      .describe(
        `MiB of data that each member may hold; ${VALKEY_MEMORY} unless given. When full, it refuses new measures.`,
      )
      .meta({ title: 'a number of MiB from 64', examples: ['4096'] }),
  },
  profiles: [{ for: 'twin', set: { memory: 128 }, why: LITTLE_MEMORY }],
});
