// Describes the errors of a request, a test or a call: the one that has made it fail, and those that it has handled.

import { errorBehind } from '../../analysis/errors/errorBehind.ts';
import { causesOfError, type ErrorLine, errorTextWithTable, pathOfError } from '../../analysis/errors/errorPath.ts';
import { errorsOfActivity, errorsOfTask, errorText, type RecordedError, rejectionOf } from '../../analysis/errors/recordedErrors.ts';
import { servedCodes, spanCode } from '../../model/codes.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Detail, Phrase } from '../../protocol/timelineSource.ts';
import { formatCount } from '../../text/format.ts';
import { t, translateText } from '../../text/translate.ts';
import { sourcePhrases } from '../labels.ts';

const maxListed = 5;

/** `shop.mjs:4 threw TypeError: …`. The line comes first, because a lane cuts the text. Empty if no error is known. */
export function errorCaption(trace: Trace, span: SpanIndex): string {
  const error = errorOfServed(trace, span);
  if (error === null) return '';
  const location = sourceLocation(trace, error.thrownAt);
  return location === null ? errorText(error.facts) : t('{0} threw {1}', shortLocation(location), errorText(error.facts));
}

/** The first lines about a request: its error with the lines that this has passed, and then its other errors. */
export function errorLead(trace: Trace, span: SpanIndex): Phrase[][] {
  if (!canHaveError(trace, span)) return [];
  const error = errorOfServed(trace, span);
  const others = errorsOfActivity(trace, span).filter((each) => each !== error);
  return [
    ...(error === null ? [] : [errorPhrases(trace, error), ...pathPhrases(trace, error)]),
    ...otherErrorFacts(trace, others).map(({ name, value }) => [{ text: `${name}: ` }, ...value]),
  ];
}

export function errorFactsOfTask(trace: Trace, task: TaskIndex): Detail['facts'] {
  const rejection = rejectionOf(trace, task);
  const others = errorsOfTask(trace, task).filter((each) => each !== rejection);
  return [...(rejection ? [{ name: t('error'), value: errorPhrases(trace, rejection) }] : []), ...otherErrorFacts(trace, others)];
}

function errorOfServed(trace: Trace, span: SpanIndex): RecordedError | null {
  return canHaveError(trace, span) ? errorBehind(trace, span) : null;
}

function canHaveError({ spans }: Trace, span: SpanIndex): boolean {
  return servedCodes.has(spans.kind[span]) || spans.kind[span] === spanCode.operation;
}

function errorPhrases(trace: Trace, { facts, thrownAt }: RecordedError): Phrase[] {
  return [{ text: translateText(translatableText('{0}', errorTextWithTable(facts))) }, ...sourcePhrases(trace, thrownAt)];
}

function pathPhrases(trace: Trace, error: RecordedError): Phrase[][] {
  const linkOf = ({ location }: ErrorLine): Phrase => ({ text: shortLocation(location), source: location });
  const causes = causesOfError(trace, error).map((cause) => [{ text: `${translateText(cause.message)} ` }, linkOf(cause)]);
  const path = pathOfError(trace, error).flatMap((line, at) => [{ text: at === 0 ? `${t('path of the error')}: ` : ' → ' }, linkOf(line)]);
  return [...causes, path];
}

function otherErrorFacts(trace: Trace, errors: readonly RecordedError[]): Detail['facts'] {
  const kinds = [...Map.groupBy(errors, ({ thrownAt, facts }) => `${thrownAt} ${facts.className} ${facts.errorCode}`).values()];
  const listed = kinds.slice(0, maxListed).map((alike) => ({
    name: alike[0].steps.at(-1)!.step === 'caught' ? t('handled error') : t('other error'),
    value: [...errorPhrases(trace, alike[0]), ...(alike.length > 1 ? [{ text: ` ×${formatCount(alike.length)}` }] : [])],
  }));
  const more = kinds.length - maxListed;
  return more > 0 ? [...listed, { name: t('further errors'), value: [{ text: formatCount(more) }] }] : listed;
}
