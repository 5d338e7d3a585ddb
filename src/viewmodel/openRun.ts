// Opens a recorded run for views: shows the first part of a large trace immediately, and loads a long run in excerpts.

import { countRecords, type RecordedRun } from '../model/stored/recordedRun.ts';
import { divideRun, maxLoadedRecords } from '../model/trace/excerpt.ts';
import type { TimelineSource } from '../protocol/timelineSource.ts';
import { firstAnswersOf } from './firstAnswers.ts';
import { type FirstPart, firstRecords, replayFirstPart } from './firstPart.ts';
import { OpenTrace } from './openTrace.ts';
import { createRunSource, type LoadedTrace, type Pause } from './runSource.ts';

/** Records to replay between two pauses for pending requests. Takes a few milliseconds. */
const recordsPerTurn = 20_000;
/** Each turn visits all threads. With fewer records for each, switching between them takes longer than replaying. */
const minTurnRecordsPerThread = 50;

/**
 * Returns a function that opens a source for one view. Each view shows one excerpt of a long run at a time, at first the end of the run.
 * Views that show the same excerpt share its tables. If no view has come after a pause, its first frame is prepared.
 */
export function openRun(run: RecordedRun, pause: Pause, maxRecords: number = maxLoadedRecords): () => TimelineSource {
  const ranges = divideRun(run, maxRecords);
  let last: { readonly part: number; readonly trace: LoadedTrace } | null = null;
  let prepared: OpenedPart | null = null;
  const openPart = (part: number): OpenedPart => {
    const first = replayFirstPart(run, ranges[part]);
    return { ...first, open: new OpenTrace(first.trace, first.origin) };
  };
  const load = (part: number): LoadedTrace => {
    const isLoaded = last?.part === part && (last.trace.complete === null || last.trace.views > 0);
    if (!isLoaded) last = { part, trace: loadTrace(run, prepared ?? openPart(part), pause) };
    prepared = null;
    return last!.trace;
  };
  const prepare = (): void => {
    if (last !== null) return;
    prepared = openPart(ranges.length - 1);
    // Only to build the tracks and to compile the code. The view asks for its own size.
    firstAnswersOf(prepared.open.index, prepared.origin, 'normal');
  };
  // The first view gets the same error.
  void pause()
    .then(prepare)
    .catch(() => undefined);
  return () => createRunSource(ranges, load, pause);
}

/** The trace that a view of the last excerpt ends up with. It takes the same turns, because they decide the indexes of its rows. */
export function openAtOnce(whole: RecordedRun): OpenTrace {
  const { trace, origin, run, replay } = replayFirstPart(whole, divideRun(whole, maxLoadedRecords).at(-1)!);
  if (!origin.isPartial) return new OpenTrace(trace, origin);
  replay.reserve();
  for (const share of turnsOf(run)) replay.replayTo(share);
  return new OpenTrace(replay.finish(false), { ...origin, isPartial: false, damage: whole.damage });
}

/** The share of the records that is replayed after each turn. */
function* turnsOf(run: RecordedRun): Generator<number, void> {
  const records = countRecords(run);
  const turn = Math.max(recordsPerTurn, run.threads.length * minTurnRecordsPerThread);
  for (let done = firstRecords; done < records; done += turn) yield done / records;
}

interface OpenedPart extends FirstPart {
  readonly open: OpenTrace;
}

function loadTrace(whole: RecordedRun, { open, origin, run, replay }: OpenedPart, pause: Pause): LoadedTrace {
  const loaded: LoadedTrace = { trace: open, complete: origin.isPartial ? loadRest() : null, views: 0 };
  async function loadRest(): Promise<void> {
    for (const share of turnsOf(run)) {
      await pause();
      if (loaded.views === 0) return;
      replay.reserve();
      replay.replayTo(share);
    }
    await pause();
    loaded.trace = new OpenTrace(replay.finish(), { ...origin, isPartial: false, damage: whole.damage });
    loaded.complete = null;
  }
  return loaded;
}
