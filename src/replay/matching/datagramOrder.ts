// Matches the datagrams of a flow between two sockets of a machine, where datagrams can be lost but not reordered or duplicated.
//
//   sent (bytes)      5  7  7  9      The first possible match from the left and from the right are the same for 5 and 9, which makes
//   received (bytes)  5  7     9      them certain. The received 7 may be either of the two.

import type { ThreadEndpoint } from './threadEndpoints.ts';

/** Range of the sent datagrams that a received one can be, as indexes of the first and the last; -1 if there are none. */
export interface CandidateRange {
  readonly first: number;
  readonly last: number;
}

/** Returns the candidates for each datagram that `to` received. All are -1 if no assignment keeps the order. O(datagrams). */
export function matchInOrder(from: ThreadEndpoint, to: ThreadEndpoint): readonly CandidateRange[] {
  const received = Array.from(to.in, (row) => ({ bytes: to.of.operations.bytes[row], timeNs: to.of.operations.timeNs[row] }));
  // If the sender's records are incomplete, only datagrams up to its last record can be matched.
  const known = from.of.complete ? received.length : received.findLastIndex(({ timeNs }) => timeNs <= from.of.endedNs) + 1;
  const slackNs = from.thread === to.thread ? 0 : from.of.clockErrorNs + to.of.clockErrorNs;
  const fits = (sent: number, { bytes, timeNs }: { readonly bytes: number; readonly timeNs: number }): boolean => {
    const row = from.out[sent];
    return from.of.operations.bytes[row] === bytes && from.of.operations.timeNs[row] <= timeNs + slackNs;
  };
  const first: number[] = [];
  const last: number[] = [];
  let sent = 0;
  for (let index = 0; index < known; index++, sent++) {
    while (sent < from.out.length && !fits(sent, received[index])) sent++;
    if (sent >= from.out.length) return received.map(() => none);
    first[index] = sent;
  }
  sent = from.out.length - 1;
  for (let index = known - 1; index >= 0; index--, sent--) {
    while (!fits(sent, received[index])) sent--;
    last[index] = sent;
  }
  return received.map((_, index) => (index < known ? { first: first[index], last: last[index] } : none));
}

const none: CandidateRange = { first: -1, last: -1 };
