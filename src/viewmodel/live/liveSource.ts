// The timeline source of one view of a live trace. It answers from the snapshot that the view loaded last.

import type { Finding } from '../../analysis/finding.ts';
import type { Lane } from '../../model/trace.ts';
import { forwardSource } from '../../protocol/forward.ts';
import type { LiveSource, TraceChange } from '../../protocol/liveSource.ts';
import type { Selection, TimelineSource } from '../../protocol/timelineSource.ts';
import { remapRefs } from './remapRefs.ts';

/** A live trace at one generation, or the complete trace after the end of the run. */
export interface TraceSnapshot {
  readonly generation: number;
  readonly lanes: readonly Lane[];
  /** Creates a source for one view. The generations of its row lists start after `firstGeneration`. */
  open(firstGeneration: number): TimelineSource;
  findings(): readonly Finding[];
  /** Converts a selection by stable ids to this snapshot; null if it doesn't exist here. */
  find(selection: Selection, lanes: readonly Lane[]): Selection | null;
}

interface SnapshotProvider {
  takeSnapshot(): TraceSnapshot;
  /** The snapshot that any view took last; null before the first. */
  lastSnapshot(): TraceSnapshot | null;
  onChange(listener: (change: TraceChange) => void): () => void;
  /** Runs a frequent query and measures its cost. */
  measureUpdate<Result>(work: () => Result): Result;
}

export function openLiveSource({ takeSnapshot, lastSnapshot, onChange, measureUpdate }: SnapshotProvider): LiveSource {
  let current: TraceSnapshot | null = null;
  /**
   * The previous snapshot, to convert responses to requests made before the change. Initially the last snapshot of any view, so that
   * a reopened view can restore its state.
   */
  let previous: TraceSnapshot | null = lastSnapshot();
  let opened: TimelineSource | null = null;
  let findings: readonly Finding[] | null = null;
  let rowGeneration = 0;

  const advance = (): number =>
    measureUpdate(() => {
      const now = takeSnapshot();
      if (now !== current) {
        previous = current ?? previous;
        opened = null;
        findings = null;
        current = now;
      }
      return now.generation;
    });
  // Requests before the first `advance` use the latest snapshot.
  const currentSource = async (): Promise<TimelineSource> => {
    if (current === null) advance();
    opened ??= measureUpdate(() => current!.open(rowGeneration));
    return opened;
  };

  return {
    ...forwardSource(async (call) => call(await currentSource())),
    onChange,
    advance: async () => advance(),
    async remap(refs) {
      if (current === null || refs.generation === current.generation) return refs;
      if (previous?.generation !== refs.generation) throw new Error(`generation ${refs.generation} of the trace is no longer available`);
      return remapRefs(previous.lanes, current, refs);
    },
    // A snapshot is complete from the start. Newer data is reported through `onChange`.
    whenComplete: async () => null,
    load: async () => null,
    async rows(rowOptions) {
      const source = await currentSource();
      const list = await measureUpdate(() => source.rows(rowOptions));
      rowGeneration = list.generation;
      return list;
    },
    async tile(request) {
      const source = await currentSource();
      return measureUpdate(() => source.tile(request));
    },
    async minimap(columns) {
      const source = await currentSource();
      return measureUpdate(() => source.minimap(columns));
    },
    async findings() {
      if (current === null) advance();
      // Not measured: the Problems panel calls this without a view, and limits its own frequency.
      findings ??= current!.findings();
      return findings;
    },
  };
}
