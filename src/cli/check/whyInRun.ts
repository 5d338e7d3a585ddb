// Answers `why` for a run that may be too long to be loaded as a whole, from the part with the symptom and the part before it.
//
// The number of a row depends on what is loaded. So an id such as `@120.3` also has the number of its part, unless that is the last one.

import { chooseRun, firstRowsWith, hasUsed, isSymptom, runsOfLine } from '../../analysis/origins/findRows.ts';
import { valueLogOf } from '../../analysis/values/valueLog.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { attempt } from '../../model/attempt.ts';
import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { divideRun, endOfRun, excerptOf } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { questionOf, reportError, reportWhy, type WhyReport, type WhyRequest } from './whyReport.ts';

/** `onLoaded` gets the trace from which the answer comes. @throws UsageError if the run has no values for the request */
export function reportWhyInRun(
  run: RecordedRun,
  request: WhyRequest,
  maxRecords: number,
  load: (part: RecordedRun) => Trace,
  onLoaded: (trace: Trace) => void,
): { readonly report: WhyReport; readonly trace: Trace } {
  const parts = countRecords(run) <= maxRecords ? divideRun(run, maxRecords) : divideRun(run, maxRecords / 2);
  const [, target = request.target, named] = /^(@\d+)\.(\d+)$/.exec(request.target ?? '') ?? [];
  const part = named ? Number(named) - 1 : choosePart(parts.length, request, (at) => load(excerptOf(run, parts[at]!)));
  if (parts[part] === undefined) throw new UsageError(`found no value ${request.target}; expected an id from an answer for this trace`);
  const isLast = part === parts.length - 1;
  const range = { fromNs: parts[part - 1]?.fromNs ?? 0, toNs: parts[part].toNs };
  const trace = load(isLast ? endOfRun(run, maxRecords) : excerptOf(run, range));
  onLoaded(trace);
  const report = reportWhy(trace, { ...request, target });
  if (isLast) return { report, trace };
  return { trace, report: JSON.parse(JSON.stringify(report), (key, value) => (key === 'id' ? `${value}.${part + 1}` : value)) };
}

/** A text is searched from the start of the run, and a line from its end. The last part is the default, so a text needs no search there. */
function choosePart(count: number, request: WhyRequest, load: (part: number) => Trace): number {
  if (count === 1 || request.target?.match(/^@\d+$/) || request.nth !== undefined) return count - 1;
  const parts = Array.from({ length: count }, (_, part) => part);
  let withRun: number | undefined;
  for (const part of request.target === undefined ? parts.slice(0, -1) : parts.toReversed()) {
    const found = search(load(part), request);
    if (found === 'symptom') return part;
    if (found === 'run') withRun ??= part;
  }
  return withRun ?? count - 1;
}

/** `run`: the line has run, but has neither thrown nor printed. */
function search(trace: Trace, request: WhyRequest): 'symptom' | 'run' | 'nothing' {
  const log = valueLogOf(trace);
  if (log === null && reportError(trace, request) !== undefined) return 'symptom';
  // It throws if this part lacks the file or the output.
  const question = log && attempt(() => questionOf(log, request));
  if (!log || !question) return 'nothing';
  if (question.kind === 'value') return firstRowsWith(log, question.text).length > 0 ? 'symptom' : 'nothing';
  if (question.kind !== 'line') return 'symptom';
  const runs = runsOfLine(log, question.file, question.line);
  const run = chooseRun(log, question.text === undefined ? runs : runs.filter(hasUsed(log, question.text)));
  return run === undefined ? 'nothing' : isSymptom(log, run) ? 'symptom' : 'run';
}
