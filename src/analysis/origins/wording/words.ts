// The names of values, places and calls in the steps of an answer.

import { type TextValue, type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { shortLocation } from '../../../model/trace/sourceLocation.ts';
import type { FrameIndex, ValueIndex } from '../../../model/trace/values.ts';
import { topLevelName } from '../../../model/userCode.ts';
import { callLabel, shortPreview } from '../../values/callLabels.ts';
import type { Change } from '../../values/places.ts';
import type { ValueLog } from '../../values/valueLog.ts';
import type { RelatedRow } from '../origin.ts';
import { argumentsAmong, inputsOf } from '../slice/operands.ts';

const maxListed = 4;

export function at(log: ValueLog, row: ValueIndex): string {
  return shortLocation(log.locationOf(row));
}

export function valueAt(log: ValueLog, row: ValueIndex, room = 80): string {
  return shortPreview(log.previewOf(row), room);
}

/** The expression, with the key that it had: `totals['a']`, `cache.get(12)`. */
export function nameAt(log: ValueLog, row: ValueIndex): string {
  const { name, keySpot, role, key, memberKey } = log.spotOf(row);
  const keyRow = role !== 'call' || key === 'get' || key === 'has' ? log.operandAt(row, keySpot) : -1;
  if (keyRow < 0) return name || (/^\D/.test(memberKey) ? memberKey.replace('…', '') : '');
  return name.replace(/(?<=[[(])[^[\]()]*(?=[\])]$)/, () => valueAt(log, keyRow, 30));
}

/** The first sentence of a step. */
export function was(log: ValueLog, row: ValueIndex): TranslatableText {
  const name = nameAt(log, row);
  return name === ''
    ? translatableText('The value at {0} was {1}.', at(log, row), valueAt(log, row))
    : translatableText('{0} was {1} at {2}.', name, valueAt(log, row), at(log, row));
}

/** `a = 1, b = 2` */
export function listValues(log: ValueLog, rows: readonly ValueIndex[], room = 40): string {
  const texts = [...new Set(rows.map((row) => [nameAt(log, row), valueAt(log, row, room)].filter(Boolean).join(' = ')))];
  return [...texts.slice(0, maxListed), ...(texts.length > maxListed ? ['…'] : [])].join(', ');
}

export function nameOfFrame(log: ValueLog, frame: FrameIndex): TextValue {
  return log.functionOf(frame).name === topLevelName ? translatableText('top-level code') : callLabel(log, frame);
}

export function callAt(log: ValueLog, row: ValueIndex): TextValue {
  return nameOfFrame(log, log.rows.frame[row]);
}

/** `cache.set('a', 1)`. A text that stands in the source has no record, and is left out. */
export function callText(log: ValueLog, call: ValueIndex): string {
  const args = argumentsAmong(log, inputsOf(log, call));
  const texts = args.flatMap((row, index) => {
    const isAfterGap = log.spotOf(row).position > (index === 0 ? 0 : log.spotOf(args[index - 1]).position) + 1;
    return [...(isAfterGap ? ['…'] : []), valueAt(log, row, 50)];
  });
  return log.spotOf(call).name.replace(/\(…\)$/, (all) => (texts.length === 0 ? all : `(${texts.join(', ')})`));
}

/** A change as code: `order.total = 5`, `items.push('a')`. */
export function changeText(log: ValueLog, { row, kind }: Change): string {
  const { method, receiver, callFirst, use, memberKey } = log.spotOf(row);
  if (kind === 'member') return use === 'member' ? `${memberKey}: ${valueAt(log, row)}` : `...${nameAt(log, row) || valueAt(log, row)}`;
  if (method === '' && kind === 'other') return callText(log, row);
  if (method === '') return kind === 'delete' ? `delete ${nameAt(log, row)}` : `${nameAt(log, row)} = ${valueAt(log, row)}`;
  const holder = log.operandAt(row, receiver);
  const parts = use === 'argument' ? log.outermost([...log.operandsOf(row, callFirst), row]) : [row];
  const args = parts.filter((each) => each !== holder).map((each) => `${use === 'argument' ? '' : '...'}${valueAt(log, each, 50)}`);
  const name = nameAt(log, holder) || valueAt(log, holder, 20);
  return method === 'assign'
    ? `Object.assign(${[name, ...args].join(', ')})`
    : `${name}.${method}(${args.join(', ') || (kind === 'insert' ? '…' : '')})`;
}

export function related(log: ValueLog, row: ValueIndex, message: TranslatableText): readonly RelatedRow[] {
  return row < 0 ? [] : [{ message, location: log.locationOf(row), row }];
}

/** Many calls can write through one small function. */
export function callerOf(log: ValueLog, row: ValueIndex): readonly RelatedRow[] {
  const caller = log.frames.calledAt[log.rows.frame[row]];
  return related(log, caller, translatableText('{0} is called from here.', callLabel(log, log.rows.frame[row], 100)));
}
