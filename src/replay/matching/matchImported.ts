// Matches the messages of an imported trace. The importer has numbered each send, and a receive repeats that number in place of a size.

import type { MessageSink } from './messageList.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

const facts = { transport: 'imported', bytes: null, name: '', peer: '' } as const;

/** `endpoints`: of one run. A send can have several receives. O(operations). */
export function matchImported(endpoints: readonly ThreadEndpoint[], messages: MessageSink): void {
  const sends = new Map<number, { readonly from: ThreadEndpoint; readonly row: number; isReceived: boolean }>();
  for (const from of endpoints) for (const row of from.out) sends.set(from.of.operations.bytes[row], { from, row, isReceived: false });
  for (const to of endpoints)
    for (const row of to.in) {
      const send = sends.get(to.of.operations.bytes[row]);
      if (send === undefined) messages.received(to, row, 'lost', facts);
      else {
        send.isReceived = true;
        messages.pair(send.from, send.row, to, row, facts);
      }
    }
  for (const { from, row, isReceived } of sends.values()) if (!isReceived) messages.sent(from, row, 'lost', facts);
}
