// Describes the nodes of the wait-for graph: where they wait, for what, and who waits behind them.

import { translatableText } from '../../model/texts/translatableText.ts';
import type { PendingPromiseIndex, SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { factsAt, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { waitReasons } from '../../model/vocabulary.ts';
import { type Evidence, type Finding, findingId, relatedAt } from '../findings/finding.ts';
import { capitalizedFunctionName, type Found, functionName } from '../findings/rule.ts';
import type { WaitGraph, WaitNode } from './waitNode.ts';

export type Related = Finding['related'];

export function nameOfTask({ strings, tasks }: Trace, task: TaskIndex): string {
  return strings[tasks.name[task]] ?? '';
}

/** Where the task waits. If it has returned a promise: where that was created, or else where its function is defined. */
export function sourceOfWait(graph: WaitGraph, node: WaitNode): SourceIndex {
  const { tasks, waits, pendingPromises } = graph.trace;
  const need = graph.needs.at(node, 0);
  const ofNeed = (): SourceIndex => graph.requests.get(need)?.source || pendingPromises.source[graph.promiseOf(need)];
  return waits.source[graph.waitOf(node)] || ofNeed() || tasks.source[graph.taskOf(node)];
}

/** `orders.ts:12` */
export function placeOf(trace: Trace, source: SourceIndex): string {
  const location = sourceLocation(trace, source);
  return location === null ? '?' : shortLocation(location);
}

/** The name of the event that a task waits for, according to the source code; empty if unknown. */
export function awaitedEventOf(
  graph: WaitGraph,
  node: WaitNode,
  promise: PendingPromiseIndex = graph.promiseOf(graph.needs.at(node, 0)),
): string {
  const { trace } = graph;
  const places = [trace.waits.source[graph.waitOf(node)], trace.pendingPromises.source[promise]];
  return places.map((source) => factsAt(trace, source).event).find(Boolean) ?? '';
}

/** Whether the task is in a `for await`, or has waited at the same place before in a loop that does not count toward its end. */
export function isLooping(graph: WaitGraph, node: WaitNode): boolean {
  const { trace } = graph;
  const [task, wait] = [graph.taskOf(node), graph.waitOf(node)];
  const { source, reason } = trace.waits;
  if (factsAt(trace, source[wait]).isInCountedLoop) return false;
  return (
    waitReasons[reason[wait]] === 'for await' || waitsOf(trace, task).some((other) => other !== wait && source[other] === source[wait])
  );
}

export function evidenceOf(graph: WaitGraph, nodes: readonly WaitNode[]): readonly Evidence[] {
  return nodes.map((node) =>
    graph.waitOf(node) < 0 ? { kind: 'task', index: graph.taskOf(node) } : { kind: 'wait', index: graph.waitOf(node) },
  );
}

/** One entry for each place, in the order of `waiters`. */
export function describeWaiters(graph: WaitGraph, waiters: readonly WaitNode[]): Related {
  const { trace } = graph;
  const tasks = waiters.filter((node) => graph.isTask(node));
  return [...Map.groupBy(tasks, (node) => sourceOfWait(graph, node))].flatMap(([source, { 0: first, length: count }]) => {
    const name = nameOfTask(trace, graph.taskOf(first));
    const message =
      count === 1
        ? translatableText('{0} is waiting for it here', capitalizedFunctionName(name))
        : translatableText('{1} calls of {0} are waiting for it here', functionName(name), { count });
    return relatedAt(trace, source, message);
  });
}

/** The tasks among the nodes of some lists, for `Found.explains`. Created when they are read, because there can be millions. */
export function tasksAmong(graph: WaitGraph, ...lists: readonly (readonly WaitNode[])[]): Iterable<Evidence> {
  return {
    *[Symbol.iterator]() {
      for (const nodes of lists) for (const node of nodes) if (graph.isTask(node)) yield { kind: 'task', index: graph.taskOf(node) };
    },
  };
}

/** The fields of a finding that say where it is. */
export function foundAt(trace: Trace, kind: string, task: TaskIndex, source: SourceIndex): Pick<Found, 'id' | 'name' | 'location'> {
  const name = nameOfTask(trace, task);
  const location = sourceLocation(trace, source);
  return { id: findingId(kind, location, name), name, location };
}

/** Combines findings with the same id. */
export function mergeAlike(found: readonly Found[]): readonly Found[] {
  return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => (alike.length === 1 ? alike[0] : merge(alike)));
}

function merge(alike: readonly Found[]): Found {
  return {
    ...alike[0],
    count: alike.reduce((sum, { count }) => sum + count, 0),
    evidence: alike.flatMap(({ evidence }) => evidence),
    explains: {
      *[Symbol.iterator]() {
        for (const { explains = [] } of alike) yield* explains;
      },
    },
  };
}
