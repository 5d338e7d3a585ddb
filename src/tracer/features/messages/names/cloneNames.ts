// Finds the name in the first bytes of a message in the format of V8, as IPC with `serialization: 'advanced'` has it.

import type { NodeState } from '../../../../model/trace/nodes.ts';
import { type MessageNames, places, textsOfList } from './messageNames.ts';
import { nameInPacket } from './packetNames.ts';

const textTag = 0x22;
// Captured at startup, because the program may replace it.
const { fromCharCode } = String;

/** Reads the fields up to the first one that is not a scalar. */
export function nameInClone(head: Uint8Array, length: number, names: MessageNames): string {
  // After the version: `A` and a length for an array, `o` for an object, `"` for a text.
  if (head[2] === textTag && head[3]! < 0x80 && names.isThorough) return nameInPacket(head.subarray(4), length - 4, names);
  if (head[2] === 0x41 && head[3]! < 0x80) {
    let texts = 0;
    for (let at = 4; texts < textsOfList && at < length && head[at] === textTag; at = skipScalar(head, at, length)) texts++;
    const first = texts < textsOfList ? scalarAt(head, 4, length) : undefined;
    return typeof first === 'string' && names.firstElements.accepts(first) ? first : '';
  }
  for (let at = 3; head[2] === 0x6f && at + 1 < length && head[at] === textTag;) {
    const value = at + 2 + head[at + 1]!;
    if (value >= length) break;
    const field = names.fields.at(head, at + 2, value);
    if (names.offer(field, field.isRead ? scalarAt(head, value, length) : undefined, places.top)) break;
    at = skipScalar(head, value, length);
  }
  return names.chosen();
}

/** Undefined unless it is a flag, null, an integer or a short text in Latin-1. */
function scalarAt(head: Uint8Array, at: number, length: number): NodeState[string] | undefined {
  const tag = fromCharCode(head[at]!);
  const end = skipScalar(head, at, length);
  if (end >= length) return undefined;
  if (tag === 'T' || tag === 'F' || tag === '0') return tag === '0' ? null : tag === 'T';
  if (tag === 'I') {
    let zigzag = 0;
    for (let each = end - 1; each > at; each--) zigzag = zigzag * 128 + (head[each]! & 0x7f);
    return zigzag % 2 === 0 ? zigzag / 2 : -(zigzag + 1) / 2;
  }
  if (tag !== '"') return undefined;
  let text = '';
  for (let each = at + 2; each < end; each++) text += fromCharCode(head[each]!);
  return text;
}

/** Returns `length` if the value is of another kind. */
function skipScalar(head: Uint8Array, at: number, length: number): number {
  const tag = fromCharCode(head[at]!);
  if (tag === 'T' || tag === 'F' || tag === '0' || tag === '_') return at + 1;
  if (tag === 'N') return at + 9;
  if (tag === '"') return head[at + 1]! < 0x80 ? at + 2 + head[at + 1]! : length;
  if (tag !== 'I' && tag !== 'U') return length;
  let end = at + 1;
  while (end < length && head[end]! >= 0x80) end++;
  return end + 1;
}
