// The outcome of a run under a schedule.

import type { Ending } from '../model/schedule/report.ts';
import { printedLines, type RunOutcome } from './outcomes.ts';
import type { Run } from './run.ts';

export function outcomeOfRun(run: Run): RunOutcome {
  const { failure } = run;
  const output = printedTexts(run).flatMap(printedLines);
  return { output, ending: endingOf(run), error: failure?.error ?? null, signature: failure?.signature ?? null };
}

function endingOf({ ended, deadlock, failure, isLeftWaiting }: Run): Ending {
  if (deadlock !== undefined) return 'deadlock';
  if (ended === 'timeLimit') return 'timeout';
  if (failure !== null) return 'failed';
  return isLeftWaiting ? 'waiting' : 'passed';
}

/** The standard error follows the standard output. It is left out if the run has crashed, because it then has the report of Node.js. */
function printedTexts({ streams, output, ended }: Run): readonly string[] {
  if (streams === undefined) return [output];
  return ended === 0 ? [streams.stdout, streams.stderr] : [streams.stdout];
}
