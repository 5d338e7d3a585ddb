// Records which code closes a TCP connection first, and the clients that fail because of it.

import { ownerOf } from '../messages/socketIdentity.ts';
import { dataProperty } from '../messages/transferList.ts';
import { getSymbolProperty } from '../patching/patchMethod.ts';
import type { Recorder } from '../recorder.ts';
import type { HandleOrigins } from './handleOrigins.ts';
import type { UserStacks } from './userStacks.ts';

/** `key`: see `tcpIdentity`. */
export type OnConnectionEnd = (handle: object, key: string) => void;

interface ReadableState {
  readonly ended: boolean;
  readonly errored: unknown;
}

export function recordConnectionEnds(recorder: Recorder, stacks: UserStacks, origins: HandleOrigins): OnConnectionEnd {
  const capture = stacks.createCapture();
  return (handle, key) => {
    const socket = ownerOf(handle);
    const state = dataProperty(socket, '_readableState') as ReadableState;
    const local = portBefore(key, key.indexOf('>'));
    const remote = portBefore(key, key.length);
    const code = failureOf(socket, state);
    // Only this direction, because it is normal for a server that clients go away.
    if (dataProperty(socket, 'server')) {
      if (code === undefined && !state.ended)
        recorder.observe('connectionClosed', stacks.siteOf(capture()?.[0]), { serverPort: local, clientPort: remote });
    } else if (code !== undefined) {
      recorder.observe('connectionFailed', stacks.siteOf(origins.get(handle)?.[0]), {
        serverPort: remote,
        clientPort: local,
        errorCode: code,
      });
    }
  };
}

function portBefore(key: string, end: number): number {
  return Number(key.slice(key.lastIndexOf(':', end) + 1, end));
}

/** The error code that the program gets because the peer has closed the connection. */
function failureOf(socket: unknown, { errored, ended }: ReadableState): string | undefined {
  const code = dataProperty(errored, 'code');
  // `fetch` also destroys idle connections with an error.
  if (code === 'ECONNRESET' || code === 'EPIPE' || code === 'UND_ERR_SOCKET') return isIdleInFetch(socket as object) ? undefined : code;
  // `node:http` reports "socket hang up" and "aborted" on the request and the response, not on the socket.
  const response = dataProperty(dataProperty(socket, '_httpMessage'), 'res');
  return ended && (response === null || dataProperty(response, 'complete') === false) ? 'ECONNRESET' : undefined;
}

function isIdleInFetch(socket: object): boolean {
  const client = getSymbolProperty(socket, 'client');
  if (typeof client !== 'object' || client === null) return false;
  return getSymbolProperty(client, 'pending index') === getSymbolProperty(client, 'running index');
}
