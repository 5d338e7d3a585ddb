// Says which error a line has thrown, and where that error went.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { errorBehind } from './errorBehind.ts';
import { causesOfError, type ErrorLine, errorTextWithTable, pathOfError } from './errorPath.ts';
import { type RecordedError, recordedErrorsOf } from './recordedErrors.ts';

export interface ErrorOfLine extends ErrorLine {
  readonly related: readonly ErrorLine[];
}

/** Describes the last error of the line. Null if it has thrown none. O(errors). */
export function errorAtLine(trace: Trace, isFile: (file: string) => boolean, line: number): ErrorOfLine | null {
  const { sources, strings } = trace;
  const thrown = recordedErrorsOf(trace).filter(
    ({ thrownAt }) => sources.line[thrownAt] === line && isFile(strings[sources.file[thrownAt]]),
  );
  const error = thrown.at(-1);
  const location = error === undefined ? null : sourceLocation(trace, error.thrownAt);
  if (error === undefined || location === null) return null;

  const place = shortLocation(location);
  const text = errorTextWithTable(error.facts);
  const threw =
    thrown.length === 1
      ? translatableText('{0} threw {1}', place, text)
      : translatableText('{0} threw {1} recorded errors. The last was {2}', place, { count: thrown.length }, text);
  return { location, message: withOutcome(trace, error, threw), related: [...causesOfError(trace, error), ...pathOfError(trace, error)] };
}

function withOutcome(trace: Trace, error: RecordedError, threw: TranslatableText): TranslatableText {
  const { spans, strings } = trace;
  const span = error.activity;
  if (span < 0 || spans.status[span] === 0 || errorBehind(trace, span) !== error) return threw;
  return translatableText('{0} ({1} responded with {2})', threw, strings[spans.name[span]], String(spans.status[span]));
}
