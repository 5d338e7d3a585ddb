// Reads the state of web streams.

import { SafeWeakMap } from '../base/intrinsics.ts';
import { dataProperty, getSymbolProperty, isObject } from '../base/properties.ts';
import { closed, idle, type ObstacleState, type ReadState } from './states.ts';

/** No state of web streams is public. */
export function webStateOf(object: unknown, field: string): unknown {
  return isObject(object) ? dataProperty(getSymbolProperty(object, 'kState'), field) : undefined;
}

/** A stream with a reader counts as idle: nothing shows whether that reader is slow or has stopped. */
export const stateOfWebStream: ReadState = (stream) => {
  const state = webStateOf(stream, 'state');
  if (state === 'readable') {
    const queue = webStateOf(webStateOf(stream, 'controller'), 'queue') as { readonly length: number };
    return queue.length > 0 && webStateOf(stream, 'reader') === undefined ? { step: 'unread', amount: 0 } : idle;
  }
  if (state !== 'writable' && state !== 'erroring') return closed;
  if (hasRequest(stream, 'inFlightWriteRequest')) return { step: 'writing', amount: 0 };
  const isEnding = hasRequest(stream, 'closeRequest') || hasRequest(stream, 'inFlightCloseRequest');
  return isEnding ? idle : { step: 'unended', amount: 0 };
};

function hasRequest(writable: object, field: string): boolean {
  return dataProperty(webStateOf(writable, field), 'promise') !== undefined;
}

/** The two sides of each transform stream lead to each other. They are unknown for the transforms that wrap a stream of Node.js. */
export const otherSides: WeakMap<object, object> = new SafeWeakMap();

export function stateOfOutput(readable: object): ObstacleState {
  if (webStateOf(readable, 'reader') !== undefined || webStateOf(readable, 'disturbed') || webStateOf(readable, 'state') !== 'readable')
    return 'done';
  const writable = otherSides.get(readable);
  const isWriting = writable === undefined || hasRequest(writable, 'inFlightWriteRequest');
  return isWriting ? 'unreadTransform' : 'none';
}
