// Matching of messages when the first records of an endpoint were dropped.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { codeOf, transports } from '../../../../src/model/vocabulary.ts';
import { matchMessages } from '../../../../src/replay/matching/matchMessages.ts';
import type { MessageOperationKind, ThreadMessages } from '../../../../src/replay/matching/messageOperations.ts';
import { MessageOperationsBuilder } from '../../../../src/replay/matching/messageOperationsBuilder.ts';

const transport = codeOf(transports, 'messagePort');

/** One side of a channel with `count` messages, whose first `missing` records were dropped. */
function oneSide(threadId: number, kind: MessageOperationKind, count: number, missing: number): ThreadMessages {
  const builder = new MessageOperationsBuilder();
  const key = kind === 'send' ? '0.1a' : '0.1b';
  builder.skipTo(1);
  builder.endpointSnapshot(0, 1, transport, key, kind === 'send' ? missing : 0, kind === 'send' ? 0 : missing);
  for (let message = missing; message < count; message++) builder.add(kind, message * 10 + threadId, message, 1, 0, 0);
  return builder.finish({ pid: 1, process: 1, threadId, complete: missing === 0, clockErrorNs: 0, endedNs: 1e6 });
}

it('property: matchMessages matches messages by their ordinal, even when earlier ones were dropped', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 20 }), fc.nat(20), fc.nat(20), (count, first, second) => {
      const missing = [Math.min(first, count), Math.min(second, count)] as const;
      const threads = [oneSide(0, 'send', count, missing[0]), oneSide(1, 'receive', count, missing[1])];
      const messages = matchMessages(threads);
      const numberOf = (thread: number, row: number): number => threads[thread].operations.event[row];
      const pairs = messages.filter(({ reason }) => reason === 'none');
      expect(pairs.map(({ sendRow }) => numberOf(0, sendRow))).toEqual(pairs.map(({ receiveRow }) => numberOf(1, receiveRow)));
      expect(pairs).toHaveLength(count - Math.max(...missing));
      expect(messages).toHaveLength(count - Math.min(...missing));
    }),
  );
});
