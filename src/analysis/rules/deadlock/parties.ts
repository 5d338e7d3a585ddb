// Divides a cycle of the wait-for graph into its parties, with the locks that each holds and wants.

import { coroutineCodes } from '../../../model/codes.ts';
import { type TextValue, translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../../model/trace/indexes.ts';
import { factsAt, nameOfSource, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { slicesOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { taskKinds } from '../../../model/vocabulary.ts';
import { findAncestor } from '../../ancestors.ts';
import { ownerOf } from '../../attribution/owners.ts';
import type { LockCall, Party } from '../../findings/finding.ts';
import { functionName } from '../../findings/rule.ts';
import { threadName } from '../../threadNames.ts';
import { holderOf } from '../../waitGraph/addLocks.ts';
import { nameOfTask, sourceOfWait } from '../../waitGraph/describeWaits.ts';
import type { Lock, LockUse } from '../../waitGraph/lock.ts';
import type { WaitGraph, WaitNode } from '../../waitGraph/waitNode.ts';

interface Member {
  readonly task: TaskIndex;
  readonly holds?: LockUse;
  wants?: LockUse;
  source: SourceIndex;
}

/** A longer cycle is not drawn. */
const maxNodes = 1000;

/** Starts with a party that waits at `first`. Empty if the cycle is too long. */
export function partiesOf(graph: WaitGraph, cycle: readonly WaitNode[], first: SourceIndex): readonly Party[] {
  if (cycle.length > maxNodes) return [];
  const { trace } = graph;
  const members = rotated(membersOf(graph, cycle), ({ source }) => source === first);
  const locks: readonly Lock[] = [...new Set(members.flatMap(({ holds }) => holds?.lock ?? []))];
  const callOf = ({ lock, source }: LockUse, task: TaskIndex, atNs: number): LockCall | null =>
    locks.includes(lock)
      ? { lock: locks.indexOf(lock) + 1, call: nameOfSource(trace, source), location: sourceLocation(trace, source), task, atNs }
      : null;
  const crossesThreads = members.some(({ task }) => trace.tasks.thread[task] !== trace.tasks.thread[members[0].task]);
  return members.map(({ task, holds, wants, source }) => {
    const owner = ownerOf(trace, task);
    const call =
      holds !== undefined && holds.holder < 0 ? translatableText('a callback') : nameOfCall(trace, task, holds?.requester ?? task);
    return {
      name: crossesThreads ? threadName(trace, trace.tasks.thread[task]) : call,
      activity: owner?.basis === 'recorded' ? trace.strings[trace.spans.name[owner.span]] : null,
      task,
      holds: holds === undefined ? null : callOf(holds, task, heldFromNs(trace, holds)),
      wants: wants === undefined ? null : callOf(wants, wants.requester, wants.requestedNs),
      location: sourceLocation(trace, source),
    };
  });
}

/** The grant to a job is recorded only when the job first waits, but it has had the lock from its start. */
function heldFromNs(trace: Trace, { kind, holder, requestedNs, grantedNs }: LockUse): number {
  if (holder < 0) return requestedNs;
  const [first] = kind === 'job' ? slicesOf(trace, holder) : [];
  return first === undefined ? grantedNs : Math.min(grantedNs, trace.slices.startNs.at(first));
}

/** A party begins after each lock, at each task that the holder of a lock has not called, and at the job that would settle a promise. */
function membersOf(graph: WaitGraph, cycle: readonly WaitNode[]): readonly Member[] {
  const nodes = rotated(cycle, (node) => graph.holds.has(node));
  const members: Member[] = [];
  for (const [at, node] of nodes.entries()) {
    const [holds, request, task, last] = [graph.holds.get(node), graph.requests.get(node), graph.taskOf(node), members.at(-1)];
    if (holds !== undefined) {
      const hold = holds.find((use) => holderOf(graph, use) === nodes[(at + 1) % nodes.length]) ?? holds[0];
      members.push({ task: hold.holder < 0 ? hold.requester : hold.holder, holds: hold, source: hold.source });
    } else if (task >= 0) {
      const isPart = last?.holds !== undefined && findAncestor(graph.trace, task, (each) => each === last.task) >= 0;
      if (isPart) last.source = sourceOfWait(graph, node);
      else members.push({ task, source: sourceOfWait(graph, node) });
    }
    const settling = graph.settlingJobs.get(node);
    if (settling !== undefined) members.push({ task: settling.requester, source: settling.source });
    if (request !== undefined && members.length > 0) Object.assign(members.at(-1)!, { wants: request, source: request.source });
  }
  return members;
}

function rotated<Item>(items: readonly Item[], isFirst: (item: Item) => boolean): readonly Item[] {
  const first = Math.max(0, items.findIndex(isFirst));
  return items.slice(first).concat(items.slice(0, first));
}

/** An anonymous job is named after the function that queued it. */
export function nameOfCall(trace: Trace, task: TaskIndex, requester: TaskIndex): TextValue {
  if (taskKinds[trace.tasks.kind[task]] === 'promise') return translatableText('a callback');
  const isAnonymous = factsAt(trace, trace.tasks.source[task]).passedTo !== undefined;
  return functionName(nameOfTask(trace, isAnonymous && coroutineCodes.has(trace.tasks.kind[requester]) ? requester : task));
}
