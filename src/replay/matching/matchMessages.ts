// Matches sends with receives, by the channel keys that both sides recorded.

import type { Transport } from '../../model/vocabulary.ts';
import { matchBroadcasts } from './matchBroadcasts.ts';
import { matchDatagrams } from './matchDatagrams.ts';
import { matchPorts } from './matchPorts.ts';
import { matchStreams } from './matchStreams.ts';
import { MessageCreator } from './messageList.ts';
import type { MatchedMessage, ThreadMessages } from './messageOperations.ts';
import { listThreadEndpoints, type ThreadEndpoint } from './threadEndpoints.ts';

/** Like {@link visitMessages}, but returns a list. */
export function matchMessages(threads: readonly ThreadMessages[]): readonly MatchedMessage[] {
  const messages: MatchedMessage[] = [];
  visitMessages(threads, (message) => messages.push(message));
  return messages;
}

/**
 * Visits all messages of a run, in no particular order. If only one side is certain, the message has a reason, such as `ambiguous` if
 * several senders are possible. Reads in the middle of a long write are not messages; only the read that completes the write is.
 * O(operations + endpoints log endpoints), plus the messages of broadcasts.
 */
export function visitMessages(threads: readonly ThreadMessages[], visit: (message: MatchedMessage) => void): void {
  const messages = new MessageCreator(visit);
  const families = Map.groupBy(listThreadEndpoints(threads), familyOf);
  matchPorts(families.get('ports') ?? [], messages);
  matchBroadcasts(families.get('broadcasts') ?? [], messages);
  matchDatagrams(families.get('datagrams') ?? [], messages);
  matchStreams(families.get('streams') ?? [], messages);
}

const portTransports: ReadonlySet<Transport> = new Set(['messagePort', 'worker', 'workerStdio', 'workerMessage']);

function familyOf({ of, index }: ThreadEndpoint): 'ports' | 'broadcasts' | 'datagrams' | 'streams' {
  const { transport } = of.endpoints[index];
  if (portTransports.has(transport)) return 'ports';
  if (transport === 'udp') return 'datagrams';
  return transport === 'broadcastChannel' ? 'broadcasts' : 'streams';
}
