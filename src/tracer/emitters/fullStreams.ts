// Looks for full buffers while the methods of streams have no wrappers. Those come back when one is found, and record the line that fills it.

import type { Recorder } from '../recorder.ts';
import type { Family } from './streamStates.ts';
import { createBudget } from './tools.ts';

/** Bounds the memory. Further streams are ignored until others have ended. */
const maxStreams = 20_000;
/** A look takes about 20 µs. With more streams, the next look continues. */
const streamsPerLook = 200;
/** For each class. A weak reference makes its stream survive minor garbage collections, and a server creates one for each request. */
const burst = 2000;
const intervalNs = 10e6;
// Captured at startup, because the program may replace it.
const Weak = WeakRef;

export class FullStreams {
  readonly #recorder: Recorder;
  readonly #streams: { readonly stream: WeakRef<object>; readonly family: Family }[] = [];
  #next = 0;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  /** @returns what to call with each new instance */
  addClass(family: Family): (stream: object) => void {
    const mayAdd = createBudget(this.#recorder, burst, intervalNs);
    const streams = this.#streams;
    return (stream) => {
      if (mayAdd() && streams.length < maxStreams) streams[streams.length] = { stream: new Weak(stream), family };
    };
  }

  /** Whether one of the next streams is far above its mark. The next look then starts with it. */
  look(): boolean {
    const streams = this.#streams;
    if (this.#next >= streams.length) this.#next = 0;
    for (let rest = streamsPerLook; rest > 0 && this.#next < streams.length; rest--) {
      const { stream, family } = streams[this.#next]!;
      const state = stateOf(stream.deref(), family);
      if (state === 'full') return true;
      if (state === 'open') this.#next++;
      else streams[this.#next] = streams[streams.length - 1]!;
      if (state === 'ended') streams.length--;
    }
    return false;
  }
}

function stateOf(stream: object | undefined, family: Family): 'open' | 'full' | 'ended' {
  try {
    if (stream === undefined || family.isDestroyed(stream)) return 'ended';
    const isFull = (side: '_readableState' | '_writableState'): boolean => family.excessOf(stream, side) !== undefined;
    return isFull('_readableState') || isFull('_writableState') ? 'full' : 'open';
  } catch {
    // It only resembles a stream.
    return 'ended';
  }
}
