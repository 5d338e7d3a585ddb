// The server of Hocuspocus. It queues the messages of a WebSocket, and one loop works through them. So the handling of a message is one
// round of that loop. Otherwise, the message that has started the loop would own the work of all that arrive meanwhile.

import { SafeWeakMap } from '../../../base/intrinsics.ts';
import type { Handling } from '../handling.ts';
import type { Library } from '../library.ts';
import { deferArrival, webSocketTraits } from '../webSocketMessages.ts';

const file = /\/dist\/hocuspocus-server\.(?:esm\.js|cjs)$/;
const inLoop = { file, inside: /processMessages/ };
/** By the bytes of a message. */
const starts = new SafeWeakMap<object, () => Handling>();
/** By the connection of a document. */
const running = new SafeWeakMap<object, Handling | undefined>();

export const hocuspocus: Library = {
  ...webSocketTraits,
  name: 'Hocuspocus',
  packages: { '@hocuspocus/server': ['4.0', '5'] },
  points: [
    {
      file,
      inside: /handleMessage/,
      values: 'data',
      start(_, [data]: [object]) {
        const start = starts.has(data) ? undefined : deferArrival();
        if (start !== undefined) starts.set(data, start);
      },
    },
    {
      ...inLoop,
      call: /this\.callbacks\.beforeHandleMessage/,
      start: (_handoffs, _, [connection, data]: [object, object]) => void running.set(connection, starts.get(data)?.()),
    },
    {
      // The first round starts within the callback of the socket.
      file,
      call: /this\.processMessages/,
      values: 'this',
      start: (_, [connection]: [object]) => ({ returned: () => running.get(connection)?.returned() }),
    },
    {
      ...inLoop,
      call: /this\.messageQueue\.shift/,
      values: 'this',
      start: (_, [connection]: [object]) => running.get(connection)?.fulfilled(),
    },
    {
      ...inLoop,
      call: /this\.close/,
      values: 'this, e',
      start: (_, [connection, error]: [object, unknown]) => running.get(connection)?.rejected(error),
    },
  ],
};
