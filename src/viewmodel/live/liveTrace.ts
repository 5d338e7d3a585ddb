// A live trace: the snapshots of a trace whose frames are still being written.

import type { Present, RunManifest } from '../../model/contract/launch.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import type { Frame } from '../../model/stored/segment.ts';
import { createCostEstimate } from '../../protocol/analysisPause.ts';
import { forwardSource } from '../../protocol/forward.ts';
import type { LiveSource, TraceChange } from '../../protocol/liveSource.ts';
import { latestTime } from '../../replay/assemble/assembleMetadata.ts';
import { countEvents } from '../../replay/rows/eventRows.ts';
import { TraceBuilder } from '../../replay/traceBuilder.ts';
import { type Analyst, createTimelineSource } from '../createTimelineSource.ts';
import { OpenTrace } from '../openTrace.ts';
import type { TraceOrigin } from '../overview.ts';
import type { Timing } from './changeNotifier.ts';
import { ChangeNotifier } from './changeNotifier.ts';
import type { LastSections } from './lastSections.ts';
import { createLiveAnalyst } from './liveAnalyst.ts';
import { LiveSegments } from './liveSegments.ts';

/** Maximum share of time for the tables that are built from all records, such as messages. Until then, snapshots reuse the last ones. */
const maxShare = 1 / 20;

/** An update takes O(new records + open waits + lanes). All views answer from the newest snapshot, in which their indexes are still valid. */
export class LiveTrace {
  /** Start of the loaded part of the run; 0 if it is loaded from its start. */
  readonly fromNs: number;
  readonly #timing: Timing;
  readonly #notifier: ChangeNotifier;
  readonly #builder: TraceBuilder;
  readonly #segments: LiveSegments;
  readonly #analyst: Analyst;
  /** Indexes depend on the order in which frames arrive, so no other reader of the run has the same. */
  #origin: TraceOrigin = { numbering: `live ${Math.random()}`, isPartial: false, damage: null };
  #manifest: RunManifest;
  readonly #costOf = createCostEstimate();
  #live = true;
  #generation = 0;
  #replayedGeneration = -1;
  #snapshot: { readonly trace: OpenTrace; readonly generation: number } | undefined;
  #reuseUntilMs = Number.NEGATIVE_INFINITY;

  /** `start`: where to start; by default, at the start of the run. */
  constructor(manifest: RunManifest, timing: Timing, start: LastSections | null = null) {
    this.#manifest = manifest;
    this.fromNs = start?.fromNs ?? 0;
    this.#timing = timing;
    this.#notifier = new ChangeNotifier(timing, () => this.#replay());
    this.#analyst = createLiveAnalyst(() => this.#current(), timing.pause);
    this.#builder = new TraceBuilder(this.#describeRun(this.fromNs));
    this.#segments = new LiveSegments(this.#builder);
    for (const [segment, frames] of start?.frames ?? []) this.#segments.push(segment, frames);
    this.#replay();
  }

  /** Number of records that were replayed. */
  get records(): number {
    return this.#segments.replays.reduce((sum, { records }) => sum + records, 0);
  }

  /** Adds new frames of a thread. `segment` is any name that is unique to the thread. */
  push(segment: string, frames: readonly Pick<Frame, 'payload'>[]): void {
    const { replay } = this.#segments.push(segment, frames);
    this.#generation++;
    // Views load new machine metrics together with other changes. On their own, they cause fewer notifications.
    if (replay.sampling === null || this.#notifier.isSampleUpdateDue) this.#notifier.notify();
  }

  /** Says that the program was still running at `savedNs`, and that all its frames up to then have been pushed. */
  observe(present: Present): void {
    if (!this.#live) return;
    this.#manifest = { ...this.#manifest, ...present };
    this.#registerChange();
  }

  /** Marks a segment as damaged, with the reason. The rest of it is ignored. */
  markDamaged(segment: string, why: string): void {
    this.#replay();
    this.#segments.push(segment, []).damage ??= why;
    this.#registerChange();
  }

  /** Marks the run as ended. `cut`: by segment, the number of bytes after its last complete frame. */
  end(manifest: RunManifest, cut: ReadonlyMap<string, number>): void {
    for (const [segment, bytes] of cut) this.#segments.setCut(segment, bytes);
    this.#manifest = manifest;
    this.#live = false;
    this.#generation++;
    this.#replay();
    this.#notifier.end();
  }

  /** Like {@link end}, with the last records from the packed trace. Returns false if that does not continue the known records. */
  endAs(run: RecordedRun): boolean {
    this.#replay();
    if (!this.#segments.continueWith(run)) return false;
    this.#origin = { ...this.#origin, damage: run.damage };
    this.end(run.manifest, new Map());
    return true;
  }

  /** Whether this trace, which has ended, has the same manifest and records as the packed one. */
  equals(run: RecordedRun): boolean {
    const hasSameManifest = JSON.stringify(run.manifest) === JSON.stringify(this.#manifest);
    return this.fromNs === 0 && run.damage === null && hasSameManifest && this.#segments.hasSizesOf(run);
  }

  /** Creates a source for one view. */
  open(): LiveSource {
    const source = createTimelineSource(() => this.#current(), this.#analyst);
    let shown: TraceChange | undefined;
    const measured = forwardSource((call) =>
      this.#notifier.measureUpdate(() => {
        shown ??= this.#replay();
        return call(source);
      }),
    );
    return {
      ...measured,
      onChange: (listener) => this.#notifier.subscribe(listener, () => shown?.generation ?? 0),
      advance: async () => {
        shown = this.#notifier.measureUpdate(() => this.#replay());
        return shown.generation;
      },
      tile: async (request) => {
        // A paused view does not show what was recorded since.
        const untilNs = shown !== undefined && shown.generation < this.#replayedGeneration ? shown.durationNs : Infinity;
        return { ...(await measured.tile({ ...request, toNs: Math.min(request.toNs, untilNs) })), request };
      },
    };
  }

  #replay(): TraceChange {
    this.#segments.replay();
    this.#replayedGeneration = this.#generation;
    return this.#describeChange();
  }

  #current(): OpenTrace {
    if (this.#snapshot?.generation !== this.#replayedGeneration)
      this.#snapshot = { trace: this.#takeSnapshot(), generation: this.#replayedGeneration };
    return this.#snapshot.trace;
  }

  #takeSnapshot(): OpenTrace {
    const manifest = this.#describeRun(this.#describeChange().durationNs);
    // A new index arranges the tasks as for a trace file.
    if (!this.#live) return new OpenTrace(this.#builder.snapshot('ended', manifest), this.#origin);
    const startMs = this.#timing.nowMs();
    const mayReuse = startMs < this.#reuseUntilMs;
    const origin: TraceOrigin = { ...this.#origin, isGrowing: true };
    const trace = new OpenTrace(this.#builder.snapshot('growing', manifest, mayReuse), origin, this.#snapshot?.trace);
    // Views need the new tables even if no further records arrive.
    if (mayReuse) this.#notifier.notifyAfter(this.#reuseUntilMs - startMs, () => this.#registerChange());
    else this.#reuseUntilMs = startMs + this.#costOf(this.#timing.nowMs() - startMs) / maxShare;
    return trace;
  }

  /** The manifest, with the loaded part of the run. */
  #describeRun(toNs: number): RunManifest {
    return this.fromNs === 0 ? this.#manifest : { ...this.#manifest, excerpt: { fromNs: this.fromNs, toNs, runNs: toNs } };
  }

  #registerChange(): void {
    this.#generation++;
    this.#notifier.notify();
  }

  #describeChange(): TraceChange {
    const threads = this.#segments.replays.filter(({ header }) => header !== null);
    const endNs = (this.#live ? this.#manifest.savedNs : this.#manifest.ended?.atNs) ?? 0;
    return {
      generation: this.#replayedGeneration,
      durationNs: Math.max(latestTime(this.#segments.replays), endNs),
      events: threads.reduce((sum, { eventRanges }) => sum + countEvents(eventRanges), 0),
      live: this.#live,
    };
  }
}
