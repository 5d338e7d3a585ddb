// Finds the calls and requests of a running program that have waited unusually long, and says what they wait for.

import { type TextValue, translatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { runsOf } from '../../model/trace/runs.ts';
import { factsAt, nameOfSource, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { factsOfWait, withExplanation } from '../beneath/explainWait.ts';
import { packageOfWait } from '../beneath/workBeneath.ts';
import type { Evidence } from '../findings/finding.ts';
import { capitalizedFunctionName, functionName } from '../findings/rule.ts';
import { isListening } from '../handles/openHandles.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { evidenceOf, isLooping, nameOfTask, placeOf, sourceOfWait } from '../waitGraph/describeWaits.ts';
import { hungActivityOf } from '../waitGraph/overdue.ts';
import { findCycles } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import type { WaitGraph, WaitNode } from '../waitGraph/waitNode.ts';
import { causeOf } from './describeCause.ts';
import { obstaclesByVictim } from './describeObstacles.ts';
import { describeSkips } from './describeSkips.ts';
import { describeAwaited } from './describeUnsettled.ts';
import { findWithIdle, type Unsettled } from './findUnsettled.ts';
import { findLongRequests } from './longRequests.ts';
import { isLong, type LongWait, timeSince, usualFactor } from './longWait.ts';

const maxListed = 20;

/** Empty unless the program is running. The suspicious ones first, then the oldest. O(graph + waits + spans). */
export const findLongWaits: (trace: Trace) => readonly LongWait[] = oncePerTrace((trace) => {
  if (!runsOf(trace).some(({ header }) => header.isRunning)) return [];
  const graph = waitGraphOf(trace);
  const outside = findWithIdle(trace).flatMap((each) =>
    each.ending === 'running' || each.ending === 'idle' ? describeOutside(graph, each) : [],
  );
  return [...describeBlocked(graph), ...outside, ...findLongRequests(trace)]
    .sort((a, b) => Number(a.mayBeIdle) - Number(b.mayBeIdle) || b.ns - a.ns)
    .slice(0, maxListed);
});

/** The calls that wait for an exhausted lock, or in a cycle without one. */
function describeBlocked(graph: WaitGraph): readonly LongWait[] {
  const { trace, requests, holds, needs } = graph;
  const forLocks = [...Map.groupBy(requests, ([, { source }]) => source)].flatMap(([source, alike]) => {
    const [hold] = holds.get(needs.at(alike[0][0], 0))!;
    const holder = functionName(nameOfTask(trace, hold.holder >= 0 ? hold.holder : hold.requester));
    const what = translatableText('{0}, which {1} has not released', nameOfSource(trace, source), holder);
    const waiters = alike.map(([node, use]): Waiter => ({ node, task: use.requester, sinceNs: use.requestedNs }));
    return describeCalls(graph, waiters, source, what, false);
  });
  const inCycles = findCycles(graph).flatMap((cycle) => (cycle.some((node) => holds.has(node)) ? [] : waitersAmong(graph, cycle)));
  const forEachOther = [...Map.groupBy(inCycles, ({ node }) => sourceOfWait(graph, node))].flatMap(([source, alike]) =>
    describeCalls(graph, alike, source, translatableText('code that waits for it'), false),
  );
  return forLocks.concat(forEachOther);
}

/** The calls that wait for something that the graph does not contain, such as an event or a library. */
function describeOutside(graph: WaitGraph, unsettled: Unsettled): readonly LongWait[] {
  const { trace } = graph;
  const { waiting, promise } = unsettled;
  const source = sourceOfWait(graph, waiting[0]);
  const created = promise?.source ? translatableText('the promise created there') : translatableText('Node.js or a library');
  const what =
    describeAwaited(trace, unsettled) ?? (promise === null || packageOfWait(trace, graph.waitOf(waiting[0])) !== '' ? null : created);
  const own = waitersAmong(graph, waiting).filter(({ task }) => !requestersOf(trace).has(task));
  const found = describeCalls(graph, own, source, what, mayBeIdle(graph, unsettled), longestEndedWaits(trace)[source]);
  return found.map((wait) => withReason(graph, unsettled, wait));
}

/** They are listed with their lock. */
const requestersOf = oncePerTrace((trace) => new Set(Array.from(waitGraphOf(trace).requests.values(), ({ requester }) => requester)));
const obstaclesOf = oncePerTrace(obstaclesByVictim);
/** By the task that waits for the callback. */
const skipsOf = oncePerTrace(
  (trace) =>
    new Map(
      describeSkips(trace, 'never-settled').flatMap((found) => Array.from(found.explains ?? [], ({ index }) => [index, found] as const)),
    ),
);

/** A wait with a known reason not to end is not idle. */
function withReason(graph: WaitGraph, unsettled: Unsettled, wait: LongWait): LongWait {
  const [first] = unsettled.waiting;
  const reason =
    skipsOf(graph.trace).get(graph.taskOf(first)) ??
    obstaclesOf(graph.trace).get(first) ??
    causeOf(graph.trace, unsettled, { name: nameOfTask(graph.trace, graph.taskOf(first)), related: [] });
  if (reason?.message === undefined) {
    const mayBeIdle = wait.mayBeIdle && factsOfWait(graph.trace, graph.waitOf(first)).failures.length === 0;
    return { ...wait, message: withExplanation(graph.trace, wait.message, graph.waitOf(first)), mayBeIdle };
  }
  return {
    ...wait,
    message: translatableText('{0} {1}', wait.message, reason.message),
    location: reason.location ?? wait.location,
    mayBeIdle: false,
  };
}

function mayBeIdle(graph: WaitGraph, { waiting: [first], behind, promise, event, ending }: Unsettled): boolean {
  const calls = [first, ...behind].filter((node) => graph.waitOf(node) >= 0);
  const inLoops = calls.filter((node) => isLooping(graph, node));
  if (inLoops.length > 0) return !inLoops.every((node) => isInCollection(graph, node));
  if (calls.some((node) => isInCollection(graph, node))) return false;
  if (ending === 'idle') return true;
  const isForActivity = calls.some((node) => hungActivityOf(graph.trace, graph.taskOf(node)) !== null);
  if (!isListening(graph.trace, graph.threadOf(first))) return false;
  // A long poll waits for an event or a promise of the program itself.
  return !isForActivity || event !== '' || Boolean(promise?.source);
}

/** Whether the loop is known to read the items of a collection, so that it should end. */
function isInCollection(graph: WaitGraph, node: WaitNode): boolean {
  const { step } = factsAt(graph.trace, sourceOfWait(graph, node));
  return step === 'loop step' || step === 'possible loop step';
}

interface Waiter {
  readonly node: WaitNode;
  readonly task: TaskIndex;
  readonly sinceNs: Nanoseconds;
}

function waitersAmong(graph: WaitGraph, nodes: readonly WaitNode[]): readonly Waiter[] {
  const waiting = nodes.filter((node) => graph.waitOf(node) >= 0);
  return waiting.map((node) => ({ node, task: graph.taskOf(node), sinceNs: graph.trace.waits.startNs.at(graph.waitOf(node)) }));
}

/** Empty if none of them has waited long. */
function describeCalls(
  graph: WaitGraph,
  waiters: readonly Waiter[],
  source: SourceIndex,
  what: TextValue | null,
  isIdle: boolean,
  usualNs = 0,
): readonly LongWait[] {
  const { trace } = graph;
  const long = waiters.filter(({ node, sinceNs }) => isLong(trace, graph.threadOf(node), sinceNs)).sort((a, b) => a.sinceNs - b.sinceNs);
  if (long.length === 0 || source === 0) return [];
  const [{ node, task, sinceNs }, count] = [long[0], long.length];
  const ns = timeSince(trace, graph.threadOf(node), sinceNs);
  const [name, place] = [nameOfTask(trace, task), placeOf(trace, source)];
  const who =
    count === 1
      ? translatableText('{0} has waited {1} at {2}', capitalizedFunctionName(name), { ns }, place)
      : long.at(-1)!.sinceNs - sinceNs < ns / 10
        ? translatableText('{3} calls of {0} have waited {1} at {2}', functionName(name), { ns }, place, { count })
        : translatableText('{3} calls of {0} have waited up to {1} at {2}', functionName(name), { ns }, place, { count });
  const message = what === null ? translatableText('{0}.', who) : translatableText('{0} for {1}.', who, what);
  const evidence: Evidence = graph.isTask(node) ? evidenceOf(graph, [node])[0] : { kind: 'task', index: task };
  return [{ message, location: sourceLocation(trace, source), count, ns, evidence, mayBeIdle: isIdle || ns < usualNs * usualFactor }];
}

/** By source. */
const longestEndedWaits = oncePerTrace(({ sources, waits }) => {
  const longest = new Float64Array(sources.count);
  for (let wait = 0; wait < waits.count; wait++) {
    const ns = waits.endNs.at(wait) - waits.startNs.at(wait);
    if (ns > longest[waits.source[wait]]) longest[waits.source[wait]] = ns;
  }
  return longest;
});
