// Matches sends with receives, by the channel keys that both sides recorded.

import { type Matching, transportTraits } from '../../model/kinds/transports.ts';
import { connectPipes } from './connectPipes.ts';
import { connectIpcChannels } from './connectSides.ts';
import { connectTcpSockets } from './connectTcpSockets.ts';
import { connectUnixSockets } from './connectUnixSockets.ts';
import { LinkedMessages } from './linkedMessages.ts';
import { matchBroadcasts } from './matchBroadcasts.ts';
import { matchDatagrams } from './matchDatagrams.ts';
import { matchHandoffs } from './matchHandoffs.ts';
import { matchImported } from './matchImported.ts';
import { matchPorts } from './matchPorts.ts';
import { matchStreams } from './matchStreams.ts';
import { type ConnectionSink, MessageCreator } from './messageList.ts';
import type { MatchedAccept, MatchedMessage, ThreadMessages } from './messageOperations.ts';
import type { Connection } from './streamSides.ts';
import { listThreadEndpoints, type ThreadEndpoint } from './threadEndpoints.ts';

const matchers: Readonly<Record<Matching, (endpoints: readonly ThreadEndpoint[], messages: ConnectionSink) => void>> = {
  ports: matchPorts,
  broadcasts: matchBroadcasts,
  datagrams: matchDatagrams,
  tcpSockets: (endpoints, messages) => matchStreams(connectTcpSockets(endpoints), messages),
  ipcChannels: (endpoints, messages) => matchStreams(within('run', endpoints, connectIpcChannels), messages),
  unixSockets: (endpoints, messages) => matchStreams(within('machine', endpoints, connectUnixSockets), messages),
  pipes: (endpoints, messages) => matchStreams(within('run', endpoints, connectPipes), messages),
  // It has no endpoints: see synchronization/wakeMessages.ts.
  sharedMemory: () => {},
  // See matchHandoffs, which needs all threads.
  handoffs: () => {},
  imported: (endpoints, messages) => {
    for (const ofRun of Map.groupBy(endpoints, ({ of }) => of.run).values()) matchImported(ofRun, messages);
  },
};

type Connect = (endpoints: readonly ThreadEndpoint[]) => readonly Connection[];

function within(scope: 'run' | 'machine', endpoints: readonly ThreadEndpoint[], connect: Connect): readonly Connection[] {
  return [...Map.groupBy(endpoints, ({ of }) => of[scope]).values()].flatMap(connect);
}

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
export function visitMessages(
  threads: readonly ThreadMessages[],
  visit: (message: MatchedMessage) => void,
  visitAccept?: (accept: MatchedAccept) => void,
): void {
  const endpoints = listThreadEndpoints(threads);
  const linked = threads.some(({ links }) => links?.length) ? new LinkedMessages(threads, endpoints, visit) : undefined;
  const messages = new MessageCreator(linked === undefined ? visit : (message) => linked.add(message), visitAccept);
  const groups = Map.groupBy(endpoints, ({ of, index }): string => transportTraits[of.endpoints[index].transport].matching);
  for (const [matching, match] of Object.entries(matchers)) match(groups.get(matching) ?? [], messages);
  linked?.finish();
  matchHandoffs(threads, visit);
}
