// Reads obstacles from the internal state of Node's streams, child processes and HTTP messages.

import { dataProperty, getSymbolProperty } from '../../base/properties.ts';
import { isFullAndUnread, type ObstacleState, streamState } from '../../resources/states.ts';

export function stateOfChild(child: object): ObstacleState {
  if (!dataProperty(child, '_handle')) return dataProperty(child, 'signalCode') ? 'abandoned' : 'done';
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
