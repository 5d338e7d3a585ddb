// Leaves the values of `--variables` and the arguments of calls out of output that is made to be shared, unless that option asks for them.

import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { findPrivateData, hasArguments, type PrivateData, withoutValues } from '../../model/stored/withoutValues.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { leftOutTexts } from '../../report/valueTexts.ts';
import { printNotice } from '../terminal/warnings.ts';

/** `shown`: what the format could show. */
function noteLeftOut(found: PrivateData, shown: readonly PrivateData[]): void {
  if (shown.includes(found)) printNotice(leftOutTexts[found]);
}

/** For output that is made from records. It only says what it has left out if the format would have `shown` that. */
export function runToShare(run: RecordedRun, { flags }: ParsedOptions, shown: readonly PrivateData[] = ['values']): RecordedRun {
  const found = flags.has('variables') ? null : findPrivateData(run);
  if (found === null) return run;
  noteLeftOut(found, shown);
  return withoutValues(run);
}

/** For the page that `explore` writes without being asked. */
export function exploredRunToShare(run: RecordedRun): RecordedRun {
  const found = findPrivateData(run);
  if (found === 'values')
    printNotice('the page leaves out the values of variables; to include them, use "export --variables" on the trace');
  return found === null ? run : withoutValues(run);
}

/** As {@link runToShare}, for output that is made from tables. */
export function traceToShare(trace: Trace, { flags }: ParsedOptions, shown: readonly PrivateData[]): Trace {
  if (flags.has('variables')) return trace;
  const { values, ...others } = trace;
  const observations = trace.observations.filter((each) => each.kind !== 'errorMessage' || !each.isValue);
  const hasValues = values !== undefined || observations.length < trace.observations.length || observations.some(isErrorWithText);
  if (!hasValues && !observations.some(isCallWithArguments)) return trace;
  noteLeftOut(hasValues ? 'values' : 'arguments', shown);
  return { ...others, observations: observations.map(withoutPrivateText) };
}

function withoutPrivateText(observation: Observation): Observation {
  if (observation.kind === 'error') return { ...observation, text: '' };
  return isCallWithArguments(observation) ? { ...observation, words: '' } : observation;
}

/** Only the oldest traces have a message there, and it counts as a value. */
function isErrorWithText(observation: Observation): boolean {
  return observation.kind === 'error' && observation.text !== '';
}

function isCallWithArguments(observation: Observation): observation is Observation<'called'> {
  return observation.kind === 'called' && hasArguments(observation.words);
}
