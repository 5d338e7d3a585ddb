// Names a call by its inputs and its result: `placeOrder({ id: 12, … }) → 1500`.

import { entryOf } from '../../model/entryOf.ts';
import type { FrameIndex } from '../../model/trace/values.ts';
import { topLevelName } from '../../model/userCode.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { ValueLog } from './valueLog.ts';

/** Arguments that are longer than this together can't be read as a name, however they are cut. */
const maxInputsLength = 56;
/** So many calls of a function decide which argument tells them apart. */
const comparedCalls = 100;

/** `room`: about so many characters for all arguments. If they need far more, one that differs names the call: `serve('soup')`. */
export function callLabel(log: ValueLog, frame: FrameIndex, room = 30): string {
  const { name } = log.functionOf(frame);
  const inputs = inputsOf(log, frame);
  if (name === topLevelName || (inputs.length === 0 && name.endsWith(')'))) return name;
  const all = inputs.map((input) => shortInput(input, room / inputs.length));
  const limit = Math.max(room, maxInputsLength);
  if (all.join(', ').length <= limit) return `${name}(${all.join(', ')})`;
  const telling = inputs[tellingPosition(log, frame)];
  if (telling !== undefined) return `${name}(${shortInput(telling, room)})`;
  return `${name}(${all.map((input) => (input.length > limit ? input.replace(/^(\w+) \{.*/s, '$1 { … }') : input)).join(', ')})`;
}

const tellingPositions = oncePerTrace((_: ValueLog) => new Map<number, number>());

/** Of the first argument that tells the calls of a function apart as well as all do; −1 if there is none, or the calls are alike. */
function tellingPosition(log: ValueLog, frame: FrameIndex): number {
  const spot = log.rows.spot[log.frames.first[frame]];
  return entryOf(tellingPositions(log), spot, () => {
    const starts = Array.from(log.rowsOfSpot(spot).subarray(0, comparedCalls)).filter((row) => log.shapeOf(row) !== 'missed');
    const calls = starts.map((row) => inputsOf(log, log.rows.frame[row]).map((input) => shortInput(input, 0)));
    const distinct = new Set(calls.map(String)).size;
    return distinct < 2 ? -1 : calls[0].findIndex((_, at) => new Set(calls.map((inputs) => inputs[at])).size === distinct);
  });
}

function shortInput(input: string, room: number): string {
  return requestLine(input) ?? shortPreview(input, room);
}

function inputsOf(log: ValueLog, frame: FrameIndex): readonly string[] {
  const byPosition = Map.groupBy(log.parametersOf(frame), (row) => log.spotOf(row).position);
  const inputs = Array.from(byPosition.values(), (rows) => {
    const isWhole = rows.length === 1 && ['', '…'].includes(log.spotOf(rows[0]).memberKey);
    return isWhole ? log.previewOf(rows[0]) : `{ ${rows.map((row) => `${log.spotOf(row).name}: ${log.previewOf(row)}`).join(', ')} }`;
  });
  while (inputs.at(-1) === 'undefined') inputs.pop();
  return inputs;
}

/** `PUT /orders/12` for the preview of an HTTP request, whose first member would not tell it from the others. */
function requestLine(preview: string): string | undefined {
  return /^\w+ \{ method: '(\w+)', url: '([^']*)' \}$/.exec(preview)?.slice(1).join(' ');
}

/** As {@link callLabel}, with what the call has returned. */
export function callLabelWithResult(log: ValueLog, frame: FrameIndex, room = 30): string {
  const result = log.resultOf(frame);
  const isShown = result >= 0 && log.spotOf(result).use === 'returned' && log.shapeOf(result) !== 'promise';
  return `${callLabel(log, frame, room)}${isShown ? ` → ${shortPreview(log.previewOf(result), room)}` : ''}`;
}

/** A shorter text would not tell two calls apart. */
const minTextLength = 24;
const closers: Readonly<Record<string, string>> = { '{': ' }', '[': ']', '(': ')' };

/** Cuts a preview after a member. It keeps the first one, however long that is. */
export function shortPreview(preview: string, room: number): string {
  const textRoom = Math.max(room, minTextLength);
  if (preview.length <= room + 4) return preview;
  if (preview[0] === "'") return preview.length <= textRoom + 2 ? preview : `${preview.slice(0, textRoom).replace(/\\+$/, '')}…'`;
  const open: { readonly closer: string; lastComma: number }[] = [];
  let [cut, around] = [-1, open.slice()];
  for (const { 0: token, index } of preview.matchAll(/'(?:[^'\\]|\\.)*'|[[\]{}(),]/g)) {
    if (token in closers) open.push({ closer: closers[token], lastComma: -1 });
    else if (token !== ',' && token[0] !== "'") open.pop();
    if (token !== ',' || open.length === 0) continue;
    open.at(-1)!.lastComma = index;
    if (index <= room || cut < 0) [cut, around] = [index, open.toReversed()];
  }
  return cut < 0
    ? preview
    : preview.slice(0, cut) + around.map(({ closer, lastComma }) => `${lastComma >= cut ? ', …' : ''}${closer}`).join('');
}
