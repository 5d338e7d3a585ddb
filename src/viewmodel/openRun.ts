// Opens a recorded run for views: shows the first part of a large trace immediately, and loads a long run in excerpts.

import { countRecords, type RecordedRun } from '../model/stored/recordedRun.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import { divideRun, excerptOf, maxLoadedRecords } from '../model/trace/excerpt.ts';
import type { TimelineSource } from '../protocol/timelineSource.ts';
import { RunReplay } from '../replay/runReplay.ts';
import { OpenTrace } from './openTrace.ts';
import { createRunSource, type LoadedTrace, type Pause } from './runSource.ts';

/** Records to replay before the first response. About a thousand for each of 10 to 15 threads, enough to show activity in every lane. */
const firstRecords = 15_000;
/** Up to this number of records, the whole trace is replayed at once, because the first part would not be available much earlier. */
const maxRecordsAtOnce = 200_000;
/** A thread takes as long to index as this many records. The first part has all threads, so it saves no time if they are most of the work. */
const recordsPerThread = 200;
/** Records to replay between two pauses for pending requests. Takes a few milliseconds. */
const recordsPerTurn = 20_000;
/** Each turn visits all threads. With fewer records for each, switching between them takes longer than replaying. */
const minTurnRecordsPerThread = 50;

/**
 * Returns a function that opens a source for one view. Each view shows one excerpt of a long run at a time, at first the end of the run.
 * Views that show the same excerpt share its tables.
 */
export function openRun(run: RecordedRun, pause: Pause, maxRecords: number = maxLoadedRecords): () => TimelineSource {
  const ranges = divideRun(run, maxRecords);
  let last: { readonly part: number; readonly trace: LoadedTrace } | null = null;
  const load = (part: number): LoadedTrace => {
    const isLoaded = last?.part === part && (last.trace.complete === null || last.trace.views > 0);
    if (!isLoaded) last = { part, trace: loadTrace(run, ranges[part], pause) };
    return last!.trace;
  };
  return () => createRunSource(ranges, load, pause);
}

/** Replays the same steps each time, so that the rows of a file always have the same indexes. */
function loadTrace(whole: RecordedRun, range: TimeRange, pause: Pause): LoadedTrace {
  const run = excerptOf(whole, range);
  const records = countRecords(run);
  const replay = new RunReplay(run.manifest, run.threads);
  const numbering = `file ${range.fromNs} ${records}`;
  const finish = (): OpenTrace => new OpenTrace(replay.finish(), { numbering, isPartial: false, damage: whole.damage });
  if (records <= Math.max(maxRecordsAtOnce, run.threads.length * recordsPerThread)) return { trace: finish(), complete: null, views: 0 };
  replay.replayTo(firstRecords / records);
  const loaded: LoadedTrace = {
    trace: new OpenTrace(replay.firstPart(), { numbering, isPartial: true, damage: null }),
    complete: loadRest(),
    views: 0,
  };
  async function loadRest(): Promise<void> {
    const turn = Math.max(recordsPerTurn, run.threads.length * minTurnRecordsPerThread);
    for (let done = firstRecords; done < records; done += turn) {
      await pause();
      if (loaded.views === 0) return;
      replay.reserve();
      replay.replayTo(done / records);
    }
    await pause();
    loaded.trace = finish();
    loaded.complete = null;
  }
  return loaded;
}
