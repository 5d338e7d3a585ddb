// Finds tasks that never settled, grouped by the source location where they wait. Tasks that wait only for them are listed as related.

import type { SourceIndex, TaskIndex, WaitIndex } from '../model/indexes.ts';
import { type SourceLocation, sourceLocation } from '../model/sourceLocation.ts';
import type { Trace } from '../model/trace.ts';
import { type Evidence, findingId, type RelatedLocation, type UnsettledFinding } from './finding.ts';
import { neededTasks } from './neededTasks.ts';
import { type PendingTask, pendingTasks } from './pendingTasks.ts';

/** When a program is stopped, only waits longer than this are findings. Shorter ones were probably in progress. */
const longWaitNs = 1e9;

/** Other tasks have the index of their open wait, or −1. */
const notPending = -2;

interface Waiting {
  readonly kind: UnsettledFinding['kind'];
  readonly name: string;
  readonly location: SourceLocation | null;
  readonly evidence: Evidence[];
  longestNs: number;
  readonly related: Map<string, RelatedLocation>;
}

/** Findings with the most tasks first. Empty while the program runs, because any wait may still end. O(tasks + length of wait chains). */
export function findUnsettled(trace: Trace): readonly UnsettledFinding[] {
  if (trace.header.ended === null) return [];
  const pending = pendingTasks(trace);
  const waitOf = new Int32Array(trace.tasks.count).fill(notPending);
  for (const { task, wait } of pending) waitOf[task] = wait;
  const found = new Map<string, Waiting>();
  const origins = originsOf(trace, pending, waitOf);
  const needed = new Uint8Array(trace.tasks.count);
  for (const task of neededTasks(trace, pending, origins)) needed[origins[task]] = 1;
  const findingOf: (Waiting | undefined)[] = new Array(trace.tasks.count);
  const bySource = new Map<number, Waiting>();
  for (const each of pending) {
    const { task, wait } = each;
    const isCycle = origins[task] === task && wait >= 0 && isPending(waitOf, trace.waits.awaited[wait]);
    const kind = isCycle || needed[task] === 1 ? kindOf(trace, each) : null;
    if (kind === null) continue;
    // Building an id takes long, and many tasks wait at the same location.
    const key = (sourceOfWait(trace, task, wait) * trace.strings.length + trace.tasks.name[task]) * 2 + (kind === 'neverSettled' ? 0 : 1);
    const finding = bySource.get(key) ?? findingAt(trace, kind, each, found);
    bySource.set(key, finding);
    addEvidence(trace, each, finding);
    findingOf[task] = finding;
  }
  for (const { task, wait, isBackground } of pending) {
    const origin = origins[task];
    if (origin !== task && !isBackground) addRelated(trace, task, wait, findingOf[origin]);
  }
  return Array.from(found, ([id, { kind, name, location, evidence, longestNs, related }]): UnsettledFinding => {
    const severity = kind === 'neverSettled' ? 'warning' : 'information';
    return { kind, id, severity, name, location, evidence, longestNs, count: evidence.length, related: [...related.values()] };
  }).sort((a, b) => b.count - a.count);
}

/**
 * Null if the pending task is not a problem: its thread ended for another reason, or the program ended it while the task was in progress.
 */
function kindOf({ tasks, threads, waits, header }: Trace, { task, wait }: PendingTask): UnsettledFinding['kind'] | null {
  const { isFinished, complete, exitCode, endNs } = threads[tasks.thread[task]];
  if (isFinished) return complete ? 'neverSettled' : null;
  const waitsLong = wait >= 0 && endNs - waits.startNs.at(wait) >= longWaitNs;
  return header.ended?.signal != null && exitCode === null && waitsLong ? 'stillWaiting' : null;
}

function isPending(waitOf: Int32Array, task: TaskIndex): boolean {
  return task >= 0 && waitOf[task] !== notPending;
}

/** For each pending task, the last task in its chain of waits; in a cycle, the one with the lowest index. O(tasks). */
function originsOf({ waits }: Trace, pending: readonly PendingTask[], waitOf: Int32Array): Int32Array {
  const origins = new Int32Array(waitOf.length).fill(-1);
  const nextOf = (task: TaskIndex): number => {
    const awaited = waitOf[task] < 0 ? -1 : waits.awaited[waitOf[task]];
    return isPending(waitOf, awaited) ? awaited : task;
  };
  for (const { task } of pending) {
    if (origins[task] >= 0) continue;
    if (nextOf(task) === task) {
      origins[task] = task;
      continue;
    }
    const chain = new Set<number>();
    let at = task;
    while (origins[at] < 0 && !chain.has(at)) {
      chain.add(at);
      at = nextOf(at);
    }
    const origin = origins[at] < 0 ? firstOfCycle(chain, at) : origins[at];
    for (const each of chain) origins[each] = origin;
  }
  return origins;
}

/** The cycle consists of the tasks in the chain from `at` on. */
function firstOfCycle(chain: ReadonlySet<number>, at: number): number {
  const members = [...chain];
  return members.slice(members.indexOf(at)).reduce((first, each) => Math.min(first, each));
}

/** Returns the finding for a location, and adds it if it is new. */
function findingAt(trace: Trace, kind: UnsettledFinding['kind'], { task, wait }: PendingTask, found: Map<string, Waiting>): Waiting {
  const name = trace.strings[trace.tasks.name[task]];
  const location = sourceLocation(trace, sourceOfWait(trace, task, wait));
  const id = findingId(kind, location, name);
  const finding = found.get(id) ?? { kind, name, location, evidence: [], longestNs: 0, related: new Map() };
  found.set(id, finding);
  return finding;
}

function addEvidence({ tasks, threads, waits }: Trace, { task, wait }: PendingTask, finding: Waiting): void {
  finding.evidence.push(wait < 0 ? { kind: 'task', index: task } : { kind: 'wait', index: wait });
  const since = wait < 0 ? tasks.createdNs.at(task) : waits.startNs.at(wait);
  finding.longestNs = Math.max(finding.longestNs, threads[tasks.thread[task]].endNs - since);
}

function addRelated(trace: Trace, task: TaskIndex, wait: WaitIndex, finding: Waiting | undefined): void {
  const location = sourceLocation(trace, sourceOfWait(trace, task, wait));
  if (finding === undefined || location === null) return;
  const name = trace.strings[trace.tasks.name[task]];
  const key = findingId(finding.kind, location, name);
  finding.related.set(key, { name, location, tasks: (finding.related.get(key)?.tasks ?? 0) + 1 });
}

/** Where the task waits; if that is unknown, where its function is defined. Index in the source table. */
function sourceOfWait({ tasks, waits }: Trace, task: TaskIndex, wait: WaitIndex): SourceIndex {
  return (wait < 0 ? 0 : waits.source[wait]) || tasks.source[task];
}
