// Finds the things that a line has made or used, also those that the trace knows as tasks or as uses of locks.

import { outcomeCode, taskCode, timerCodes } from '../../model/codes.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { factsAt, nameOfSource, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { keywordOfWait, slicesOf, waitAt, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { observationsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { filesOf } from '../things/files.ts';
import { pileAt } from '../things/piledListeners.ts';
import { handleThingsOf, recordedThingsOf } from '../things/recordedThings.ts';
import { type HistoryEntry, stateAt, stepOf, type Thing } from '../things/thing.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';
import { type Lock, never } from '../waitGraph/lock.ts';
import { locksOf } from '../waitGraph/lockUses.ts';

export interface ThingsOfLine {
  /** Those that are still open first, then the earliest. */
  readonly things: readonly Thing[];
  readonly count: number;
}

/** O(tasks + observations), with objects only for the first `limit`. */
export function thingsAtLine(trace: Trace, isLine: (location: SourceLocation) => boolean, limit: number): ThingsOfLine {
  const { tasks, waits, sources } = trace;
  const isAt = Uint8Array.from({ length: sources.count }, (_, source) => Number(source > 0 && isLine(sourceLocation(trace, source)!)));
  const isOfLine = ({ location, steps }: Thing): boolean =>
    (location !== null && isLine(location)) || steps.some(({ source }) => isAt[source] === 1);
  const isOpen = ({ steps }: Thing): boolean => !steps.some(({ step }) => step === 'close');
  const isIdle = (thing: Thing): boolean => (stateAt(thing, Number.POSITIVE_INFINITY)?.step ?? 'idle') === 'idle';
  // A call such as `spawn` also makes streams and adds listeners, which are only its parts.
  const rankOf = (thing: Thing): number =>
    (thing.kind === 'listeners' ? 6 : thing.kind === 'stream' ? 3 : 0) + (isOpen(thing) ? Number(isIdle(thing)) : 2);
  const isShort = (thing: Thing): boolean =>
    thing.kind === 'listeners' && !thing.steps.some(({ step, timeNs }) => step === 'add' && pileAt(trace, thing, timeNs) !== null);
  const recorded = [...recordedThingsOf(trace), ...filesOf(trace)]
    .filter((thing) => isOfLine(thing) && !isShort(thing))
    .sort((a, b) => rankOf(a) - rankOf(b));
  const locks = locksOf(trace).filter(({ uses }) => uses.some(({ source, kind }) => isAt[source] === 1 && kind !== 'internal'));
  const [pending, ended]: TaskIndex[][] = [[], []];
  let count = recorded.length + locks.length;
  for (let task = 0; task < tasks.count; task++) {
    const isTimer =
      timerCodes.has(tasks.kind[task]) && (isAt[sourceOfTimer(trace, task)] === 1 || isAt[clearedAt(trace, task)?.source ?? 0] === 1);
    const isGenerator =
      (tasks.kind[task] === taskCode['async generator'] || tasks.kind[task] === taskCode.generator) &&
      (isAt[tasks.source[task]] === 1 || isAt[waits.source[tasks.lastWait[task]]] === 1);
    if (!isTimer && !isGenerator) continue;
    const own = tasks.outcome[task] === outcomeCode.pending ? pending : ended;
    if (own.length < limit) own.push(task);
    count++;
  }
  const things = [
    ...recorded.slice(0, limit),
    ...locks.slice(0, limit).map((lock) => thingOfLock(trace, lock)),
    ...[...pending, ...ended].map((task) => thingOfTask(trace, task)),
  ];
  if (count > 0) return { things: things.slice(0, limit), count };
  // A server, a worker or a watcher is known only as a handle.
  const handles = [...handleThingsOf(trace).values()].flat().filter(isOfLine);
  return { things: handles.slice(0, limit), count: handles.length };
}

/** A timer of `node:timers/promises` has no site. It belongs to the line that began to wait when it was created, until it ended. */
function sourceOfTimer(trace: Trace, timer: TaskIndex): SourceIndex {
  const { tasks, waits, slices } = trace;
  if (tasks.source[timer] !== 0) return tasks.source[timer];
  const wait = waitAt(trace, tasks.parent[timer], tasks.createdNs.at(timer));
  if (wait < 0) return 0;
  const [fired] = slicesOf(trace, timer);
  const hasOutlasted = fired !== undefined && !(waits.readyNs.at(wait) <= slices.endNs.at(fired));
  const isOneOfSeveral = /^(?:all|allSettled)$/.test(factsAt(trace, waits.source[wait]).awaitedName ?? '');
  return hasOutlasted && !isOneOfSeveral ? 0 : waits.source[wait];
}

const clearsByTime = oncePerTrace((trace) => new Map(observationsOf(trace, 'timerCleared').map((row) => [row.timeNs, row])));

function clearedAt(trace: Trace, timer: TaskIndex): { readonly task: TaskIndex; readonly source: SourceIndex } | undefined {
  return trace.tasks.outcome[timer] === outcomeCode.cancelled ? clearsByTime(trace).get(trace.tasks.settledNs.at(timer)) : undefined;
}

/** A timer or a generator. */
function thingOfTask(trace: Trace, own: TaskIndex): Thing {
  const { tasks, slices, waits } = trace;
  const [source, endNs, isTimer] = [tasks.source[own], tasks.settledNs.at(own), timerCodes.has(tasks.kind[own])];
  const steps: HistoryEntry[] = isTimer
    ? Array.from(slicesOf(trace, own), (slice) => stepOf('fire', slices.startNs.at(slice)))
    : Array.from(waitsOf(trace, own), (wait) =>
        stepOf(keywordOfWait(trace, wait) === 'yield' ? 'yield' : 'request', waits.startNs.at(wait), own, waits.source[wait]),
      );
  const cleared = clearedAt(trace, own);
  if (isTimer && tasks.outcome[own] === outcomeCode.cancelled) steps.push(stepOf('clear', endNs, cleared?.task, cleared?.source));
  else if (!isTimer && endNs >= 0) steps.push(stepOf('close', endNs));
  const made = {
    thread: tasks.thread[own],
    task: tasks.parent[own],
    createdNs: tasks.createdNs.at(own),
    location: sourceLocation(trace, isTimer ? sourceOfTimer(trace, own) : source),
  };
  return {
    ...made,
    kind: isTimer ? 'timer' : 'generator',
    name: isTimer && source !== 0 ? nameOfSource(trace, source) : nameOfTask(trace, own),
    detail: '',
    caller: 0,
    steps,
  };
}

function thingOfLock(trace: Trace, { thread, uses }: Lock): Thing {
  const steps = uses
    .flatMap(({ source, requester, holder, requestedNs, grantedNs, releasedNs }) => [
      stepOf('request', requestedNs, requester, source),
      stepOf('open', grantedNs, holder, source),
      // Only a job that is a task has a known end.
      stepOf('release', holder < 0 ? never : releasedNs, holder),
    ])
    .filter(({ timeNs }) => Number.isFinite(timeNs))
    .sort((a, b) => a.timeNs - b.timeNs);
  const [{ source, requester, requestedNs }] = uses;
  return {
    kind: 'lock',
    thread,
    name: nameOfSource(trace, source),
    detail: '',
    location: sourceLocation(trace, source),
    caller: 0,
    task: requester,
    createdNs: requestedNs,
    steps,
  };
}
