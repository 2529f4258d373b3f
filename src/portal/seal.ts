// Cookies, tickets and messages between portals are sealed: JSON under AES-256-GCM, with an expiry.
// Each seal has a key of its own, derived from the shared secret, its purpose and a random salt. So a ticket is never a cookie,
// and the number of seals is not limited by GCM's short nonce.
import { createCipheriv, createDecipheriv, hkdfSync } from 'node:crypto';
import type { Clock, RandomBytes } from '../model/clock.ts';

type Purpose = 'session' | 'device' | 'ticket' | 'question' | 'answer';

export interface Sealer {
  /** `expires` is in milliseconds since the epoch. */
  seal(purpose: Purpose, content: unknown, expires: number): string;
  /** Undefined if the text was changed, has expired or has another purpose. */
  open(purpose: Purpose, text: string | undefined): unknown;
}

const SALT = 16;
const TAG = 16;
const NONCE = Buffer.alloc(12);
const SHORTEST_SECRET = 32;

export function sealer(
  secret: string,
  { clock, random }: { readonly clock: Clock; readonly random: RandomBytes },
): Sealer {
  if (secret.length < SHORTEST_SECRET) throw new Error(`the secret has fewer than ${SHORTEST_SECRET} characters`);
  const keyOf = (purpose: Purpose, salt: Uint8Array): Buffer =>
    Buffer.from(hkdfSync('sha256', secret, salt, purpose, 32));
  return {
    seal(purpose, content, expires) {
      const salt = random(SALT);
      const cipher = createCipheriv('aes-256-gcm', keyOf(purpose, salt), NONCE);
      const body = [cipher.update(JSON.stringify({ content, expires })), cipher.final()];
      return Buffer.concat([salt, cipher.getAuthTag(), ...body]).toString('base64url');
    },
    open(purpose, text = '') {
      const bytes = Buffer.from(text, 'base64url');
      // Node's decoder skips characters that do not belong.
      if (bytes.length <= SALT + TAG || bytes.toString('base64url') !== text) return undefined;
      const decipher = createDecipheriv('aes-256-gcm', keyOf(purpose, bytes.subarray(0, SALT)), NONCE);
      decipher.setAuthTag(bytes.subarray(SALT, SALT + TAG));
      try {
        const plain = Buffer.concat([decipher.update(bytes.subarray(SALT + TAG)), decipher.final()]);
        const { content, expires } = JSON.parse(plain.toString()) as { content: unknown; expires: number };
        return clock.now() < expires ? content : undefined;
      } catch {
        return undefined;
      }
    },
  };
}
