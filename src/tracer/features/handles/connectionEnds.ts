// Records which code closes a TCP connection first, and the clients that fail because of it.

import { dataProperty, getSymbolProperty, ownerOf } from '../../base/properties.ts';
import { Share } from '../../resources/stackBudget.ts';
import type { Feature } from '../../sources/feature.ts';

interface ReadableState {
  readonly ended: boolean;
  readonly errored: unknown;
}

const share = new Share();

export const connectionEnds: Feature = {
  name: 'closed connections',
  level: 'watch',
  start: ({ recorder, registry, stacks }) => ({
    connectionEnding(handle, key) {
      const socket = ownerOf(handle);
      const state = dataProperty(socket, '_readableState') as ReadableState | undefined;
      // A handle that is passed to another process has no socket.
      if (state === undefined) return;
      const local = portBefore(key, key.indexOf('>'));
      const remote = portBefore(key, key.length);
      const code = failureOf(socket, state);
      // Only this direction, because it is normal for a server that clients go away.
      if (dataProperty(socket, 'server')) {
        if (code === undefined && !state.ended)
          recorder.observe('connectionClosed', stacks.currentSite(share), { serverPort: local, clientPort: remote });
      } else if (code !== undefined) {
        recorder.observe('connectionFailed', stacks.siteOf(registry.of(handle)?.origin?.[0]), {
          serverPort: remote,
          clientPort: local,
          errorCode: code,
        });
      }
    },
  }),
};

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
