// Finds the rows that a question is about: the runs of a line, and the first ones with a value.

import { eventCode, markCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { escapeForPreview } from '../../model/texts/spellings.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import { actorOf } from '../blocks/blocks.ts';
import type { ValueLog } from '../values/valueLog.ts';

/** Of the runs of a line, so many of the last are searched for one that has failed or printed. */
const maxComparedRuns = 20_000;
const maxEventsOfCall = 64;

function byTime({ rows }: ValueLog): (a: ValueIndex, b: ValueIndex) => number {
  return (a, b) => rows.timeNs.at(a) - rows.timeNs.at(b) || a - b;
}

/** The steps of the statements that start on a line, or else of those that have a value on it, in order of time. */
export function runsOfLine(log: ValueLog, file: string, line: number): readonly ValueIndex[] {
  const { spots } = log.recorded;
  const here: number[] = [];
  for (let spot = 0; spot < spots.length; spot++) if (spots[spot].line === line && spots[spot].file === file) here.push(spot);
  const rowsOf = (chosen: readonly number[]): ValueIndex[] => chosen.flatMap((spot) => Array.from(log.rowsOfSpot(spot)));
  const statements = rowsOf(here.filter((spot) => spots[spot].role === 'statement'));
  const others = (): ValueIndex[] => rowsOf(here).flatMap((row) => (log.hasValue(row) ? [log.statementOf(row)] : []));
  return (statements.length > 0 ? statements : [...new Set(others())]).sort(byTime(log));
}

/** Whether a statement has used a value that contains the text. */
export function hasUsed(log: ValueLog, text: string): (run: ValueIndex) => boolean {
  const matches = matcherOf(text);
  return (run) => log.rowsOfStatement(run).some((row) => matches(log.previewOf(row)));
}

/** The last run that has thrown, or else printed, or else the last one. A statement comes before a callback within it. */
export function chooseRun(log: ValueLog, runs: readonly ValueIndex[]): ValueIndex | undefined {
  const compared = runs.slice(-maxComparedRuns);
  const isInline = (run: ValueIndex): boolean => log.spotOf(run).siblings[0].line === log.spotOf(run).line;
  return (
    compared.findLast((run) => hasThrown(log, run)) ??
    compared.findLast((run) => hasPrinted(log, run)) ??
    compared.findLast((run) => !isInline(run)) ??
    runs.at(-1)
  );
}

/** Whether a run has thrown or printed. */
export function isSymptom(log: ValueLog, run: ValueIndex): boolean {
  return hasThrown(log, run) || hasPrinted(log, run);
}

/** A call that has its arguments and no result has not returned. */
function hasThrown(log: ValueLog, run: ValueIndex): boolean {
  const last = log.rowsOfStatement(run).findLast((row) => log.spotOf(row).role !== 'caught');
  return last !== undefined && ['argument', 'holder', 'thrown', 'awaited'].includes(log.spotOf(last).use);
}

function hasPrinted(log: ValueLog, run: ValueIndex): boolean {
  const { trace, rows } = log;
  const end = rows.nextEvent[log.rowsOfStatement(run).at(-1) ?? run];
  for (let event = Math.max(rows.nextEvent[run], end - maxEventsOfCall); event < end; event++)
    if (isOutput(trace, event) && threadOfEvent(trace, event) === log.threadOf(run)) return true;
  return false;
}

export function isOutput({ events }: Trace, event: EventIndex): boolean {
  const kind = events.detail[event];
  return events.kind[event] === eventCode.mark && (kind === markCode.stdout || kind === markCode.stderr || kind === markCode.console);
}

/** The starts of the calls and passes without records that the task of an event has made before it, and after the row `last`. */
export function missedStartsBefore(log: ValueLog, event: EventIndex, last: ValueIndex): readonly ValueIndex[] {
  const { rows, trace } = log;
  const own = log.rowsOfThread(threadOfEvent(trace, event));
  const start = countBefore(own.length, (at) => own[at] <= last);
  const end = countBefore(own.length, (at) => rows.nextEvent[own[at]] <= event);
  const actor = actorOf(trace, event);
  const isStart = (row: ValueIndex): boolean => log.spotOf(row).role === 'enter' || log.spotOf(row).role === 'pass';
  return Array.from(own.subarray(start, end)).filter((row) => !log.isStep(row) && isStart(row) && rows.task[row] === actor);
}

/** Whether a preview has the text, as the program had it or as a preview spells it. */
export function matcherOf(text: string): (preview: string) => boolean {
  const matchers = [...new Set([text, escapeForPreview(text)])].map(wordMatcherOf);
  return (preview) => matchers.some((matches) => matches(preview));
}

/** Matches only a whole word or number: `15` is neither in `1500` nor in `0.15`. The letter of an escape is no part of a word. */
function wordMatcherOf(text: string): (preview: string) => boolean {
  const escaped = text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  const pattern = new RegExp(
    `${/^\w/.test(text) ? String.raw`(?<!(?<!\\)\w|(?<=\\\\)\w|\d\.|\w\(|… |\*)` : ''}${escaped}${/\w$/.test(text) ? String.raw`(?!\w|\.\d)` : ''}`,
  );
  return (preview) => preview.includes(text) && pattern.test(preview);
}

/** For each line at which the text has appeared, its first row, in order of time. A number within a string counts only if it is nowhere else. */
export function firstRowsWith(log: ValueLog, text: string): readonly ValueIndex[] {
  const { rows, previews } = log.recorded;
  const matches = matcherOf(text);
  const isNumber = !Number.isNaN(Number(text));
  const grades = Uint8Array.from(previews, (preview) => {
    if (!matches(preview)) return 0;
    return isNumber && !matches(preview.replaceAll(/'(?:[^'\\]|\\.)*'/g, '')) ? 1 : 2;
  });
  const [wanted, bySpot] = [grades.includes(2) ? 2 : 1, new Map<number, ValueIndex>()];
  for (let row = 0; row < rows.count; row++)
    if (grades[rows.preview[row]] === wanted && !bySpot.has(rows.spot[row])) bySpot.set(rows.spot[row], row);
  const byLine = Map.groupBy([...bySpot.values()].sort(byTime(log)), (row) => `${log.spotOf(row).line} ${log.spotOf(row).file}`);
  return Array.from(byLine.values(), ([first]) => first);
}
