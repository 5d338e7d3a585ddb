// A growing run that is indexed in two ways: incrementally, as for live views, and from a complete trace.

import type { RunManifest } from '../../src/model/launch.ts';
import type { Frame } from '../../src/model/segment.ts';
import type { Selection } from '../../src/protocol/timelineSource.ts';
import { assembleMetadata } from '../../src/replay/assembleMetadata.ts';
import { assembleWithRowMapping } from '../../src/replay/assembleTrace.ts';
import { FullTrace } from '../../src/viewmodel/live/fullTrace.ts';
import { type IndexUpdate, LiveIndex } from '../../src/viewmodel/live/liveIndex/liveIndex.ts';
import { SegmentReplay } from '../../src/viewmodel/live/segmentReplay.ts';

export class LiveRun {
  readonly #manifest: RunManifest;
  readonly #segments: readonly SegmentReplay[];
  /** A second replay for the complete trace, because assembling it must not affect the incremental index. */
  readonly #fullReplays: readonly SegmentReplay[];
  readonly #liveIndex: LiveIndex;

  constructor(manifest: RunManifest, threads: number) {
    this.#manifest = manifest;
    this.#segments = Array.from({ length: threads }, () => new SegmentReplay());
    this.#fullReplays = this.#segments.map(() => new SegmentReplay());
    // The clock stands still, so that updates with a time budget are never skipped.
    this.#liveIndex = new LiveIndex(manifest.level === 'full', () => 0);
  }

  push(thread: number, frames: readonly Pick<Frame, 'payload'>[]): void {
    this.#segments[thread].push(frames);
    this.#fullReplays[thread].push(frames);
  }

  grow(): IndexUpdate {
    return this.#liveIndex.update(assembleMetadata(this.#manifest, this.#segments, true));
  }

  assemble(live: boolean): FullTrace {
    return new FullTrace(assembleWithRowMapping(this.#manifest, this.#fullReplays, { live }), this.#liveIndex, null);
  }
}

/** Maps selections in `before` to the same items in `after`. */
export function remapBetween(before: FullTrace, after: FullTrace): (selection: Selection) => Selection | null {
  const { lanes } = before.trace;
  return (selection) => after.find(before.toIds(selection, lanes), lanes);
}
