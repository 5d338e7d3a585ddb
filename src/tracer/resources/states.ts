// The states that are read of resources, and the internal fields of Node's emitters and streams that they are read from.

import type { ObstacleKind } from '../../model/facts/observations.ts';
import type { ThingStep } from '../../model/kinds/thingKinds.ts';
import { dataProperty } from '../base/properties.ts';

/** `close` is the last step. */
export interface ResourceState {
  readonly step: ThingStep;
  readonly amount: number;
  /** What would make a stream hang if it lasted, and how much it has to write. */
  readonly obstacle?: ObstacleState;
  readonly backlog?: number;
}

export type ReadState = (subject: object) => ResourceState;

export const idle: ResourceState = { step: 'idle', amount: 0 };
export const closed: ResourceState = { step: 'close', amount: 0 };

/** `none`: there may be an obstacle later. `abandoned`: its victim gave up. */
export type ObstacleState = ObstacleKind | 'none' | 'done' | 'abandoned';
export interface Fill {
  readonly size: number;
  readonly mark: number;
  readonly isObjects: boolean;
  readonly isReadable: boolean;
}

/** A buffer is followed from this multiple of its mark on. */
export const minExcess = 8;

/** The fields used of `ReadableState` and `WritableState`. */
export interface StreamState {
  readonly length: number;
  readonly highWaterMark: number;
  readonly destroyed: boolean;
  readonly ended: boolean;
  readonly closeEmitted: boolean;
  /** Null if the stream never had a reader. */
  readonly flowing?: boolean | null;
  readonly endEmitted?: boolean;
  readonly dataEmitted?: boolean;
  readonly writing?: boolean;
  readonly reading?: boolean;
  readonly bufferedRequestCount?: number;
  readonly objectMode?: boolean;
  /** streamx has it instead of `length`. */
  readonly buffered?: unknown;
  readonly finished?: boolean;
  readonly pipes?: { readonly length?: number } | null;
}

export function streamState(stream: unknown, side: '_readableState' | '_writableState'): StreamState | undefined {
  const state = dataProperty(stream, side);
  return typeof dataProperty(state, 'highWaterMark') === 'number' ? (state as StreamState) : undefined;
}

export function isFullAndUnread(stream: unknown): boolean {
  const state = streamState(stream, '_readableState');
  return state?.flowing === null && !state.destroyed && state.length >= state.highWaterMark;
}

export function countOfEmitter(emitter: object, event: string): number {
  const listeners = dataProperty(dataProperty(emitter, '_events'), event);
  return typeof listeners === 'function' ? 1 : ((listeners as readonly unknown[] | undefined)?.length ?? 0);
}
