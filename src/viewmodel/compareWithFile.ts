// Compares an open trace with another trace file, for a page without an editor.

import { compareTraces } from '../analysis/diff/compareTraces.ts';
import type { Comparison } from '../analysis/diff/difference.ts';
import { readRun } from '../model/stored/recordedRun.ts';
import { divideRun, excerptOf, maxLoadedRecords } from '../model/trace/excerpt.ts';
import { replay } from '../replay/replay.ts';
import type { OpenTrace } from './openTrace.ts';

/** The open trace is A. Of a long run B, loads only the first part. @throws TraceFormatError if no part of the file is readable */
export function compareWithFile({ index, origin }: OpenTrace, bytes: ArrayBuffer): Comparison {
  const run = readRun(new Uint8Array(bytes));
  const { manifest, threads } = excerptOf(run, divideRun(run, maxLoadedRecords / 2)[0]);
  return compareTraces({ trace: index.trace, damage: origin.damage }, { trace: replay(manifest, threads), damage: run.damage });
}
