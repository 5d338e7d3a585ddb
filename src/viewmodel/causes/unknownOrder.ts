// Decides whether a peer that was not traced, or an addon, may have ordered two events of the timeline. See analysis/nodes/untracedPeers.ts.

import { type ClockIndex, happensBefore } from '../../analysis/clocks/clocks.ts';
import { oncePerTrace } from '../../analysis/oncePerTrace.ts';
import { hasUnseenSockets } from '../../analysis/unseenSockets.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { codeOf, unmatchedReasons } from '../../model/vocabulary.ts';

const notTraced = codeOf(unmatchedReasons, 'peerNotTraced');

/** Both lists are in order of time. */
const contactsOf = oncePerTrace(({ messages, events }) => {
  const [sends, receives]: EventIndex[][] = [[], []];
  for (let row = 0; row < messages.count; row++) {
    if (messages.reason[row] !== notTraced) continue;
    if (messages.send[row] >= 0) sends.push(messages.send[row]);
    else receives.push(messages.receive[row]);
  }
  for (const list of [sends, receives]) list.sort((a, b) => events.timeNs.at(a) - events.timeNs.at(b));
  return { sends, receives };
});

/** Whether something has gone to such a peer after `first`, and something has later come from one before `second`. */
export function mayHaveLedTo(clocks: ClockIndex, first: EventIndex, second: EventIndex): boolean {
  const { timeNs } = clocks.trace.events;
  if (hasUnseenSockets(clocks.trace)) return timeNs.at(first) <= timeNs.at(second);
  const { sends, receives } = contactsOf(clocks.trace);
  const isBetween = (event: EventIndex): boolean => timeNs.at(event) >= timeNs.at(first) && timeNs.at(event) <= timeNs.at(second);
  const send = sends.find((each) => isBetween(each) && (each === first || happensBefore(clocks, first, each)));
  if (send === undefined) return false;
  const receive = receives.findLast((each) => isBetween(each) && (each === second || happensBefore(clocks, each, second)));
  return receive !== undefined && timeNs.at(send) <= timeNs.at(receive);
}
