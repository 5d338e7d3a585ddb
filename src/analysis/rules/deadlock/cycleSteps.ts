// Reduces a cycle of the wait-for graph to the steps that users recognize.

import type { TextValue } from '../../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { factsAt } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { taskKinds } from '../../../model/vocabulary.ts';
import { functionName } from '../../findings/rule.ts';
import { isAsleep } from '../../hangs/addThreads.ts';
import { nameOfSource, nameOfTask, placeOf, sourceOfWait } from '../../hangs/describeWaits.ts';
import type { WaitGraph, WaitNode } from '../../hangs/waitNode.ts';
import { threadName } from '../../threadNames.ts';

/** A participant, and where it waits for the next one. */
export interface CycleStep {
  readonly task: TaskIndex;
  readonly source: SourceIndex;
  readonly who: TextValue;
  readonly where: string;
}

/** Starts with the first step in the source code, so that it is the same in each run. */
export function stepsOf(graph: WaitGraph, cycle: readonly WaitNode[]): readonly CycleStep[] {
  const { trace } = graph;
  const crossesThreads = cycle.some((node) => graph.threadOf(node) !== graph.threadOf(cycle[0]));
  const jobs = new Map(cycle.flatMap((node) => graph.holds.get(node) ?? []).map(({ holder, requester }) => [holder, requester]));
  const requests = cycle.filter((node) => graph.requests.has(node));
  const steps = (requests.length > 0 ? requests : cycle.filter((node) => graph.isTask(node))).map((node): CycleStep => {
    const request = graph.requests.get(node);
    const task = request?.requester ?? graph.taskOf(node);
    const source = request?.source ?? sourceOfWait(graph, node);
    const who = crossesThreads ? threadName(trace, graph.threadOf(node)) : functionName(nameOfCall(trace, task, jobs.get(task) ?? task));
    const isCall = request !== undefined || (isAsleep(graph, node) && source > 0);
    return { task, source, who, where: isCall ? nameOfSource(trace, source) : placeOf(trace, source) };
  });
  // A task that has only returned a promise has no line to change.
  const lineOf = ({ task, source }: CycleStep): number =>
    requests.length > 0 || trace.waits.source[trace.tasks.lastWait[task]] > 0 ? trace.sources.line[source] : Number.POSITIVE_INFINITY;
  const first = steps.reduce((best, step, at) => (lineOf(step) < lineOf(steps[best]) ? at : best), 0);
  return steps.slice(first).concat(steps.slice(0, first));
}

/** An anonymous job is named after the function that queued it. */
function nameOfCall(trace: Trace, task: TaskIndex, requester: TaskIndex): string {
  const isAnonymous = factsAt(trace, trace.tasks.source[task]).passedTo !== undefined;
  return nameOfTask(trace, isAnonymous && taskKinds[trace.tasks.kind[requester]] === 'async function' ? requester : task);
}
