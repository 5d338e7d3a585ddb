// Determines the location in shared memory that a call of Atomics refers to, without running code of the program.

import { util } from '../patching/nodeUtil.ts';
import type { SharedBuffers } from './sharedBuffers.ts';

const { types } = util;

type WaitableArray = Int32Array | BigInt64Array;
type Getter<Value> = (this: object) => Value;

const prototype = Object.getPrototypeOf(Int8Array.prototype) as object;
const bufferOf = getter<unknown>('buffer');
const byteOffsetOf = getter<number>('byteOffset');
const lengthOf = getter<number>('length');

function getter<Value>(name: string): Getter<Value> {
  return Object.getOwnPropertyDescriptor(prototype, name)!.get as Getter<Value>;
}

export interface SharedLocation {
  readonly array: WaitableArray;
  readonly index: number;
  /** The buffer's id in this segment. */
  readonly buffer: number;
  /** The offset in the buffer, in bytes. */
  readonly offset: number;
}

/**
 * The location that `Atomics.wait(array, index, …)` refers to. Undefined if the memory is not shared, or if `index` is not a
 * number or string.
 */
export function findSharedLocation(array: unknown, index: unknown, buffers: SharedBuffers): SharedLocation | undefined {
  if (!types.isInt32Array(array) && !types.isBigInt64Array(array)) return undefined;
  const at = typeof index === 'string' ? Number(index) : (index ?? 0);
  if (typeof at !== 'number') return undefined;
  const wholeIndex = Math.trunc(at) || 0;
  if (wholeIndex < 0 || wholeIndex >= Reflect.apply(lengthOf, array, [])) return undefined;
  const buffer: unknown = Reflect.apply(bufferOf, array, []);
  if (!types.isSharedArrayBuffer(buffer)) return undefined;
  const width = types.isInt32Array(array) ? 4 : 8;
  return { array, index: wholeIndex, buffer: buffers.idOf(buffer), offset: Reflect.apply(byteOffsetOf, array, []) + wholeIndex * width };
}
