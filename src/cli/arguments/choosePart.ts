// The part of a run that `--from` and `--to` choose.

import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { excerptOf, type TimeRange } from '../../model/trace/excerpt.ts';
import { formatDuration } from '../../text/format.ts';
import { printNotice } from '../terminal/warnings.ts';

/** Warns of a part after the end of the run, whose results would look like those of a quiet program. */
export function choosePart(run: RecordedRun, range: TimeRange): RecordedRun {
  const endNs = run.manifest.ended?.atNs ?? run.manifest.savedNs ?? Infinity;
  if (range.fromNs > endNs) printNotice(`--from is after the end of the trace at ${formatDuration(endNs)}`);
  return excerptOf(run, range);
}
