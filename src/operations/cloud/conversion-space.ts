// Glance converts images on the system disk of whichever host gets the upload. It fails an import that would use the
// reserve there, but only after the upload. So images are converted one at a time, each after a check of every Glance
// host. A host that cannot be read is reported and does not block: `apply --cloud` needs only the APIs.
import { DATA } from '../../components/glance/config.ts';
import { limiter } from '../../lib/limit.ts';
import { HastackError } from '../../model/error.ts';
import type { ConversionGuard } from './maker.ts';
import { sh } from '../../remote/shell.ts';
import { conversionBytes } from '../../sources/image-size.ts';
import type { RunInput } from '../../run/run.ts';
import { transportTo } from '../../run/transport.ts';

type Input = Parameters<typeof transportTo>[0] & Pick<RunInput, 'emit' | 'signal'>;

/** As RESERVE in components/oslo/tenant_limits/space.py. */
const RESERVE = 0.1;
const QUERY_SECONDS = 60;
const HINT = 'free space there, or convert the file yourself (qemu-img convert -O raw) and set format: raw';

export function conversionGuard(input: Input, glanceHosts: readonly string[], hint = HINT): ConversionGuard {
  const limit = limiter(1);
  return async ({ name, file, at }, convert) =>
    limit(async () => {
      const needed = await conversionBytes(file);
      const hosts = await Promise.all(
        glanceHosts.map(async (host) => ({ host, usable: await usableBytes(input, host) })),
      );
      const short: string[] = [];
      for (const { host, usable } of hosts) {
        if (usable === undefined)
          input.emit({ event: 'note', message: `image ${name}: could not check the free space in ${DATA} on ${host}` });
        else if (usable < needed) short.push(`${host} has ${gibibytes(usable)}`);
      }
      if (short.length === 0) return convert();
      throw new HastackError({
        code: 'refused',
        message: `converting image ${name} needs ${gibibytes(needed)} in ${DATA}, but ${short.join(' and ')} beyond a ${RESERVE * 100}% reserve`,
        hint,
        at,
      });
    });
}

async function usableBytes(input: Input, host: string): Promise<number | undefined> {
  try {
    const session = await transportTo(input).connect(host, input.signal);
    try {
      const { stdout } = await session.run(
        { text: sh`df -B1 --output=size,avail ${DATA}`, timeout: QUERY_SECONDS },
        input.signal,
      );
      const [, size, available] = /(\d+) +(\d+)\s*$/.exec(stdout) ?? [];
      return size === undefined ? undefined : Math.max(0, Number(available) - Number(size) * RESERVE);
    } finally {
      await session.close();
    }
  } catch (error) {
    input.signal?.throwIfAborted();
    if (error instanceof HastackError) return undefined;
    throw error;
  }
}

function gibibytes(bytes: number): string {
  return `${(bytes / 2 ** 30).toFixed(2)} GiB`;
}
