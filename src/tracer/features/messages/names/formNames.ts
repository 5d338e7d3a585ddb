// Finds the name and the values of an HTTP request whose body is a form, as in `type=vote&term=2`.

import { attempt } from '../../../../model/attempt.ts';
import type { NodeState } from '../../../../model/trace/nodes.ts';
import { textOf } from './jsonNames.ts';
import { type MessageNames, places } from './messageNames.ts';

const contentType = '\ncontent-type: application/x-www-form-urlencoded';
const [ampersand, equalsSign, carriageReturn] = [0x26, 0x3d, 0x0d];

// Captured at startup, because the program may replace it.
const decode = decodeURIComponent;

/** `end`: of the header. */
export function announcesForm(head: Uint8Array, end: number): boolean {
  for (let start = 0; start + contentType.length <= end; start++) {
    let at = 0;
    while (at < contentType.length && (head[start + at]! | 0x20) === (contentType.charCodeAt(at) | 0x20)) at++;
    if (at === contentType.length) return true;
  }
  return false;
}

/** `isCut`: the body may go on after `end`, so that its last value is not known. Empty if it has no name. */
export function nameInForm(head: Uint8Array, start: number, end: number, isCut: boolean, names: MessageNames): string {
  for (let key = start, sign = -1, at = start; at < end || (at === end && !isCut); at++) {
    const isLast = at === end || head[at] === carriageReturn;
    if (!isLast && head[at] === equalsSign && sign < key) sign = at;
    if (!isLast && head[at] !== ampersand) continue;
    const field = sign > key ? names.fields.at(head, key, sign) : undefined;
    if (
      (field && names.offer(field, names.reads(field, places.top) ? scalarOf(textOf(head, sign + 1, at)) : undefined, places.top)) ||
      isLast
    )
      break;
    key = at + 1;
  }
  return names.chosen();
}

/** A form has only texts, so a number or a flag is known by how it is written. */
function scalarOf(encoded: string): NodeState[string] | undefined {
  const text = attempt(() => decode(encoded.replaceAll('+', ' ')));
  if (!text) return undefined;
  return text === 'true' || text === 'false' ? text === 'true' : `${+text}` === text ? +text : text;
}
