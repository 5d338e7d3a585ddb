// Loads the excerpts of a trace one after another, in as little memory as possible. Needs `--expose-gc`.

import { setFlagsFromString } from 'node:v8';
import { totalsOfTrace } from '../../../src/analysis/summary/totalsOfTrace.ts';
import { replayRun } from '../../../src/host/traces/loadTrace.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { divideRun, excerptOf } from '../../../src/model/trace/excerpt.ts';

/** Less than two sections, so an excerpt has about one section of each busy thread. */
const maxRecords = 1_000_000;

setFlagsFromString('--semi-space-growth-factor=1');
const path = process.argv[2];
const run = readRecordedRun(path);
for (const range of divideRun(run, maxRecords)) {
  totalsOfTrace(replayRun(path, excerptOf(run, range)));
  globalThis.gc!();
}
