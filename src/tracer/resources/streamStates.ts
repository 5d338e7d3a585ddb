// Reads the state of three families of streams: those of Node.js and its copies (readable-stream, through2), streamx and minipass.

import type { ThingStep } from '../../model/kinds/thingKinds.ts';
import { dataProperty, definerOf, getSymbolProperty } from '../base/properties.ts';
import {
  closed,
  countOfEmitter,
  type Fill,
  isFullAndUnread,
  minExcess,
  type ObstacleState,
  type ReadState,
  type ResourceState,
  type StreamState,
  streamState,
} from './states.ts';

export type Side = '_readableState' | '_writableState';

export interface Family {
  /** Undefined unless the buffer is far above its mark. Runs after each write that returns false. */
  excessOf(stream: object, side: Side): Fill | undefined;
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
};

/** The amount is in bytes; 0 for objects. */
function stateOfNodeStream(stream: object): ResourceState {
  const output = streamState(stream, '_readableState');
  const input = streamState(stream, '_writableState');
  if (output?.destroyed || input?.destroyed || ((output?.endEmitted ?? true) && (input?.finished ?? true))) return closed;
  const step = stepOfOutput(stream, output) ?? stepOfInput(stream, input);
  const buffer = step === 'writing' ? input : step === 'unread' || step === 'paused' ? output : undefined;
  const obstacle = input === undefined || input.finished ? 'done' : input.writing ? obstacleOfWrite(stream, input, output) : 'none';
  return { step, amount: buffer === undefined || buffer.objectMode ? 0 : buffer.length, obstacle, backlog: input?.length ?? 0 };
}

function stepOfOutput(stream: object, output: StreamState | undefined): ThingStep | undefined {
  if (!output?.length || output.flowing === true || hasListener(stream, 'readable')) return undefined;
  if (!hasListener(stream, 'data')) return 'unread';
  // A pipe pauses its source while its target is full, which is the state of the target.
  return output.pipes?.length ? undefined : 'paused';
}

function stepOfInput(stream: object, input: StreamState | undefined): ThingStep {
  if (input?.writing) return 'writing';
  const descriptor = dataProperty(stream, 'fd');
  if (typeof descriptor === 'number') return descriptor > 2 ? 'open' : 'idle';
  // A socket is listed with the handles, and nobody ends the output of a worker.
  return input?.ended === false && !('setTimeout' in stream) && getSymbolProperty(stream, 'kPort') === undefined ? 'unended' : 'idle';
}

function obstacleOfWrite(stream: object, input: StreamState, output: StreamState | undefined): ObstacleState {
  // The last write harms only code that waits for the end. Each pipe adds a listener of both events.
  const isAwaited = input.ended && countOfEmitter(stream, 'finish') > countOfEmitter(stream, 'unpipe');
  const stuck = isAwaited || input.bufferedRequestCount ? 'stuckWrite' : 'none';
  if (output === undefined) return stuck;
  // A transform stream keeps the callback until its output is read. The two sides of other duplex streams are independent.
  const isTransforming = dataProperty(dataProperty(stream, '_transformState'), 'transforming');
  const held = getSymbolProperty(stream, 'kCallback');
  if (isTransforming === undefined && held === undefined) return 'none';
  // One that was read in part is usually meant to be. zlib also keeps the callback within a chunk.
  if (output.length >= output.highWaterMark && output.length > 0)
    return isFullAndUnread(stream) && !output.dataEmitted ? 'unreadTransform' : 'none';
  return isTransforming === true || held === null ? stuck : 'none';
}

interface StreamxState {
  readonly buffered: number;
  readonly highWaterMark: number;
  readonly queue: { readonly length: number };
  readonly pipeTo?: unknown;
}

const streamx: Family = {
  stateOf(stream) {
    const { _readableState: output, _writableState: input } = stream as Sides<StreamxState | null>;
    if ((stream as { destroyed: boolean }).destroyed) return closed;
    const hasReader = output?.pipeTo || hasListener(stream, 'data') || hasListener(stream, 'readable');
    const transform = dataProperty(stream, '_transformState');
    // It keeps a chunk there while its output is full.
    const obstacle = transform === undefined || hasReader ? 'done' : dataProperty(transform, 'data') === null ? 'none' : 'unreadTransform';
    return { step: output?.buffered && !hasReader ? 'unread' : 'idle', amount: 0, obstacle, backlog: input?.buffered ?? 0 };
  },
  // It counts each object as 1024 bytes.
  excessOf(stream, side) {
    const { buffered, highWaterMark, queue } = (stream as Sides<StreamxState>)[side];
    if (!(buffered > minExcess * highWaterMark)) return undefined;
    const unit = buffered === queue.length * 1024 ? 1024 : 1;
    return { size: buffered / unit, mark: Math.ceil(highWaterMark / unit), isObjects: unit > 1, isReadable: side === '_readableState' };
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
    const { bufferLength, objectMode, flowing, paused, destroyed, emittedEnd } = stream as Minipass;
    if (destroyed || emittedEnd) return closed;
    const isUnread = bufferLength > 0 && !flowing && !hasListener(stream, 'readable');
    const obstacle = flowing || paused ? 'done' : isUnread && hasListener(stream, 'drain') ? 'unreadTransform' : 'none';
    return { step: isUnread ? 'unread' : 'idle', amount: isUnread && !objectMode ? bufferLength : 0, obstacle, backlog: bufferLength };
  },
  excessOf(stream) {
    const { bufferLength, objectMode, paused } = stream as Minipass;
    // Filling one before it gets its reader is its normal use.
    return paused && bufferLength > minExcess ? { size: bufferLength, mark: 0, isObjects: objectMode, isReadable: false } : undefined;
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
