// The rule `deadlock`: functions, threads or processes that wait for each other.

import type { TextValue } from '../../../model/texts/translatableText.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { nameOfSource } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findNestedAcquisitions } from '../../databases/locks/nestedAcquisitions.ts';
import { findServerDeadlocks } from '../../databases/locks/serverDeadlocks.ts';
import { relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, functionName, type Rule } from '../../findings/rule.ts';
import { threadName } from '../../threadNames.ts';
import { isAsleep } from '../../waitGraph/addThreads.ts';
import { isStreamWrite } from '../../waitGraph/addUnreadPipes.ts';
import {
  describeWaiters,
  evidenceOf,
  foundAt,
  mergeAlike,
  nameOfTask,
  placeOf,
  sourceOfWait,
  tasksAmong,
} from '../../waitGraph/describeWaits.ts';
import type { LockUse } from '../../waitGraph/lock.ts';
import { findDeadlocks, NodeSet, waitingBehind } from '../../waitGraph/reachable.ts';
import { waitGraphOf } from '../../waitGraph/waitGraph.ts';
import type { WaitGraph, WaitNode } from '../../waitGraph/waitNode.ts';
import { nameOfCall, partiesOf } from './parties.ts';
import { describeSettlingJob } from './settlingJob.ts';
import { describeLastSleepers, describeMissedNotify, sleepersText } from './sleepers.ts';

/** A participant, and where it waits for the next one. */
interface CycleStep {
  readonly task: TaskIndex;
  readonly source: SourceIndex;
  readonly who: TextValue;
  readonly where: string;
}

export const deadlock: Rule = {
  name: 'deadlock',
  isAboutOrder: true,
  question: 'Who waits for whom in a cycle?',
  help: [
    'Functions, threads or processes wait for each other, so none of them can go on. The cycle can lead through promises, locks, pools, limiters such as `p-limit`, [Web Locks, `Atomics` and messages](docs/guides/hangs-and-leaks.md#locks). Reports and the timeline draw it: each party with its request or test, the lock that it holds, and the one that it wants. The locks are numbered, because the same call can lead to different ones.',
    "Acquire locks in the same order everywhere. Don't request a lock or a slot while holding one of the same kind: pass on what you hold, or release it first.",
    'Locks are recognized by their calls in your code: an awaited call with its release in the same function, also by `using` or a `DisposableStack` that is declared with it, or a job that is passed to a lock, queue or limiter. The job is an arrow function, which may return a chain of `then`, or an async function of the same file. A cycle of `then` without an async function or a limiter is not reported. A limiter is recognized by its name, or by the call in the same file that creates it, such as `pLimit(2)`, `new PQueue()` or `util.throttle` with the option `concurrency`. So is a queue such as `fastq` whose worker function, in the same file, awaits a job of that queue. A job that awaits or returns a promise also waits for a later job that calls `resolve` on the variable or field that retains this promise, if the caller of the later job has created it. A thread that has a timer or a network connection may still be woken, and is not reported unless it sleeps in `Atomics.wait`.',
    "A lock can be computed, as in `forks[right(i)].acquire()`. A function is taken to return the same lock for the same arguments. A key that a function computes, as in `locks.acquire(keyOf(i))`, is known only by that function's arguments, so such a cycle can be missed. If a computed lock lacks the method, the `TypeError` says `(intermediate value)` in place of your expression.",
    'If a program exits by itself, as with `process.exit()`, a cycle of mutexes counts as soon as the event loop has begun another callback. The calls must have waited for 100 ms if the program still runs or was killed, or if a waiting function has just started a timer or I/O that is still pending, such as the timeout of its request. After that time, the cycle is reported even if a timeout would end it later. Semaphores, pools and limiters, such as nested calls of `p-limit`, must have waited for a second, unless the program has run out of work. A job with an empty body, as in `runExclusive(async () => {})`, is not recognized.',
    'No lock has to be recognized if workers sleep in `Atomics.wait` without a timeout, and no other thread has anything left to do. The finding then has the line of each sleep, and a call of `Atomics.notify` that woke only some of the threads there. An idle pool is left to [keeps-process-open](keeps-process-open.md): its workers sleep in a package, or were last woken by the thread that started them, or are not known to have been woken, although that thread has called `Atomics.notify` or they wait in a loop such as `while (true)`.',
    'With [Postgres and MySQL](docs/guides/hangs-and-leaks.md#locks), the rule also reports transactions that wait for a second connection while they hold all of the pool, even if a timeout has ended that. The same goes for a transaction that waits for a command on a second connection, to a table that it has written to. This works with any client, if an async function awaits the inner query. The transaction must be begun by an `await`, or run an async callback, as in `db.transaction(async (trx) => …)`. Transactions that use only `then` or plain callbacks are not followed.',
    'A deadlock that [the database itself has reported](docs/guides/hangs-and-leaks.md#locks) is a warning, with the statements of its transactions.',
  ].join('\n\n'),
  severity: 'error',
  recursWith: 'overlap',
  causes: 'hang',
  headlines: { hang: () => translatableText('The program ran into a deadlock') },
  suggestion: translatableText('Break the cycle: one side must finish or reply without waiting for the other.'),
  find(trace) {
    const graph = waitGraphOf(trace);
    const cycles = findDeadlocks(graph);
    const listed = new NodeSet(graph, cycles.flat());
    return mergeAlike(
      cycles
        .map((cycle) => describeCycle(graph, cycle, listed))
        .concat(describeLastSleepers(graph), findNestedAcquisitions(trace), findServerDeadlocks(trace)),
    );
  },
};

function describeCycle(graph: WaitGraph, cycle: readonly WaitNode[], listed: NodeSet): Found {
  const { trace } = graph;
  const steps = stepsOf(graph, cycle);
  const locks = cycle.map((node) => graph.holds.get(node)).filter((holds) => holds !== undefined);
  const behind = waitingBehind(graph, cycle, listed);
  const inCycle = cycle.filter((node) => graph.isTask(node));
  // The start of a cycle depends on the order in which the threads were read, but its first step does not.
  const first = Math.max(
    0,
    inCycle.findIndex((node) => graph.taskOf(node) === steps[0].task),
  );
  const tasks = inCycle.slice(first).concat(inCycle.slice(0, first));
  const others = tasks.filter((node) => sourceOfWait(graph, node) !== steps[0].source && graph.taskOf(node) !== steps[0].task);
  const acquired = [...new Map(locks.map(([{ source, holder }]) => [source, holder]))].flatMap(([source, holder]) =>
    relatedAt(
      trace,
      source,
      holder < 0
        ? translatableText('A job that was queued here holds a slot')
        : translatableText(
            '{0} holds the resource from {1}',
            capitalizedFunctionName(nameOfTask(trace, holder)),
            nameOfSource(trace, source),
          ),
    ),
  );
  const sleepers = locks.length > 0 ? [] : cycle.concat(behind).filter((node) => isAsleep(graph, node));
  // Which of several threads should have woken another one is unknown.
  const isOrderKnown = sleepers.length < 2;
  const parties = isOrderKnown ? partiesOf(graph, cycle, steps[0].source) : [];
  return {
    ...foundAt(trace, 'deadlock', steps[0].task, steps[0].source),
    ...(isOrderKnown ? explain(trace, steps, locks) : { message: sleepersText(sleepers.length) }),
    ...describeSettlingJob(graph, cycle),
    ...(parties.length > 0 && { cycle: parties }),
    severity: 'error',
    count: 1,
    evidence: tasks.length > 0 ? evidenceOf(graph, tasks) : steps.map(({ task }) => ({ kind: 'task', index: task })),
    explains: tasksAmong(graph, cycle, behind),
    related: describeMissedNotify(graph, sleepers).concat(describeWaiters(graph, others), acquired, describeWaiters(graph, behind)),
  };
}

function describeReentry({ who, where }: CycleStep, { 0: hold, length: count }: readonly LockUse[]): Pick<Found, 'message' | 'suggestion'> {
  return {
    message:
      count === 1
        ? translatableText('Deadlock: {0} waits at {1}, which is held by itself or by a function that waits for it.', who, where)
        : translatableText('Deadlock: {0} waits at {1}, but all {2} slots are held by calls that wait for another slot.', who, where, {
            count,
          }),
    suggestion:
      hold.kind === 'job'
        ? translatableText('Run the inner job directly, or queue it without waiting for it.')
        : translatableText('Pass on what the caller already holds, or release it before requesting it again.'),
  };
}

function explain(trace: Trace, steps: readonly CycleStep[], locks: readonly (readonly LockUse[])[]): Pick<Found, 'message' | 'suggestion'> {
  if (locks.length === 1) return describeReentry(steps[0], locks[0]);
  if (locks.length > 1)
    return { message: cycleText(steps), suggestion: translatableText('Acquire the locks in the same order everywhere.') };
  if (!steps.some(({ task }) => isStreamWrite(trace, task))) return { message: cycleText(steps) };
  const parent = functionName(nameOfTask(trace, steps[0].task));
  return {
    message: translatableText(
      'Deadlock: {0} waits for the end of a child process, which is blocked because nothing reads its output.',
      parent,
    ),
    suggestion: translatableText('Read stdout and stderr of the child, or let it ignore or inherit them.'),
  };
}

function cycleText({ 0: first, 1: second, length: count }: readonly CycleStep[]): TranslatableText {
  const { who, where } = first;
  if (count === 1) return translatableText('Deadlock: {0} waits for a promise that depends on its own result.', who);
  if (second.source === first.source && second.who === who)
    return translatableText('Deadlock: {2} calls of {0} wait for each other at {1}.', who, where, { count });
  if (count === 2)
    return translatableText('Deadlock: {0} waits at {1} for {2}, which waits at {3} for {0}.', who, where, second.who, second.where);
  return translatableText('Deadlock: {0} waits at {1} for {2}, in a cycle of {3} waits.', who, where, second.who, { count });
}

/**
 * Reduces a cycle of the wait-for graph to the steps that users recognize. Starts with the first step in the source code, so that it is the
 * same in each run.
 */
function stepsOf(graph: WaitGraph, cycle: readonly WaitNode[]): readonly CycleStep[] {
  const { trace } = graph;
  const crossesThreads = cycle.some((node) => graph.threadOf(node) !== graph.threadOf(cycle[0]));
  const jobs = new Map(cycle.flatMap((node) => graph.holds.get(node) ?? []).map(({ holder, requester }) => [holder, requester]));
  const requests = cycle.filter((node) => graph.requests.has(node));
  const steps = (requests.length > 0 ? requests : cycle.filter((node) => graph.isTask(node))).map((node): CycleStep => {
    const request = graph.requests.get(node);
    const task = request?.requester ?? graph.taskOf(node);
    const source = request?.source ?? sourceOfWait(graph, node);
    const who = crossesThreads ? threadName(trace, graph.threadOf(node)) : nameOfCall(trace, task, jobs.get(task) ?? task);
    const isCall = request !== undefined || (isAsleep(graph, node) && source > 0);
    return { task, source, who, where: isCall ? nameOfSource(trace, source) : placeOf(trace, source) };
  });
  // A task that has only returned a promise has no line to change.
  const lineOf = ({ task, source }: CycleStep): number =>
    requests.length > 0 || trace.waits.source[trace.tasks.lastWait[task]] > 0 ? trace.sources.line[source] : Number.POSITIVE_INFINITY;
  const first = steps.reduce((best, step, at) => (lineOf(step) < lineOf(steps[best]) ? at : best), 0);
  return steps.slice(first).concat(steps.slice(0, first));
}
