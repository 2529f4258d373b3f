// Property tests try the same cases in every run, so that a commit that passed passes again. HASTACK_SEED tries others.
import * as fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env['HASTACK_SEED'] ?? 1) });
