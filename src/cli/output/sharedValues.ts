// Leaves the values of `--variables` out of output that is made to be shared, unless that option asks for them again.

import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { holdsValues, withoutValues } from '../../model/stored/withoutValues.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { valuesLeftOutText } from '../../report/valueTexts.ts';
import { printNotice } from '../terminal/warnings.ts';

/** For output that embeds records. */
export function runToShare(run: RecordedRun, { flags }: ParsedOptions): RecordedRun {
  if (flags.has('variables') || !holdsValues(run)) return run;
  printNotice(valuesLeftOutText);
  return withoutValues(run);
}

/** For the page that `explore` writes without being asked. */
export function exploredRunToShare(run: RecordedRun): RecordedRun {
  if (!holdsValues(run)) return run;
  printNotice('the page leaves out the values of variables; to include them, use "export --variables" on the trace');
  return withoutValues(run);
}

/** For output that is made from tables. It only says what it has left out if the format `canHoldValues`. */
export function traceToShare(trace: Trace, { flags }: ParsedOptions, canHoldValues: boolean): Trace {
  if (flags.has('variables') || trace.values === undefined) return trace;
  if (canHoldValues) printNotice(valuesLeftOutText);
  const { values: _, ...others } = trace;
  return others;
}
