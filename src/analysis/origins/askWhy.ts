// Answers where the values of a line, an output or a row have come from, or where a value has first appeared.

import { assertUnreachable } from '../../model/assertUnreachable.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex, SpanIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import { activityOf } from '../values/callTree.ts';
import { rowBehind } from '../values/flows.ts';
import type { ValueLog } from '../values/valueLog.ts';
import { defaultSteps, findOrigins } from './findOrigins.ts';
import { chooseRun, firstRowsWith, hasUsed, isOutput, isSymptom, matcherOf, missedStartsBefore, runsOfLine } from './findRows.ts';
import type { Answer, Origin } from './origin.ts';
import { inputsOf } from './slice/operands.ts';
import { conditionOf } from './slice/reads.ts';
import { type Reason, reasonsOf } from './slice/reasons.ts';
import { at, callAt, listValues, was } from './wording/words.ts';

export type Question =
  /** `nth` counts the recorded runs of the line from 1. With `text`, only the runs that have this value count. */
  | {
      readonly kind: 'line';
      readonly file: string;
      readonly line: number;
      readonly nth?: number | undefined;
      readonly text?: string | undefined;
    }
  | { readonly kind: 'value'; readonly text: string }
  | { readonly kind: 'row'; readonly row: ValueIndex }
  /** A line of output, a send, or an uncaught error. */
  | { readonly kind: 'event'; readonly event: EventIndex }
  /** A failed test or request. */
  | { readonly kind: 'span'; readonly span: SpanIndex };

/** Null if the trace has no values for the question. */
export function askWhy(log: ValueLog, question: Question, maxSteps: number = defaultSteps): Answer | null {
  const { trace, rows } = log;
  switch (question.kind) {
    case 'line':
      return askLine(log, question, maxSteps);
    case 'value':
      return askValue(log, question.text, maxSteps);
    case 'row': {
      const { row } = question;
      if (!(rows.frame[row] >= 0) || log.shapeOf(row) === 'missed') return null;
      return answer(log, row, log.hasValue(row) ? valuesAt(log, row) : subjectsOf(log, row), maxSteps);
    }
    case 'event':
      return askEvent(log, question.event, maxSteps);
    case 'span': {
      const place = sourceLocation(trace, trace.spans.source[question.span]);
      return place && askLine(log, place, maxSteps, (run) => [question.span, -1].includes(activityOf(log, run)));
    }
    default:
      return assertUnreachable(question);
  }
}

/** Another pass or call of hot code has other values, so it never stands in for the one that has caused the event. */
function askEvent(log: ValueLog, event: EventIndex, maxSteps: number): Answer | null {
  const { trace, rows } = log;
  const [row, place] = [rowBehind(log, event), sourceLocation(trace, trace.events.source[event])];
  const missed = missedStartsBefore(log, event, row >= 0 ? row : log.rowBefore(event));
  const isAroundRow = (start: ValueIndex): boolean =>
    log.spotOf(start).role === 'pass' && rows.frame[start] === rows.frame[row] && log.spotOf(start).siblings === log.spotOf(row).siblings;
  const missedPass = row >= 0 ? missed.find(isAroundRow) : undefined;
  if (row >= 0 && missedPass === undefined) {
    const found = answer(log, row, subjectsOf(log, log.statementOf(row)), maxSteps);
    if (missed.length === 0) return found;
    return { ...found, title: translatableText('{0}. That line called code that ran too often to be recorded.', found.title) };
  }
  const lastRun = place === null ? undefined : chooseRun(log, runsOfLine(log, place.file, place.line));
  // An error is reported after its statement has ended, so a recorded run that has thrown can be its cause.
  const isHot = lastRun !== undefined && log.isMissed(log.spotOf(lastRun)) && (isOutput(trace, event) || !isSymptom(log, lastRun));
  const hot = missedPass ?? (isHot ? lastRun : isOutput(trace, event) ? missed[0] : undefined);
  if (hot === undefined) return place && askLine(log, place, maxSteps, (run) => rows.timeNs.at(run) <= trace.events.timeNs.at(event));
  const title = translatableText(
    'This execution of {0} was not recorded, because that code ran too often. Move the statement into its own function, which gets its own recording limit.',
    at(log, hot),
  );
  return { ...answer(log, hot, [], maxSteps, []), title };
}

type LineQuestion = Omit<Extract<Question, { kind: 'line' }>, 'kind'>;

function askLine(
  log: ValueLog,
  { file, line, nth, text }: LineQuestion,
  maxSteps: number,
  accepts?: (run: ValueIndex) => boolean,
): Answer | null {
  const all = runsOfLine(log, file, line);
  const matches = text === undefined ? undefined : matcherOf(text);
  const hasText = (row: ValueIndex): boolean => matches!(log.previewOf(row));
  const accepted = all.filter((run) => accepts?.(run) ?? true);
  const wanted = text === undefined ? accepted : accepted.filter(hasUsed(log, text));
  // A line can have several statements, such as a call and the body of its callback.
  const byStatement = Map.groupBy(wanted, (each) => log.spotOf(each).column);
  const hasEnoughRuns = (each: ValueIndex): boolean => byStatement.get(log.spotOf(each).column)!.length >= (nth ?? 1);
  const chosen = chooseRun(log, wanted.filter(hasEnoughRuns));
  const isSameStatement = (each: ValueIndex): boolean => log.spotOf(each).column === log.spotOf(chosen ?? each).column;
  const runs = all.filter(isSameStatement);
  const run = nth === undefined || chosen === undefined ? chosen : wanted.filter(isSameStatement)[nth - 1];
  if (run === undefined) return null;
  const onLine = log.rowsOfStatement(run).filter((row) => log.spotOf(row).line === line);
  const subjects = log.spotOf(run).line === line || onLine.length === 0 ? subjectsOf(log, run) : log.outermost(onLine);
  const found = answer(log, onLine[0] ?? run, matches && subjects.some(hasText) ? subjects.filter(hasText) : subjects, maxSteps);
  const counts = [{ count: runs.indexOf(run) + 1 }, { count: runs.length }];
  const title = runs.length === 1 ? found.title : translatableText('{0} (recorded run {1} of {2})', found.title, ...counts);
  const isCut = log.isMissed(log.spotOf(run));
  return {
    ...found,
    title: isCut ? translatableText('{0}. Its function ran very often, so other executions may not be recorded.', title) : title,
  };
}

/** The values that a statement has used, or else those of its condition. A text that it prints, and the result of `console.log`, tell nothing. */
function subjectsOf(log: ValueLog, step: ValueIndex): readonly ValueIndex[] {
  const open = (row: ValueIndex): readonly ValueIndex[] => {
    const { role, use } = log.spotOf(row);
    if (role === 'literal' && log.objectOf(row) === 0) return [];
    const isUsed =
      use === 'dropped' ||
      use === 'thrown' ||
      role === 'computed' ||
      (role === 'call' && (use === 'awaited' || (use === 'returned' && log.previewOf(row) === 'undefined')));
    return isUsed ? inputsOf(log, row).flatMap(open) : [row];
  };
  // The head of a loop runs again after the last statement of its body.
  const { line, column } = log.spotOf(step);
  const own = log.rowsOfStatement(step).filter((row) => (log.spotOf(row).line - line || log.spotOf(row).column - column) >= 0);
  const all = log
    .outermost(own)
    .flatMap(open)
    .filter((row) => log.shapeOf(row) !== 'function');
  const data = all.filter((row) => log.spotOf(row).use !== 'holder' || log.shapeOf(row) !== 'object');
  const condition = all.length > 0 ? -1 : conditionOf(log, step);
  return data.length > 0 ? data : condition < 0 ? all : open(condition);
}

/** The promise and the result of a call that is made for its effect tell less than what it was given. */
function valuesAt(log: ValueLog, row: ValueIndex): readonly ValueIndex[] {
  const { role, use } = log.spotOf(row);
  const inputs = role === 'call' && (use === 'dropped' || use === 'awaited') ? inputsOf(log, row) : [];
  return inputs.length > 0 ? inputs : [row];
}

function answer(
  log: ValueLog,
  row: ValueIndex,
  subjects: readonly ValueIndex[],
  maxSteps: number,
  reasons: readonly Reason[] = reasonsOf(log, row),
): Answer {
  const title: TranslatableText =
    subjects.length === 0
      ? translatableText('{0}, in {1}, used no recorded value', at(log, row), callAt(log, row))
      : translatableText('{0}, in {1}: {2}', at(log, row), callAt(log, row), listValues(log, subjects, 100));
  return {
    title,
    subjects,
    ...findOrigins(
      log,
      subjects,
      maxSteps,
      reasons.filter((each) => !subjects.includes(each.row)),
    ),
  };
}

const maxLaterPlaces = 5;

function askValue(log: ValueLog, text: string, maxSteps: number): Answer | null {
  const [first, ...later] = firstRowsWith(log, text);
  if (first === undefined) return null;
  const { origins, ...rest } = findOrigins(log, [first], maxSteps - 1);
  const appeared: Origin = {
    kind: 'appeared',
    message: translatableText(
      '{0} It was first recorded there, in {1}. Recorded values are truncated, so it may have existed earlier.',
      was(log, first),
      callAt(log, first),
    ),
    from: first,
    to: first,
    related: later.slice(0, maxLaterPlaces).map((row) => {
      return { message: translatableText('Later: {0}', listValues(log, [row])), location: log.locationOf(row), row };
    }),
  };
  return { title: translatableText('Where {0} first appeared', text), subjects: [first], origins: [appeared, ...origins], ...rest };
}
