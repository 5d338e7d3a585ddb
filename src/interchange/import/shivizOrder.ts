// Derives the messages of an execution from its vector clocks, and checks the clocks by the rules of ShiViz.

import { forAudience } from '../../model/texts/audience.ts';
import { ImportError, quote } from './importError.ts';
import type { ShivizEvents } from './shivizEvents.ts';

export interface ShivizOrder {
  /** By host: its events, in the order of their clocks. */
  readonly byHost: readonly Int32Array[];
  /** By event: the number of events in the longest chain that ends with it. */
  readonly depth: Int32Array;
  /** The events that event `e` receives from start at `senders[firstSender[e]]` and end before a −1. */
  readonly firstSender: Int32Array;
  readonly senders: readonly number[];
  readonly isSend: Uint8Array;
}

/** O(events log events + entries of the clocks), if events have few senders. @throws ImportError */
export function orderEvents(events: ShivizEvents): ShivizOrder {
  const { host, own, entries, firstEntry, hostNames } = events;
  const count = host.length;
  const byHost = sortByHost(events);
  const sums = sumClocks(events, byHost);
  const [depth, firstSender, isSend, senders] = [new Int32Array(count), new Int32Array(count), new Uint8Array(count), [-1]];
  /** The clock of the current event, and what its causes so far explain of it. */
  const [clock, known] = [new Int32Array(hostNames.length), new Int32Array(hostNames.length)];
  const follow = (event: number, cause: number): void => {
    for (let at = firstEntry[cause]; at < firstEntry[cause + 1]; at += 2) {
      const other = entries[at];
      const value = entries[at + 1];
      const isOwn = other === host[event];
      if (value > clock[other] || (isOwn && value === own[event])) {
        const expected = `${isOwn ? 'more than' : 'at least'} ${value} for ${quote(hostNames[other])}, because the event follows that in ${events.placeOf(cause)}`;
        throw new ImportError(events.placeOf(event), expected, String(clock[other]));
      }
      if (value > known[other]) known[other] = value;
    }
    depth[event] = Math.max(depth[event], depth[cause] + 1);
  };
  for (const event of sortBySum(sums)) {
    const [from, to] = [firstEntry[event], firstEntry[event + 1]];
    for (let at = from; at < to; at += 2) clock[entries[at]] = entries[at + 1];
    depth[event] = 1;
    if (own[event] > 1) follow(event, byHost[host[event]][own[event] - 2]);
    known[host[event]] = own[event];
    // The latest event that is not explained yet can't be known through another one, so it has sent a message.
    for (;;) {
      let latest = -1;
      for (let at = from; at < to; at += 2) {
        const other = entries[at + 1] > known[entries[at]] ? byHost[entries[at]][entries[at + 1] - 1] : -1;
        if (other >= 0 && (latest < 0 || sums[other] > sums[latest])) latest = other;
      }
      if (latest < 0) break;
      follow(event, latest);
      firstSender[event] ||= senders.length;
      senders.push(latest);
      isSend[latest] = 1;
    }
    if (firstSender[event] > 0) senders.push(-1);
    for (let at = from; at < to; at += 2) clock[entries[at]] = known[entries[at]] = 0;
  }
  return { byHost, depth, firstSender, senders, isSend };
}

/** The own entries of a host must be 1, 2, 3 and so on, in any order of lines. */
function sortByHost(events: ShivizEvents): readonly Int32Array[] {
  const { host, own, hostNames } = events;
  const lists = hostNames.map((): number[] => []);
  for (let event = 0; event < host.length; event++) lists[host[event]].push(event);
  return lists.map((list, index) => {
    list.sort((a, b) => own[a] - own[b]);
    const wrong = list.findIndex((event, at) => own[event] !== at + 1);
    if (wrong < 0) return Int32Array.from(list);
    const found = own[list[wrong]];
    const missingLine = forAudience({
      terminal: 'a line is missing, or --parser does not match it',
      editor: 'a line is missing, or the parser does not match it',
    });
    const severalRuns = forAudience({
      terminal: 'if the log has several executions, use --delimiter',
      editor: 'if the log has several executions, import one at a time',
    });
    const advice = found > wrong ? missingLine : severalRuns;
    throw new ImportError(events.placeOf(list[wrong]), `event ${wrong + 1} of ${quote(hostNames[index])}`, `event ${found}`, advice);
  });
}

/** By event: how many events it knows. Checks that they exist. */
function sumClocks(events: ShivizEvents, byHost: readonly Int32Array[]): Int32Array {
  const { entries, firstEntry, hostNames } = events;
  const sums = new Int32Array(events.host.length);
  for (let event = 0; event < sums.length; event++)
    for (let at = firstEntry[event]; at < firstEntry[event + 1]; at += 2) {
      const { length } = byHost[entries[at]];
      sums[event] += entries[at + 1];
      if (entries[at + 1] <= length) continue;
      const expected = `at most ${length} for ${quote(hostNames[entries[at]])}, the number of its events`;
      throw new ImportError(events.placeOf(event), expected, String(entries[at + 1]), 'the log is cut off, or lacks the file of that host');
    }
  return sums;
}

/** A counting sort. Causes come before their effects, because they know fewer events. */
function sortBySum(sums: Int32Array): Int32Array {
  const starts = new Int32Array(sums.length + 2);
  for (const sum of sums) starts[sum + 1]++;
  for (let sum = 1; sum < starts.length; sum++) starts[sum] += starts[sum - 1];
  const sorted = new Int32Array(sums.length);
  for (let event = 0; event < sums.length; event++) sorted[starts[sums[event]]++] = event;
  return sorted;
}
