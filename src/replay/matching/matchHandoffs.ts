// Creates the messages that pass a broker: from the call that sends a job or a message to the start of each of its handlers.

import { type HandoffFact, joinHandoffs, type Receive, type Send } from '../../model/trace/handoffs.ts';
import type { UnmatchedReason } from '../../model/vocabulary.ts';
import type { MatchedMessage, ThreadMessages } from './messageOperations.ts';

const noFacts: ReadonlyMap<HandoffFact, number> = new Map();
const noSend = { sendThread: -1, sendRow: -1 } as const;
const noReceive = { receiveThread: -1, receiveRow: -1 } as const;

/** O(handoffs log handoffs). */
export function matchHandoffs(threads: readonly ThreadMessages[], visit: (message: MatchedMessage) => void): void {
  const { sends, receives } = joinHandoffs(
    threads.map(({ handoffs = noFacts, clockErrorNs, gaps = [], hasWatched = false }) => ({
      facts: handoffs.keys(),
      clockErrorNs,
      gaps,
      hasWatched,
    })),
  );
  const rowOf = ({ thread, fact }: Send | Receive): number => threads[thread].handoffs!.get(fact)!;
  const sendEnd = (send: Send): Pick<MatchedMessage, 'sendThread' | 'sendRow'> => ({ sendThread: send.thread, sendRow: rowOf(send) });
  const matched = new Set<Send>();
  const contested = new Set(receives.filter(({ candidates }) => candidates > 1).map((receive) => receive.sends));

  for (const receive of receives.filter((each) => rowOf(each) >= 0)) {
    const receiveEnd = { receiveThread: receive.thread, receiveRow: rowOf(receive) };
    const [send] = receive.sends;
    if (receive.candidates !== 1 || rowOf(send) < 0) {
      visit({ ...describe(receive), ...noSend, ...receiveEnd, reason: reasonOf(receive) });
      continue;
    }
    matched.add(send);
    visit({ ...describe(send), ...sendEnd(send), ...receiveEnd, reason: 'none', basis: receive.basis === 'recorded' ? 'key' : 'payload' });
  }

  const ambiguous = new Set([...contested].flat());
  for (const send of sends.filter((each) => rowOf(each) >= 0 && !matched.has(each)))
    visit({ ...describe(send), ...sendEnd(send), ...noReceive, reason: ambiguous.has(send) ? 'ambiguous' : 'peerNotTraced' });
}

function describe({ fact }: Send | Receive): Pick<MatchedMessage, 'transport' | 'bytes' | 'name' | 'peer' | 'serverPort'> {
  const name = fact.kind === 'handoffSent' && fact.name !== '' ? `${fact.channel}/${fact.name}` : fact.channel;
  return { transport: 'broker', bytes: null, name, peer: fact.library, serverPort: 0 };
}

function reasonOf({ reason }: Receive): UnmatchedReason {
  if (reason === 'notTraced') return 'peerNotTraced';
  return reason === 'missingRecords' ? 'lost' : 'ambiguous';
}
