interface Samples {
  readonly id: string;
  readonly matches: readonly string[];
  readonly nearMisses: readonly string[];
}

/** By the path of the signature file. For tests only. */
export const SAMPLES: Readonly<Record<string, readonly Samples[]>>;
