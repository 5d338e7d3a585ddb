// Ends a search whose test runner runs no test, because the search would check nothing.

import { hasRunNoTest } from '../../analysis/activities/tests.ts';
import { HostError } from '../../host/errors.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';

/** `path`: the trace of a repetition of the first run. One that can't be read proves nothing. @throws HostError */
export function requireTests(path: string): void {
  const trace = valueOrNull(() => replayRun(path, endOfRun(readRecordedRun(path), maxLoadedRecords)));
  if (trace === null || !hasRunNoTest(trace)) return;
  throw new HostError(
    'INPUT_MISSING',
    'no test ran, so nothing was checked; check the filter of the test runner, and whether the tests are skipped',
  );
}
