// Lists the arguments, values and result of a call, line by line.

import { nameAt } from '../../analysis/origins/wording/words.ts';
import { callLabelWithResult, shortPreview } from '../../analysis/values/callLabels.ts';
import { rowBehind } from '../../analysis/values/flows.ts';
import { type ValueLog, valueLogOf } from '../../analysis/values/valueLog.ts';
import { framesIn } from '../../layout/calls/callInputs.ts';
import type { SpotRole } from '../../model/facts/spots.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import type { FrameIndex, ValueIndex } from '../../model/trace/values.ts';
import { topLevelName } from '../../model/userCode.ts';
import type { CallValues, LineValues, ShownCall, ShownValue, ValueAddress, ValueSubject } from '../../protocol/values.ts';
import { t } from '../../text/translate.ts';
import { checkSelection } from '../checkSelection.ts';
import { taskOf } from '../locate.ts';
import type { OpenTrace } from '../openTrace.ts';

/** A selected call also shows the values of the synchronous calls within it, of which a loop can make thousands. */
const maxCalls = 30;
const maxReadRows = 20_000;
const maxValuesOfLine = 8;
const shortRoom = 30;
const writes: readonly SpotRole[] = ['parameter', 'declaration', 'item', 'caught', 'setVariable', 'setField'];
const reads: readonly SpotRole[] = ['variable', 'field', 'import'];

/** Null if the subject has no recorded call. */
export function callValuesOf(open: OpenTrace, subject: ValueSubject): CallValues | null {
  const log = valueLogOf(open.index.trace);
  if (log === null) return null;
  const { frames, row } = findCalls(open, log, subject);
  const read = mainFirst(log, frames).map((frame) => showCall(log, frame, row));
  const calls = read.filter(({ lines }) => lines.length > 0);
  if (calls.length === 0) return null;
  const files = new Set(calls.flatMap(({ lines }) => lines.map(({ file }) => file)));
  return {
    numbering: open.origin.numbering,
    calls,
    omittedCalls: frames.length - read.length,
    files: Array.from(files, (file) => ({ file, key: log.recorded.files.get(file) ?? null })),
    startedAt: log.trace.header.startedAt,
  };
}

/** The top-level code of all files is one task. That of the entry point ends last, after its imports. */
function mainFirst(log: ValueLog, frames: Int32Array | FrameIndex[]): readonly FrameIndex[] {
  const first = Array.from(frames.slice(0, maxCalls));
  if (first.length === 0 || !isTopLevel(log, first[0])) return first;
  let main = first[0];
  for (const frame of frames) if (isTopLevel(log, frame) && log.frames.last[frame] > log.frames.last[main]) main = frame;
  return [main, ...first.filter((frame) => frame !== main)];
}

function isTopLevel(log: ValueLog, frame: FrameIndex): boolean {
  return log.functionOf(frame).name === topLevelName;
}

export function isLoaded({ origin, index }: OpenTrace, { row, numbering }: ValueAddress): boolean {
  return numbering === origin.numbering && row < (index.trace.values?.rows.count ?? 0);
}

/** `row`: the moment of interest; −1 for the end of the calls. */
function findCalls(open: OpenTrace, log: ValueLog, subject: ValueSubject): { frames: Int32Array | FrameIndex[]; row: ValueIndex } {
  const around = (row: ValueIndex) => ({ frames: log.rows.frame[row] >= 0 ? [log.rows.frame[row]] : [], row });
  if (subject.kind === 'row') return around(isLoaded(open, subject) ? subject.row : -1);
  const item = checkSelection(log.trace, subject.item);
  if (item.kind === 'event') return around(rowBehind(log, item.index));
  if (item.kind === 'message') return around(rowBehind(log, log.trace.messages.send[item.index]));
  const task = item.kind === 'span' ? -1 : taskOf(open.index, item);
  return { frames: task < 0 ? [] : framesIn(log, task, item.kind === 'slice' ? item.index : -1), row: -1 };
}

/** Reads backward from the statement of `until`, so that each line of a loop has the values of one pass: its last. */
function showCall(log: ValueLog, frame: FrameIndex, until: ValueIndex): ShownCall {
  const byLine = new Map<string, { readonly pass: number; readonly rows: ValueIndex[] }>();
  let pass = 0;
  const add = (row: ValueIndex): void => {
    const { file, line, role } = log.spotOf(row);
    const found = byLine.get(`${line} ${file}`) ?? { pass, rows: [] };
    if (found.pass === pass || role === 'parameter') found.rows.unshift(row);
    byLine.set(`${line} ${file}`, found);
  };
  let at = until < 0 ? log.frames.last[frame] : (log.rowsOfStatement(log.statementOf(until)).at(-1) ?? until);
  for (let count = 0; at >= 0 && count < maxReadRows; at = log.rows.previous[at], count++) {
    if (log.spotOf(at).role === 'pass') pass++;
    else if (isListed(log, at)) add(at);
  }
  if (at >= 0) log.parametersOf(frame).toReversed().forEach(add);
  const lines = Array.from(byLine.values(), ({ rows }) => showLine(log, rows)).sort((a, b) => a.line - b.line);
  const file = baseName(log.functionOf(frame).file);
  const title = isTopLevel(log, frame) ? t('{0} in {1}', t('top-level code'), file) : callLabelWithResult(log, frame);
  return { title, lines, isCut: at >= 0 };
}

function keywordOf(log: ValueLog, row: ValueIndex): string | null {
  const { use } = log.spotOf(row);
  return use === 'returned' ? 'return' : use === 'thrown' ? 'throw' : null;
}

function isMade(log: ValueLog, row: ValueIndex): boolean {
  return writes.includes(log.spotOf(row).role) || keywordOf(log, row) !== null;
}

/** The previews of holders and of awaited objects have no members, and functions say nothing. */
function isListed(log: ValueLog, row: ValueIndex): boolean {
  const { role, use } = log.spotOf(row);
  if (!log.hasValue(row) || (log.shapeOf(row) === 'function' && role !== 'parameter')) return false;
  return isMade(log, row) || (reads.includes(role) && use !== 'holder' && use !== 'awaited');
}

/** What the line has made comes before what it has read. Of one name, the last value counts. */
function showLine(log: ValueLog, rows: readonly ValueIndex[]): LineValues {
  const { file, line } = log.spotOf(rows[0]);
  const byName = new Map(rows.map((row) => [keywordOf(log, row) ?? nameAt(log, row), row]));
  const isParameter = (row: ValueIndex): boolean => log.spotOf(row).role === 'parameter';
  for (const row of rows.filter(isParameter)) byName.set(nameAt(log, row), row);
  const values = Array.from(byName, ([name, row]) => ({ ...showValue(log, row), name }))
    .sort((a, b) => Number(isMade(log, b.row)) - Number(isMade(log, a.row)))
    .filter(({ row }, at) => at < maxValuesOfLine || isMade(log, row));
  return { file, line, statement: log.statementOf(rows.at(-1)!), values };
}

export function showValue(log: ValueLog, row: ValueIndex): ShownValue {
  const text = log.previewOf(row);
  return { row, name: nameAt(log, row), text, shortText: shortPreview(text, shortRoom), isObject: hasHistory(log, row) };
}

export function hasHistory(log: ValueLog, row: ValueIndex): boolean {
  return log.objectOf(row) !== 0 && log.shapeOf(row) !== 'function' && log.shapeOf(row) !== 'promise';
}
