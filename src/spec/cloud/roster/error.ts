// Why a roster is refused. The loader turns it into a critical finding, so `message` and `hint` are whole sentences.
import { HastackError } from '../../../model/error.ts';
import type { Position } from '../../../model/error.ts';

export function rosterError(at: Position, message: string, hint: string): HastackError {
  return new HastackError({ code: 'spec-invalid', at, message, hint });
}
