// The end of a run: the frames from which a live trace can start without the earlier ones.

import type { Frame } from '../../model/stored/segment.ts';
import { absoluteTimeOf } from '../../model/wire/absoluteTime.ts';
import { op } from '../../model/wire/opcodes.ts';

/** Keeps the frames of each thread since it last started a file, which are at most a few megabytes. */
export class LastSections {
  /** By segment, as in {@link LiveTrace.push}. */
  readonly frames: Map<string, Pick<Frame, 'payload'>[]> = new Map();
  /** Time since which no records are missing. */
  fromNs = 0;

  push(segment: string, frames: readonly Pick<Frame, 'payload'>[]): void {
    for (const frame of frames) {
      const known = this.frames.get(segment);
      const isStart = frame.payload[0] === op.thread;
      if (isStart && known !== undefined) this.fromNs = Math.max(this.fromNs, absoluteTimeOf(frame.payload) ?? 0);
      if (isStart || known === undefined) this.frames.set(segment, [frame]);
      else known.push(frame);
    }
  }
}
