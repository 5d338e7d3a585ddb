// Finds out whether a cluster has fallen silent: its nodes have lived on after their last message, for much longer than they ever paused.

import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserSource } from '../../model/userCode.ts';
import { waitReasons } from '../../model/vocabulary.ts';
import { threadHas } from '../coverage.ts';
import { type NodeGraph, pointCode } from './nodeGraph.ts';

export interface FinalSilence {
  /** Of the last message. */
  readonly fromNs: Nanoseconds;
  readonly ns: Nanoseconds;
  /** The nodes that were alive in its middle. */
  readonly waits: readonly (SilentNode & { readonly node: number })[];
}

/** What a node did in the middle of a silence. */
export interface SilentNode {
  /** Whether it has run one callback through most of the silence. */
  readonly isBlocked: boolean;
  /** The latest `await` of the user's code that was open. */
  readonly location: SourceLocation | null;
}

/** Processes take a moment to end, and that is no silence. */
const minSilenceNs = 1e9;

/** Null also if messages may have passed without records. O(points + slices + waits). */
export function findFinalSilence(trace: Trace, graph: NodeGraph): FinalSilence | null {
  if (graph.hasOwnTime || graph.hasUnseenSockets || trace.header.excerpt !== null || trace.header.imported !== undefined) return null;
  const { talkers, lastNs, longestPauseNs } = measureTraffic(graph);
  const threadsOf = (node: number): readonly number[] => graph.nodes[node].threads;
  if (!talkers.flatMap(threadsOf).every((thread) => threadHas(trace, thread, 'all records'))) return null;

  const endOf = (thread: number): number => trace.threads[thread].endNs || trace.header.durationNs;
  const endsNs = talkers.map((node) => Math.max(0, ...threadsOf(node).map(endOf))).sort((a, b) => b - a);
  // One node that remains has nobody to talk to, unless the others share its thread.
  const ns = (endsNs[1] ?? 0) - lastNs;
  if (!(ns >= Math.max(minSilenceNs, 2 * longestPauseNs))) return null;

  const middleNs = lastNs + ns / 2;
  const sources = findOpenAwaits(trace, middleNs);
  const blocked = findBlockedThreads(trace, middleNs, ns / 2);
  const waits = talkers.flatMap((node) => {
    const thread = threadsOf(node).find((each) => trace.threads[each].startNs <= middleNs && endOf(each) > middleNs);
    // The waits of a thread do not say to which of its instances they belong.
    if (thread === undefined || graph.innerNodes?.includes(node)) return [];
    const { lastLoop = 0 } = trace.threads[thread];
    const source = isUserSource(trace, lastLoop) ? lastLoop : (sources.get(thread) ?? 0);
    return { node, isBlocked: lastLoop === 0 && blocked.has(thread), location: sourceLocation(trace, source) };
  });
  return { fromNs: lastNs, ns, waits };
}

function measureTraffic({ points: { count, node, kind, detail, timeNs }, messages, names }: NodeGraph) {
  const talkers = new Set<number>();
  let lastNs = 0;
  let longestPauseNs = 0;
  for (let point = 0; point < count; point++) {
    if (kind[point] > pointCode.receive || names[messages.name[detail[point]]].aside !== undefined) continue;
    if (talkers.size > 0) longestPauseNs = Math.max(longestPauseNs, timeNs[point] - lastNs);
    lastNs = Math.max(lastNs, timeNs[point]);
    talkers.add(node[point]);
  }
  return { talkers: [...talkers], lastNs, longestPauseNs };
}

function findBlockedThreads({ slices, tasks, threads, header }: Trace, atNs: Nanoseconds, leastNs: Nanoseconds): ReadonlySet<number> {
  const blocked = new Set<number>();
  for (let slice = 0; slice < slices.count; slice++) {
    const thread = tasks.thread[slices.task[slice]];
    const startNs = slices.startNs.at(slice);
    const endNs = slices.endNs.at(slice) || threads[thread].endNs || header.durationNs;
    if (startNs <= atNs && endNs > atNs && endNs - startNs >= leastNs) blocked.add(thread);
  }
  return blocked;
}

/** By thread: the source of the one that has begun last. A caller starts to wait after the call that it awaits, and is passed over. */
function findOpenAwaits(trace: Trace, atNs: Nanoseconds): ReadonlyMap<number, number> {
  const { waits, tasks } = trace;
  const open: number[] = [];
  for (let wait = 0; wait < waits.count; wait++) {
    const isOpen = waits.startNs.at(wait) <= atNs && !(waits.endNs.at(wait) <= atNs);
    const isAwait = !['start', 'next', 'yield'].includes(waitReasons[waits.reason[wait]]);
    if (isOpen && isAwait && isUserSource(trace, waits.source[wait])) open.push(wait);
  }
  const waiting = new Set(open.map((wait) => waits.task[wait]));
  const innermost = open.filter((wait) => !waiting.has(waits.awaited[wait])).sort((a, b) => waits.startNs.at(a) - waits.startNs.at(b));
  return new Map(innermost.map((wait) => [tasks.thread[waits.task[wait]], waits.source[wait]]));
}
