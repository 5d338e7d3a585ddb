// Counts the messages between threads, and groups the threads until a small graph can show them.

import { sortTimes } from '../../analysis/orderByTime.ts';
import { familyKey, familyName, inOrderOfCreation, threadName } from '../../analysis/threadNames.ts';
import { grayHue, hueOfThread } from '../../layout/hue.ts';
import { countBefore } from '../../model/binarySearch.ts';
import type { TimeRange } from '../../model/excerpt.ts';
import type { LaneIndex, ThreadIndex } from '../../model/indexes.ts';
import { threadOfEvent } from '../../model/threadEvents.ts';
import type { Trace } from '../../model/trace.ts';
import { unmatchedReasons } from '../../model/vocabulary.ts';
import type { Traffic, TrafficLink } from '../../protocol/runStory.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';

/** A thread is −1 if that end of the messages is not in the trace. */
interface Route {
  readonly from: ThreadIndex;
  readonly to: ThreadIndex;
}
type Flow = Route & { readonly count: number };
type Group = readonly ThreadIndex[];

const maxNodes = 6;
/** The receiver of messages that did not arrive. */
const noReceiver = -2;

/** A message counts at the time of its send, or else of its receive. O(messages log messages), then O(routes × log messages) per range. */
export function createTraffic(trace: Trace): (range: TimeRange, lanes?: ReadonlySet<LaneIndex>) => Traffic {
  const routes = routesOf(trace);
  return ({ fromNs, toNs }, lanes) => {
    const threads = lanes && new Set(Array.from(lanes, (lane) => trace.lanes[lane]?.thread));
    const all = routes.flatMap(({ from, to, times }) => {
      if (threads !== undefined && !threads.has(from) && !threads.has(to)) return [];
      const count = countBefore(times.length, (at) => times[at] <= toNs) - countBefore(times.length, (at) => times[at] < fromNs);
      return count > 0 ? [{ from, to, count }] : [];
    });
    const flows = all.filter(({ to }) => to !== noReceiver);
    const groups = groupThreads(trace, flows);
    const messages = countOf(all);
    return {
      messages,
      unreceived: messages - countOf(flows),
      nodes: groups.map((group) => nodeOf(trace, group)),
      links: linksOf(groups, flows),
    };
  };
}

function countOf(flows: readonly Flow[]): number {
  return flows.reduce((sum, { count }) => sum + count, 0);
}

function routesOf(trace: Trace): (Route & { readonly times: Float64Array })[] {
  const { messages, events, threads } = trace;
  const routes = new Map<number, Route & { readonly times: number[] }>();
  const threadOf = (event: number): ThreadIndex => (event < 0 ? -1 : threadOfEvent(trace, event));
  for (let message = 0; message < messages.count; message++) {
    const [send, receive] = [messages.send[message], messages.receive[message]];
    const reason = unmatchedReasons[messages.reason[message]];
    const [from, to] = [threadOf(send), receive < 0 && (reason === 'inFlight' || reason === 'closed') ? noReceiver : threadOf(receive)];
    const key = from * (threads.length + 2) + to;
    if (!routes.has(key)) routes.set(key, { from, to, times: [] });
    routes.get(key)!.times.push(events.timeNs.at(send < 0 ? receive : send));
  }
  return Array.from(routes.values(), (route) => ({ ...route, times: sortTimes(new Float64Array(route.times)) }));
}

/** Combines the threads of each family if there are too many, and then the groups with the fewest messages. */
function groupThreads(trace: Trace, flows: readonly Flow[]): Group[] {
  const counts = new Map<ThreadIndex, number>();
  for (const { from, to, count } of flows) for (const thread of [from, to]) counts.set(thread, (counts.get(thread) ?? 0) + count);
  const threads = inOrderOfCreation(trace).filter((thread) => counts.has(thread));
  const unknown = counts.has(-1) ? [[-1]] : [];
  const groups = [...Map.groupBy(threads, (thread) => (threads.length > maxNodes ? familyKey(trace, thread) : thread)).values()];
  if (groups.length <= maxNodes) return [...groups, ...unknown];
  const ranked = groups
    .map((group) => ({ group, count: group.reduce((sum, thread) => sum + counts.get(thread)!, 0) }))
    .sort((a, b) => b.count - a.count)
    .map(({ group }) => group);
  return [...ranked.slice(0, maxNodes - 1), ranked.slice(maxNodes - 1).flat(), ...unknown];
}

function nodeOf(trace: Trace, group: Group): Traffic['nodes'][number] {
  const [first] = group;
  if (first < 0) return { name: t('unknown'), hue: grayHue };
  const count = formatCount(group.length);
  if (group.some((thread) => familyKey(trace, thread) !== familyKey(trace, first))) return { name: t('{0} others', count), hue: grayHue };
  const name = group.length === 1 ? threadName(trace, first) : `${count} × ${familyName(trace, first).replace(/\.\w+$/, '')}`;
  return { name, hue: hueOfThread(trace, first) };
}

function linksOf(groups: readonly Group[], flows: readonly Flow[]): TrafficLink[] {
  const nodes = new Map(groups.flatMap((group, node) => group.map((thread) => [thread, node] as const)));
  const counts = groups.map(() => groups.map(() => 0));
  for (const { from, to, count } of flows) counts[nodes.get(from)!][nodes.get(to)!] += count;
  return counts
    .flatMap((row, a) => row.map((forward, b) => ({ a, b, forward, back: a === b ? 0 : counts[b][a] })))
    .filter(({ a, b, forward, back }) => a <= b && forward + back > 0);
}
