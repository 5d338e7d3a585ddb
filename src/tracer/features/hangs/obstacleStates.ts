// Reads obstacles from the internal state of Node's streams, child processes and HTTP messages.

import { ownerOf } from '../messages/socketIdentity.ts';
import { dataProperty } from '../messages/transferList.ts';
import { getSymbolProperty } from '../../base/patchMethod.ts';
import type { ObstacleState } from './obstacles.ts';

/** The fields used of `ReadableState` and `WritableState`. */
interface StreamState {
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

export function stateOfChild(handle: object): ObstacleState {
  const child = ownerOf(handle);
  if (dataProperty(child, '_handle') !== handle) return dataProperty(child, 'signalCode') ? 'abandoned' : 'done';
  if (isFullAndUnread(dataProperty(child, 'stdout')) || isFullAndUnread(dataProperty(child, 'stderr'))) return 'unreadOutput';
  const stdin = dataProperty(child, 'stdin');
  if (streamState(stdin, '_writableState')?.ended !== false) return 'none';
  const pipe = getSymbolProperty(stdin as object, 'kHandle') as { readonly bytesWritten: number } | null;
  return pipe?.bytesWritten ? 'openInput' : 'none';
}

export function stateOfServerResponse(response: object): ObstacleState {
  if (dataProperty(response, '_headerSent') !== false || dataProperty(response, 'finished')) return 'done';
  return dataProperty(response, 'destroyed') ? 'abandoned' : 'unansweredRequest';
}

export function stateOfClientRequest(request: object): ObstacleState {
  const body = streamState(dataProperty(request, 'res'), '_readableState');
  if (body?.flowing !== null || body.endEmitted) return 'done';
  if (dataProperty(request, 'destroyed')) return 'abandoned';
  for (const _host in dataProperty(dataProperty(request, 'agent'), 'requests') as object) return 'unreadResponse';
  return 'none';
}

export function stateOfUndiciSocket(socket: object, awaitsServer: boolean): ObstacleState {
  const parser = getSymbolProperty(socket, 'parser');
  if (!parser) return 'done';
  return dataProperty(parser, 'paused') && !awaitsServer ? 'pausedResponse' : 'none';
}
