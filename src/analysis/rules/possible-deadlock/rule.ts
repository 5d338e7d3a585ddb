// The rule `possible-deadlock`: two mutexes that concurrent calls acquire in opposite orders (the GoodLock algorithm, Havelund 2000).

import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import { nameOfSource } from '../../../model/trace/sourceLocation.ts';
import { resourceOf, waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, functionName, type Rule } from '../../findings/rule.ts';
import { foundAt, mergeAlike, nameOfTask } from '../../waitGraph/describeWaits.ts';
import type { Lock, LockUse } from '../../waitGraph/lock.ts';
import { never } from '../../waitGraph/lock.ts';
import { isMutex } from '../../waitGraph/lockFacts.ts';
import { locksOf } from '../../waitGraph/lockUses.ts';

/** For each pair of locks and each order. */
const maxCompared = 16;

interface LockOrder {
  readonly first: LockUse;
  readonly second: LockUse;
  /** All mutexes that were held at the request of the second one. */
  readonly held: readonly Lock[];
  /** The task that made this request, followed by the callers that awaited it. */
  readonly callers: readonly TaskIndex[];
}

const maxCallers = 16;
const maxHeld = 8;

export const possibleDeadlock: Rule = {
  name: 'possible-deadlock',
  isAboutOrder: true,
  question: 'Which lock orders can deadlock in another run?',
  help: [
    'One call acquired lock A and then B, and another one B and then A. This run was lucky. With other timing, each gets its first lock and waits forever for the second.',
    'Acquire the locks in the same order everywhere, for example sorted by an id, or protect both places with one lock.',
    'The rule reports calls that overlapped in time, or that handled different HTTP requests. It is silent if both held a third lock, and it does not check semaphores, pools or cycles of more than two locks. A function of your own that runs a job under a lock needs a name such as `withLock`.',
  ].join('\n\n'),
  severity: 'warning',
  recursWith: 'overlap',
  needs: 'level full',
  suggestion: translatableText('Acquire the locks in the same order everywhere.'),
  find(trace) {
    const earlier = new Map<Lock, Map<Lock, LockOrder[]>>();
    const ordersOf = (from: LockUse, to: LockUse): LockOrder[] =>
      entryOf(
        entryOf(earlier, from.lock, () => new Map()),
        to.lock,
        () => [],
      );
    const found = new Map<string, Found>();
    for (const order of findLockOrders(trace).toSorted((a, b) => a.second.requestedNs - b.second.requestedNs)) {
      ordersOf(order.first, order.second).push(order);
      const opposite = ordersOf(order.second, order.first)
        .slice(-maxCompared)
        .find((other) => canCollide(trace, order, other));
      if (opposite === undefined) continue;
      const [one, other] = [order, opposite].sort((a, b) => trace.sources.line[b.second.source] - trace.sources.line[a.second.source]);
      // Each restart by a watcher needs its own evidence.
      const thread = trace.tasks.thread[order.second.requester];
      entryOf(found, `${thread} ${one.second.source} ${other.second.source}`, () => describe(trace, one, other));
    }
    return mergeAlike([...found.values()]);
  },
};

function canCollide(trace: Trace, one: LockOrder, other: LockOrder): boolean {
  const { tasks } = trace;
  const [a, b] = [one.callers.at(-1)!, other.callers.at(-1)!];
  if (a === b || one.held.some((lock) => other.held.includes(lock))) return false;
  if ([a, b].every((task) => resourceOf(trace, tasks.parent[task]) === 'http request')) return true;
  // A caller that starts the other call decides when that runs.
  if (one.callers.includes(tasks.parent[b]) || other.callers.includes(tasks.parent[a])) return false;
  return !(tasks.settledNs.at(a) <= tasks.createdNs.at(b) || tasks.settledNs.at(b) <= tasks.createdNs.at(a));
}

function describe(trace: Trace, { first, second }: LockOrder, other: LockOrder): Found {
  return {
    ...foundAt(trace, 'lockOrder', first.requester, second.source),
    severity: 'warning',
    count: 1,
    evidence: [second, other.second].map(({ requester }) => ({ kind: 'task', index: requester })),
    message: translatableText(
      '{0} calls {1} and then {2}, and a call of {3} takes the same locks in the opposite order: they can deadlock.',
      capitalizedFunctionName(nameOfTask(trace, first.requester)),
      nameOfSource(trace, first.source),
      nameOfSource(trace, second.source),
      functionName(nameOfTask(trace, other.first.requester)),
    ),
    related: relatedAt(trace, other.second.source, translatableText('The opposite order is here')),
  };
}

/** Finds the requests for a mutex that were made while another one was held. O(uses log uses). */
function findLockOrders(trace: Trace): readonly LockOrder[] {
  const locks = locksOf(trace);
  const mutexes = locks.length < 2 ? [] : locks.filter((lock) => isMutex(trace, lock));
  if (mutexes.length < 2) return [];
  const uses = mutexes.flatMap((lock) => lock.uses.filter(({ releasedNs, kind }) => releasedNs < never && kind !== 'callback'));
  const byHolder = Map.groupBy(uses, ({ holder }) => holder);
  for (const own of byHolder.values()) own.sort((a, b) => a.grantedNs - b.grantedNs);
  return uses.flatMap((second) => {
    const callers = callersOf(trace, second.requester, byHolder);
    const holds = callers.flatMap((task) => heldDuring(byHolder.get(task) ?? [], second));
    const held = holds.map(({ lock }) => lock);
    return holds.map((first) => ({ first, second, held, callers }));
  });
}

/** Those of one task's holds that lasted from the request of `use` until it was granted. */
function heldDuring(holds: readonly LockUse[], use: LockUse): readonly LockUse[] {
  const end = countBefore(holds.length, (at) => holds[at].grantedNs <= use.requestedNs);
  return holds.slice(Math.max(0, end - maxHeld), end).filter(({ lock, releasedNs }) => lock !== use.lock && releasedNs > use.grantedNs);
}

function callersOf(trace: Trace, task: TaskIndex, byHolder: ReadonlyMap<TaskIndex, readonly LockUse[]>): readonly TaskIndex[] {
  const callers: TaskIndex[] = [];
  for (let at = task; at >= 0 && callers.length < maxCallers;) {
    callers.push(at);
    at =
      byHolder
        .get(at)
        ?.slice(0, maxHeld)
        .find(({ kind }) => kind === 'job')?.requester ?? awaitingParentOf(trace, at);
  }
  return callers;
}

function awaitingParentOf(trace: Trace, task: TaskIndex): TaskIndex {
  const { tasks, waits } = trace;
  const own = tasks.parent[task] < 0 ? [] : waitsOf(trace, tasks.parent[task]);
  const wait = own[countBefore(own.length, (at) => waits.endNs.at(own[at]) <= tasks.createdNs.at(task))];
  return waits.awaited[wait] === task ? tasks.parent[task] : -1;
}
