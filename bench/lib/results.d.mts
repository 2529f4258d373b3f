export function series(bench: string): (line: object) => void;
export function median(values: readonly number[]): number;
