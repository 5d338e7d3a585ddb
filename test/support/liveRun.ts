// A growing run, with the snapshots and the index that a live view would get.

import { TraceIndex } from '../../src/layout/traceIndex.ts';
import type { RunManifest } from '../../src/model/contract/launch.ts';
import type { Frame } from '../../src/model/stored/segment.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import type { RunState } from '../../src/replay/assemble/assembleMetadata.ts';
import { compactTrace } from '../../src/replay/rows/compactTrace.ts';
import { TraceBuilder } from '../../src/replay/traceBuilder.ts';
import { LiveSegments } from '../../src/viewmodel/live/liveSegments.ts';

export class LiveRun {
  readonly #builder: TraceBuilder;
  readonly #segments: LiveSegments;
  #index: TraceIndex | undefined;

  constructor(manifest: RunManifest) {
    this.#builder = new TraceBuilder(manifest);
    this.#segments = new LiveSegments(this.#builder);
  }

  push(thread: number, frames: Iterable<Pick<Frame, 'payload'>>): void {
    this.#segments.push(String(thread), [...frames]);
    this.#segments.replay();
  }

  /** Extends the last index. */
  grow(mayReuse = false): TraceIndex {
    this.#index = new TraceIndex(this.#builder.snapshot('growing', undefined, mayReuse), this.#index);
    return this.#index;
  }

  /** A snapshot that stays valid. */
  copy(state: RunState = 'growing'): Trace {
    return compactTrace(this.#builder.snapshot(state));
  }
}
