// What views get first of a recorded run: all of a small one, or the start of each thread of a large one.
// That start is measured in records, because the first bytes of a thread are mostly names.

import { countRecords, type RecordedRun } from '../model/stored/recordedRun.ts';
import { excerptOf, type TimeRange } from '../model/trace/excerpt.ts';
import type { Trace } from '../model/trace/trace.ts';
import { RunReplay } from '../replay/runReplay.ts';
import type { TraceOrigin } from './overview.ts';

/** Records to replay before the first response. About a thousand for each of 10 to 15 threads, enough to show activity in every lane. */
export const firstRecords = 15_000;
/** Up to this number of records, the whole trace is replayed at once, because the first part would not be available much earlier. */
export const maxRecordsAtOnce = 200_000;
/** A thread takes as long to index as this many records. The first part has all threads, so it saves no time if they are most of the work. */
export const recordsPerThread = 200;

export interface FirstPart {
  readonly trace: Trace;
  readonly origin: TraceOrigin;
  /** The excerpt. */
  readonly run: RecordedRun;
  /** Continues with the rest, if the trace is partial. */
  readonly replay: RunReplay;
}

/** Replays the same steps each time, so that the rows of a file always have the same indexes. */
export function replayFirstPart(whole: RecordedRun, range: TimeRange): FirstPart {
  const run = excerptOf(whole, range);
  const records = countRecords(run);
  const replay = new RunReplay(run.manifest, run.threads);
  const isPartial = records > Math.max(maxRecordsAtOnce, run.threads.length * recordsPerThread);
  if (isPartial) replay.replayTo(firstRecords / records);
  const trace = isPartial ? replay.firstPart() : replay.finish();
  return {
    trace,
    origin: { numbering: `file ${range.fromNs} ${records}`, isPartial, damage: isPartial ? null : whole.damage },
    run,
    replay,
  };
}
