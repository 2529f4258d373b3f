// `hastack doctor` from the console: reads the logs of all hosts when it is asked to, and keeps what it found for the timeline.
import type { DoctorSaid, Happening } from '../console/contract/happened.ts';
import type { DoctorFinding, DoctorReport } from '../doctor/diagnose.ts';
import { doctorHostsFlow } from '../operations/diagnose/doctor-hosts.ts';
import type { LogsOfHosts } from '../operations/diagnose/doctor-hosts.ts';
import type { RunInput } from '../run/run.ts';
import type { LogFile } from '../sources/log-files.ts';

const HOURS = 24;
/** Characters that are read at a time: others who ask the console something get their answer in between. */
const AT_ONCE = 256 * 1024;

type FoundHappening = Extract<Happening, { readonly kind: 'found' }>;

export class Doctor {
  readonly #input: RunInput;
  #said: DoctorSaid | null = null;
  #found: readonly FoundHappening[] = [];
  #asking: Promise<void> | undefined;

  constructor(input: RunInput) {
    this.#input = input;
  }

  get said(): DoctorSaid | null {
    return this.#said;
  }

  get found(): readonly FoundHappening[] {
    return this.#found;
  }

  /** Resolves when all logs were read. Several who ask share the answer. */
  async ask(): Promise<void> {
    this.#asking ??= this.#read().finally(() => (this.#asking = undefined));
    return this.#asking;
  }

  async #read(): Promise<void> {
    const at = new Date(this.#input.clock.now()).toISOString();
    const unread: string[] = [];
    const report = await this.#diagnosed(unread);
    const findings = report.findings.filter(({ severity }) => severity !== 'info');
    this.#found = findings.map((finding) => happeningOf(finding, at));
    this.#said = { at, hours: HOURS, findings: findings.length, unread };
  }

  async #diagnosed(unread: string[]): Promise<DoctorReport> {
    // Hundreds of signatures, which nobody needs before.
    const [{ SIGNATURES }, { LogIntake }, { Matcher }, { diagnose }, { hostsOf }] = await Promise.all([
      import('#knowledge/signatures'),
      import('../doctor/intake.ts'),
      import('../doctor/matcher.ts'),
      import('../doctor/diagnose.ts'),
      import('../sources/hosts-of.ts'),
    ]);
    const intake = new LogIntake({ matcher: new Matcher(SIGNATURES), zoneMinutes: 0 });
    const request: LogsOfHosts = {
      hours: HOURS,
      skip: () => undefined,
      unreachable: (host, _error, copy) => void (copy === undefined && unread.push(host)),
    };
    for await (const file of doctorHostsFlow(this.#input, request)) await this.#take(intake.begin(file), file);
    const { stories, locations } = intake.end();
    const names = hostsOf([...locations.values()]);
    const byPath = new Map([...locations.keys()].map((path, index) => [path, names[index]]));
    return diagnose({ stories, hostOf: (path) => byPath.get(path) });
  }

  async #take(reading: { feed(block: string): void; end(): void }, { blocks }: LogFile): Promise<void> {
    const { clock, signal } = this.#input;
    for await (const block of blocks) {
      for (let start = 0; start < block.length;) {
        // Only whole lines.
        const cut = block.indexOf('\n', start + AT_ONCE);
        const end = cut < 0 ? block.length : cut + 1;
        reading.feed(block.slice(start, end));
        start = end;
        // oxlint-disable-next-line no-await-in-loop
        await clock.sleep(1, signal);
      }
    }
    reading.end();
  }
}

function happeningOf({ title, message, remediation, severity, hosts, count, evidence }: DoctorFinding, asked: string) {
  const times = evidence.flatMap(({ time }) => time ?? []).toSorted();
  return {
    kind: 'found' as const,
    title,
    message,
    remedy: remediation,
    severe: severity === 'critical',
    hosts: [...hosts],
    count,
    line: evidence[0]?.text ?? null,
    at: times[0] ?? asked,
    until: times.at(-1) ?? asked,
    unseen: false,
  };
}
