// Lists the lines that an error has passed, from its throw to the code that has handled it.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, type SourceLocation, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import type { Access } from '../findings/finding.ts';
import { type ErrorFacts, errorText, type RecordedError, type StepOfError } from './recordedErrors.ts';

export interface ErrorLine {
  readonly location: SourceLocation;
  readonly message: TranslatableText;
}

type Entry = readonly [source: SourceIndex, message: TranslatableText];

const maxSteps = 20;

/** Without the line that threw. Each line is listed once. */
export function pathOfError(trace: Trace, error: RecordedError): readonly ErrorLine[] {
  const { facts, steps, thrownAt } = error;
  // The only frames of an error from a package can be those that await it.
  const createdAt = isUserSource(trace, facts.source) ? facts.source : 0;
  const entries: Entry[] = [
    [createdAt, translatableText('The error was created here')],
    ...passedFrames(trace, error).map((source): Entry => [source, passedText(nameOfSource(trace, source))]),
    ...steps.slice(0, maxSteps).flatMap((step) => entriesOfStep(trace, step)),
  ];
  const keyOf = (location: SourceLocation | null): string => `${location?.file}:${location?.line}`;
  const listed = new Set([keyOf(sourceLocation(trace, thrownAt))]);
  return entries.flatMap(([source, message]) => {
    const location = sourceLocation(trace, source);
    if (location === null || listed.has(keyOf(location))) return [];
    listed.add(keyOf(location));
    return [{ location, message }];
  });
}

/** For a picture: the throw in each call that the error has passed, and where it was caught. */
export function deedsOfError(trace: Trace, { facts, steps, thrownAt }: RecordedError): readonly Access[] {
  const throwAt = ({ task, timeNs }: StepOfError, source: SourceIndex): Access => {
    const location = sourceLocation(trace, source);
    const deed =
      location === null
        ? translatableText('throws {0}', facts.className)
        : translatableText('throws {0} at {1}', facts.className, shortLocation(location));
    return { task, atNs: timeNs, location, deed };
  };
  // The task of a returned promise is the one that has sent the response.
  const inCalls = steps.slice(0, maxSteps).filter(({ step }) => step !== 'returned');
  return inCalls.flatMap((each, at): readonly Access[] => {
    const { step, task, timeNs, source, awaitSource } = each;
    const isNewCall = at === 0 || (step !== 'caught' && step !== 'responded' && inCalls[at - 1].task !== task);
    const thrown = isNewCall ? [throwAt(each, at === 0 ? thrownAt : awaitSource)] : [];
    if (step !== 'caught') return thrown;
    return [
      ...thrown,
      { task, atNs: timeNs, location: sourceLocation(trace, source), deed: translatableText('catches {0}', facts.className) },
    ];
  });
}

/** A cause without a line in its stack is shown at the line of the error. */
export function causesOfError(trace: Trace, { causes, thrownAt }: RecordedError): readonly ErrorLine[] {
  return causes.flatMap((cause) => {
    const location = sourceLocation(trace, isUserSource(trace, cause.source) ? cause.source : thrownAt);
    return location === null ? [] : [{ location, message: translatableText('Caused by {0}', errorTextWithTable(cause)) }];
  });
}

/** Adds the table and the constraint, unless the message names them. */
export function errorTextWithTable(facts: ErrorFacts): TranslatableText | string {
  const { table, constraint } = facts;
  const text = errorText(facts);
  if (facts.className === 'string' && facts.text !== '') return translatableText('the thrown string {0}', text);
  const withTable = table === '' || text.includes(`"${table}"`) ? text : translatableText('{0} (table {1})', text, table);
  return constraint === '' || text.includes(constraint) ? withTable : translatableText('{0} (constraint {1})', withTable, constraint);
}

/**
 * The synchronous callers between the throw and the first step, which have no probes. The stack goes on below the function of that step,
 * with callers that the error may never have reached.
 */
function passedFrames(trace: Trace, { callers, steps: [first], facts }: RecordedError): readonly SourceIndex[] {
  const { file, line } = trace.sources;
  const isInOrAfter = (source: SourceIndex): boolean => file[source] === file[first.source] && line[source] >= line[first.source];
  const name = nameOfSource(trace, first.source);
  const isOfFirst = (source: SourceIndex): boolean => {
    const frameName = nameOfSource(trace, source);
    if (frameName !== '') return file[source] === file[first.source] && name.split('.').at(-1) === frameName;
    return first.step === 'caught' ? file[source] === file[first.source] : isInOrAfter(source);
  };
  if (first.step === 'thrown' || isOfFirst(facts.source)) return [];
  return callers.slice(0, callers.findIndex(isOfFirst) + 1);
}

function passedText(name: string): TranslatableText {
  return name === ''
    ? translatableText('The error propagated through this call')
    : translatableText('The error propagated through {0}', name);
}

function entriesOfStep(trace: Trace, { step, source, awaitSource }: StepOfError): readonly Entry[] {
  const passed: Entry = [awaitSource, passedText(nameOfSource(trace, awaitSource))];
  if (step === 'caught') return [passed, [source, translatableText('The error was caught here')]];
  if (step === 'thrown') return [[source, translatableText('The error was thrown again here')]];
  if (step === 'passed on') return [[source, translatableText('The error was passed to the framework here')]];
  if (step === 'returned') return [[source, translatableText('The rejected promise was returned here')]];
  if (step === 'responded') return [[source, translatableText('The status was set here')]];
  return [passed];
}
