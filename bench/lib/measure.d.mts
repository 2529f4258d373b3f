export function unifiedRoot(): string;
export function cpuSeconds(group: string): number;
export class Meter {
  constructor(name: string);
  run(
    argv: readonly string[],
    options?: {
      readonly memory?: boolean;
      readonly timeoutSeconds?: number;
      readonly onOutput?: (text: string) => void;
    },
  ): Promise<{ code: number; seconds: number; cpuSeconds: number; peakMiB?: number; stdout: string; stderr: string }>;
  close(): Promise<void>;
}
