// Keys that the page presses for the user. QEMU's VNC server has no clipboard, so text is typed, as on a US keyboard.
import { pause } from './browser.ts';
import type { Rfb } from './novnc.ts';

const SHIFT = { left: 0xffe1, right: 0xffe2 };
const NEEDS_SHIFT = /[A-Z~!@#$%^&*()_+{}|:"<>?]/;
/** QEMU takes a key event every 10 ms, and a character has up to four. */
const CHARACTER_MS = 40;

export async function typeText(rfb: Rfb, text: string, isWanted: () => boolean): Promise<void> {
  for (const character of text) {
    if (!isWanted()) return;
    const isShifted = NEEDS_SHIFT.test(character);
    if (isShifted) rfb.sendKey(SHIFT.left, 'ShiftLeft', true);
    // The keysym of an ASCII character is its code.
    rfb.sendKey(character.charCodeAt(0), null);
    if (isShifted) rfb.sendKey(SHIFT.left, 'ShiftLeft', false);
    await pause(CHARACTER_MS);
  }
}

/** The screen takes every key, including Tab. This one gives the keyboard back to the page. */
export function leavesScreen({ key, shiftKey }: KeyboardEvent): boolean {
  return shiftKey && key === 'F12';
}

/** The guest would never see Shift come up. */
export function releaseShift(rfb: Rfb): void {
  rfb.sendKey(SHIFT.left, 'ShiftLeft', false);
  rfb.sendKey(SHIFT.right, 'ShiftRight', false);
}
