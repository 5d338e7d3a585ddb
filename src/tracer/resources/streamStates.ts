// Reads the state of three families of streams: those of Node.js and its copies (readable-stream, through2), streamx and minipass.

import { dataProperty, definerOf, getSymbolProperty } from '../base/properties.ts';
import {
  closed,
  countOfEmitter,
  type Fill,
  idle,
  isFullAndUnread,
  minExcess,
  type ObstacleState,
  type ReadState,
  type ResourceState,
  streamState,
} from './states.ts';

export type Side = '_readableState' | '_writableState';

export interface Family {
  /** Undefined unless the buffer is far above its mark. Runs after each write that returns false. */
  excessOf(stream: object, side: Side): Fill | undefined;
  /** What is waiting to be written. */
  backlogOf(stream: object): number;
  obstacleOf(stream: object): ObstacleState;
  readonly stateOf: ReadState;
}

type Sides<State> = Readonly<Record<Side, State>>;

/** Undefined if the instances are no streams. */
export function familyOf(prototype: object): Family | undefined {
  if (definerOf(prototype, 'bufferLength') !== undefined && definerOf(prototype, 'emittedEnd') !== undefined) return minipass;
  if (definerOf(prototype, '_write') === undefined && definerOf(prototype, '_read') === undefined) return undefined;
  return definerOf(prototype, '_predestroy') === undefined ? node : streamx;
}

function hasListener(emitter: object, event: string): boolean {
  return countOfEmitter(emitter, event) > 0;
}

const node: Family = {
  stateOf: stateOfNodeStream,
  excessOf(stream, side) {
    const { length, highWaterMark, objectMode } =
      (stream as Sides<{ length: number; highWaterMark: number; objectMode: boolean }>)[side] ?? {};
    if (!(length > minExcess * highWaterMark)) return undefined;
    return { size: length, mark: highWaterMark, isObjects: objectMode, isReadable: side === '_readableState' };
  },
  backlogOf: (stream) => streamState(stream, '_writableState')?.length ?? 0,
  obstacleOf(stream) {
    const state = streamState(stream, '_writableState');
    const output = streamState(stream, '_readableState');
    if (state === undefined || state.finished || state.destroyed || output?.destroyed) return 'done';
    if (!state.writing) return 'none';
    // The last write harms only code that waits for the end. Each pipe adds a listener of both events.
    const isAwaited = state.ended && countOfEmitter(stream, 'finish') > countOfEmitter(stream, 'unpipe');
    const stuck = isAwaited || state.bufferedRequestCount ? 'stuckWrite' : 'none';
    if (output === undefined) return stuck;
    // A transform stream keeps the callback until its output is read. The two sides of other duplex streams are independent.
    const isTransforming = dataProperty(dataProperty(stream, '_transformState'), 'transforming');
    const held = getSymbolProperty(stream, 'kCallback');
    if (isTransforming === undefined && held === undefined) return 'none';
    // One that was read in part is usually meant to be. zlib also keeps the callback within a chunk.
    if (output.length >= output.highWaterMark && output.length > 0)
      return isFullAndUnread(stream) && !output.dataEmitted ? 'unreadTransform' : 'none';
    return isTransforming === true || held === null ? stuck : 'none';
  },
};

/** The amount is in bytes; 0 for objects. */
function stateOfNodeStream(stream: object, writes: number): ResourceState {
  const output = streamState(stream, '_readableState');
  const input = streamState(stream, '_writableState');
  if (output?.destroyed || input?.destroyed || ((output?.endEmitted ?? true) && (input?.finished ?? true))) return closed;
  if (output !== undefined && output.length > 0 && output.flowing !== true && !hasListener(stream, 'readable')) {
    const amount = output.objectMode ? 0 : output.length;
    if (!hasListener(stream, 'data')) return { step: 'unread', amount };
    // A pipe pauses its source while its target is full, which is the state of the target.
    if (!output.pipes?.length) return { step: 'paused', amount };
  }
  if (input?.writing) return { step: 'writing', amount: input.objectMode ? 0 : input.length };
  const descriptor = dataProperty(stream, 'fd');
  if (typeof descriptor === 'number') return descriptor > 2 ? { step: 'open', amount: 0 } : idle;
  // A socket is listed with the handles, and nobody ends the output of a worker.
  const isOwn = !('setTimeout' in stream) && getSymbolProperty(stream, 'kPort') === undefined;
  return writes > 0 && input?.ended === false && isOwn ? { step: 'unended', amount: 0 } : idle;
}

interface StreamxState {
  readonly buffered: number;
  readonly highWaterMark: number;
  readonly queue: { readonly length: number };
  readonly pipeTo?: unknown;
}

const streamx: Family = {
  stateOf(stream) {
    const output = (stream as Sides<StreamxState | null>)._readableState;
    if ((stream as { destroyed: boolean }).destroyed) return closed;
    const hasReader = output?.pipeTo || hasListener(stream, 'data') || hasListener(stream, 'readable');
    return output?.buffered && !hasReader ? { step: 'unread', amount: 0 } : idle;
  },
  // It counts each object as 1024 bytes.
  excessOf(stream, side) {
    const { buffered, highWaterMark, queue } = (stream as Sides<StreamxState>)[side];
    if (!(buffered > minExcess * highWaterMark)) return undefined;
    const unit = buffered === queue.length * 1024 ? 1024 : 1;
    return { size: buffered / unit, mark: Math.ceil(highWaterMark / unit), isObjects: unit > 1, isReadable: side === '_readableState' };
  },
  backlogOf: (stream) => (stream as Sides<StreamxState | null>)._writableState?.buffered ?? 0,
  obstacleOf(stream) {
    const transform = dataProperty(stream, '_transformState');
    if (transform === undefined || (stream as { destroyed: boolean }).destroyed) return 'done';
    const hasReader =
      (stream as Sides<StreamxState>)._readableState.pipeTo || hasListener(stream, 'data') || hasListener(stream, 'readable');
    if (hasReader) return 'done';
    // It keeps a chunk there while its output is full.
    return dataProperty(transform, 'data') === null ? 'none' : 'unreadTransform';
  },
};

interface Minipass {
  readonly bufferLength: number;
  readonly objectMode: boolean;
  readonly flowing: boolean;
  readonly paused: boolean;
  readonly destroyed: boolean;
  readonly emittedEnd: boolean;
}

/** It has no mark: every write returns false unless the stream flows. */
const minipass: Family = {
  stateOf(stream) {
    const { bufferLength, objectMode, flowing, destroyed, emittedEnd } = stream as Minipass;
    if (destroyed || emittedEnd) return closed;
    return bufferLength > 0 && !flowing && !hasListener(stream, 'readable')
      ? { step: 'unread', amount: objectMode ? 0 : bufferLength }
      : idle;
  },
  excessOf(stream) {
    const { bufferLength, objectMode, paused } = stream as Minipass;
    // Filling one before it gets its reader is its normal use.
    return paused && bufferLength > minExcess ? { size: bufferLength, mark: 0, isObjects: objectMode, isReadable: false } : undefined;
  },
  backlogOf: (stream) => (stream as Minipass).bufferLength,
  obstacleOf(stream) {
    const { bufferLength, flowing, paused, destroyed } = stream as Minipass;
    if (flowing || paused || destroyed) return 'done';
    return bufferLength > 0 && hasListener(stream, 'drain') && !hasListener(stream, 'readable') ? 'unreadTransform' : 'none';
  },
};

/** For a stream with a listener of its end. */
export function stateOfAwaitedEnd(stream: object): ObstacleState {
  const state = streamState(stream, '_readableState');
  if (state?.flowing !== null || state.endEmitted || state.dataEmitted || !hasListener(stream, 'end')) return 'done';
  if (state.destroyed) return 'abandoned';
  // A source that is never asked for data has none.
  const isSource = streamState(stream, '_writableState') === undefined;
  return isSource || state.length > 0 || state.ended ? 'unreadStream' : 'none';
}
