// The screen of hastack's small guest, which counts the keys that it gets (SCREEN_SCRIPT in lab/guest-files.ts).
import type { Picture, Screen } from './rfb.ts';

/** VGA text: characters are 9 pixels wide. */
const CELL = 9;
const BITS = 16;
/** Always the same key keeps the background, so that little of the picture changes. */
const KEY_A = 0x61;

/** Undefined: another guest, or one that still boots. */
export function keyCount(picture: Picture | undefined): number | undefined {
  if (picture === undefined || picture.width < CELL * BITS) return undefined;
  let count = 0;
  for (let bit = 0; bit < BITS; bit += 1) {
    const pixel = picture.pixels[4 * picture.width + CELL * bit + 4] ?? 0;
    const [red, green, blue] = [pixel >> 5, (pixel >> 2) & 7, pixel & 3];
    if (blue === 0 || red !== green) return undefined;
    if (red > 0) count += 2 ** bit;
  }
  return count;
}

/** Resolves with the count once it is at least `least`. Has no deadline: close the screen to end it. */
export async function awaitCount(screen: Screen, least = 0): Promise<number> {
  for (;;) {
    const count = keyCount(screen.picture());
    if (count !== undefined && count >= least) return count;
    // oxlint-disable-next-line no-await-in-loop
    await screen.changed();
  }
}

/** Presses a key, and resolves when the screen shows `count`. */
export async function echoKey(screen: Screen, count: number): Promise<number> {
  screen.press(KEY_A);
  return awaitCount(screen, count);
}
