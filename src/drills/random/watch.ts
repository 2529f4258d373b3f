// Samples every twin's power state and QEMU processes for the whole drill.
//
// Hosts are not read at the same instant, so an instance counts as running twice only when the same two processes appear
// in two successive samples. The target of a live migration (-incoming) is not a second copy.
import { grouped } from '../../lib/grouped.ts';
import type { Stage } from './inject.ts';
import type { Layout } from './layout.ts';

export const SAMPLE_SECONDS = 2;
/** A twin with its own kernel has no console while it boots. A longer silence is a gap in the evidence. */
const BLIND_SECONDS = 180;

export interface Sightings {
  samples: number;
  /** UUIDs of all instances ever seen. */
  readonly instances: Set<string>;
  /** The first overlap of each instance. */
  readonly twice: Map<string, { readonly at: number; readonly hosts: readonly string[] }>;
  /** Hosts that could not be read. */
  readonly blind: Set<string>;
  /** Hosts that went off or rebooted, for any reason. */
  readonly downs: { readonly at: number; readonly host: string }[];
}

interface Guest {
  readonly uuid: string;
  readonly host: string;
  readonly process: string;
  readonly incoming: boolean;
  /** The number of the sample that first had it. */
  readonly since: number;
}

export class Watch {
  readonly seen: Sightings = { samples: 0, instances: new Set(), twice: new Map(), blind: new Set(), downs: [] };
  readonly #stage: Stage;
  readonly #layout: Layout;
  readonly #boots = new Map<string, number | undefined>();
  readonly #lastRead = new Map<string, number>();
  #guests: readonly Guest[] = [];
  #expected: readonly string[] = [];

  constructor(stage: Stage, layout: Layout) {
    this.#stage = stage;
    this.#layout = layout;
  }

  /** Takes the first sample, and returns a function that stops the sampling. */
  async start(): Promise<() => Promise<void>> {
    await this.#sample();
    this.#expected = [...this.seen.instances];
    const stop = new AbortController();
    const sampling = (async () => {
      while (!stop.signal.aborted) {
        await this.#stage.clock.sleep(SAMPLE_SECONDS * 1000, stop.signal).catch(() => undefined);
        await this.#sample();
      }
    })();
    return async () => {
      stop.abort();
      await sampling;
    };
  }

  /** Hosts that are off, and instances that ran at the start and do not now. */
  problems(): readonly string[] {
    const running = new Set(this.#guests.map(({ uuid }) => uuid));
    return [
      ...[...this.#boots].filter(([, boot]) => boot === undefined).map(([host]) => `${host} is off`),
      ...this.#expected.filter((uuid) => !running.has(uuid)).map((uuid) => `instance ${uuid} is not running`),
    ];
  }

  async #sample(): Promise<void> {
    const { seen } = this;
    seen.samples += 1;
    this.#guests = (await Promise.all(this.#layout.hosts.map(async ({ name }) => this.#read(name)))).flat();
    for (const [uuid, guests] of grouped(this.#guests, (guest) => guest.uuid)) {
      seen.instances.add(uuid);
      const [oldest, ...newer] = guests
        .filter(({ since }) => since < seen.samples)
        .toSorted((a, b) => a.since - b.since);
      const second = newer.find(({ host, incoming }) => host !== oldest?.host && !incoming);
      if (oldest === undefined || second === undefined || seen.twice.has(uuid)) continue;
      seen.twice.set(uuid, { at: this.#stage.now(), hosts: [oldest.host, second.host] });
    }
  }

  async #read(host: string): Promise<readonly Guest[]> {
    const { twins, now } = this.#stage;
    const before = this.#boots.get(host);
    const boot = await twins.bootOf(host);
    this.#boots.set(host, boot);
    if (before !== undefined && boot !== before) this.seen.downs.push({ at: now(), host });
    const mayHaveGuests = boot !== undefined && this.#layout.compute.includes(host);
    const lines = mayHaveGuests ? await twins.qemuProcesses(host).catch(() => undefined) : [];
    if (lines !== undefined) this.#lastRead.set(host, now());
    else if (now() - (this.#lastRead.get(host) ?? -Infinity) > BLIND_SECONDS) this.seen.blind.add(host);
    return (lines ?? []).flatMap((line) => {
      const [, id, uuid] = /^(\d+) .* -uuid ([\da-f-]{36})/.exec(line) ?? [];
      if (uuid === undefined) return [];
      const process = `${host}/${boot}/${id}`;
      const since = this.#guests.find((guest) => guest.process === process)?.since ?? this.seen.samples;
      return [{ uuid, host, process, since, incoming: line.includes(' -incoming ') }];
    });
  }
}
