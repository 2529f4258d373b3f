import type { Signature } from '../../src/doctor/signature.ts';

export const SIGNATURES: readonly Signature[];
