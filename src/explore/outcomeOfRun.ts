// The outcome of a run under a schedule.

import type { Ending } from '../model/schedule/report.ts';
import { printedLines, type RunOutcome } from './outcomes.ts';
import { describeEnd, hasReportOfTests, type Run } from './run.ts';

export function outcomeOfRun(run: Run): RunOutcome {
  const { failure } = run;
  const output = printedTexts(run).flatMap(printedLines);
  return {
    output,
    ending: endingOf(run),
    error: failure?.error ?? null,
    signature: failure?.signature ?? null,
    message: (run.deadlock ?? run.neverSettled) === undefined ? failure?.error : undefined,
    hasTestReport: hasReportOfTests(run.output),
  };
}

function endingOf({ ended, deadlock, neverSettled, failure, isLeftWaiting, livelockAt }: Run): Ending {
  if (deadlock !== undefined) return 'deadlock';
  if (neverSettled !== undefined) return 'stuck';
  if (livelockAt !== undefined) return 'livelock';
  if (ended === 'timeLimit') return 'timeout';
  if (failure !== null) return 'failed';
  return isLeftWaiting ? 'waiting' : 'passed';
}

/** The standard error follows the standard output. It is left out if it has Node.js's report of how the run has ended. */
function printedTexts({ streams, output, ended, failure }: Run): readonly string[] {
  if (streams === undefined) return [output];
  const isOnlyFromProgram = failure === null || ended === 0 || failure.error === describeEnd(ended);
  return isOnlyFromProgram ? [streams.stdout, streams.stderr] : [streams.stdout];
}
