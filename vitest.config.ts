// Two projects: `unit` (pure, property and in-process tests; seconds) and `real` (needs root and the lab's packages;
// minutes; one file at a time, see `npm run real`).
import { defineConfig } from 'vitest/config';

// Node loads the compiled knowledge itself: transforming megabytes of data would slow every test start.
const server = { deps: { external: [/\/build\/(?:knowledge|bundles)\//] } };

export default defineConfig({
  test: {
    globalSetup: ['test/support/compile.mjs'],
    projects: [
      {
        test: {
          name: 'unit',
          server,
          include: ['src/**/*.test.ts', 'test/unit/**/*.test.ts'],
          // One module registry per worker: half the time. No test may lean on what another left in a module.
          isolate: false,
          setupFiles: ['test/support/seed.ts'],
          // Some tests wait for clocks and processes: on two cores a third worker works meanwhile.
          maxWorkers: 3,
          // Only ends tests that hang: property tests take 45 s on two slow, busy cores.
          testTimeout: 90_000,
          hookTimeout: 60_000,
        },
      },
      {
        test: {
          name: 'real',
          server,
          include: ['test/real/**/*.test.ts'],
          globalSetup: ['test/real/support/twins-setup.ts'],
          testTimeout: 900_000,
          hookTimeout: 900_000,
          teardownTimeout: 300_000,
        },
      },
    ],
  },
});
