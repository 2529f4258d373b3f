// Works around a defect of spice-gtk 0.42 behind an HTTPS proxy. It reads one message each time its socket is readable, so further
// messages in the same TLS record stay unread: the picture lags, a ping gets no answer, and QEMU disconnects it after a minute.
// The last byte of each burst is therefore sent later, as a record of its own. That keeps the socket readable until all is read.
import { Transform } from 'node:stream';
import type { Clock } from '../model/clock.ts';

/** Long enough for HAProxy to have sent what came before. It adds to the time from key to pixel. */
const DELAY_MS = 10;
/** A missed ping ends the session and nobody waits for one, so this also allows for a busy HAProxy. */
const PING_DELAY_MS = 300;
/** A ping is this header (type 4, size 12) and 12 bytes. */
const PING_HEADER = Buffer.from([4, 0, 12, 0, 0, 0]);

export function delayLastByte(clock: Clock): Transform {
  let held: Buffer = Buffer.alloc(0);
  let bursts = 0;
  const release = (): void => {
    if (held.length > 0 && !stream.destroyed) stream.push(held);
    held = Buffer.alloc(0);
  };
  const stream: Transform = new Transform({
    transform(chunk: Buffer, _encoding, done) {
      release();
      held = chunk.subarray(-1);
      const burst = ++bursts;
      const endsWithPing = chunk.subarray(-18, -12).equals(PING_HEADER);
      void clock.sleep(endsWithPing ? PING_DELAY_MS : DELAY_MS).then(() => burst === bursts && release());
      done(null, chunk.subarray(0, -1));
    },
    flush(done) {
      release();
      done();
    },
  });
  return stream;
}
