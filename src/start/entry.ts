#!/usr/bin/env node
// What Node is given to run. scripts/bundle.mjs fills in the name of the part that main.ts became.
import { load } from './parts.ts';

declare const FIRST_PART: string;

await (load(FIRST_PART) as { readonly main: () => Promise<void> }).main();
