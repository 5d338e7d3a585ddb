// Replays records up to the first damage.

import { TraceFormatError } from '../../model/errors.ts';
import type { Frame } from '../../model/stored/segment.ts';
import type { ThreadReplay } from './threadReplay.ts';

/** Replays frames until the first unreadable record. @returns a description of the damage; null if all records were read */
export function replayFrames(thread: ThreadReplay, frames: Iterable<Pick<Frame, 'payload'>>): string | null {
  return replayUntilDamage(() => {
    for (const { payload } of frames) thread.push(payload);
  });
}

/** Calls `push`, and converts a TraceFormatError to its message. @returns null if there was no error */
export function replayUntilDamage(push: () => void): string | null {
  try {
    push();
    return null;
  } catch (error) {
    if (!(error instanceof TraceFormatError)) throw error;
    return error.message;
  }
}
