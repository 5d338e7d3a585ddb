// The callbacks that were never called, called twice, cut off or not awaited by a library, and the timers that are not those of Node.js.

import { activityCode, spanCode, taskCode } from '../../model/codes.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { factsAt, nameOfSource, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isDeepSource, isPlainCall } from '../../model/userCode.ts';
import { endOfWait } from '../attribution/libraryWaits.ts';
import { ownerAt, ownerOf } from '../attribution/owners.ts';
import { exitCallOf } from '../exitCalls.ts';
import { relatedAt } from '../findings/finding.ts';
import { observationsOf } from '../observations.ts';
import { foreignTimersOf } from '../things/foreignTimers.ts';
import { describeCallbackHolders } from './describeHolders.ts';
import { groupByLine, type Left, type Moment, relatedExit } from './left.ts';

export function leftCallbacks(moment: Moment): readonly Left[] {
  return [
    ...droppedPromises(moment),
    ...foreignTimers(moment),
    ...repeatedCallbacks(moment),
    ...cutCallbacks(moment),
    ...uncalledCallbacks(moment),
  ];
}

function uncalledCallbacks({ trace, atNs }: Moment): readonly Left[] {
  const uncalled = atNs === Number.POSITIVE_INFINITY ? observationsOf(trace, 'callbackUncalled') : [];
  const calleeOf = ({ source }: { readonly source: SourceIndex }): string => nameOfSource(trace, source);
  return groupByLine(uncalled, ({ source }) => sourceLocation(trace, source), calleeOf).map(([location, all]) => {
    const count = all.reduce((sum, each) => sum + each.count, 0);
    const fact =
      count === 1
        ? translatableText('A callback that was passed to {0} here was never called.', calleeOf(all[0]))
        : translatableText('{0} callbacks that were passed to {1} here were never called.', { count }, calleeOf(all[0]));
    const holders = describeCallbackHolders(trace, all[0]);
    const message = holders === null ? fact : translatableText('{0} Retained by: {1}.', fact, holders);
    return { kind: 'callback', count, message, location, related: [], evidence: null, isUnusual: true };
  });
}

function repeatedCallbacks({ trace, timeOf }: Moment): readonly Left[] {
  const repeats = observationsOf(trace, 'callbackRepeated').filter(({ task, timeNs }) => timeNs <= timeOf(trace.tasks.thread[task]));
  return groupByLine(repeats, ({ source }) => sourceLocation(trace, source)).map(([location, { 0: first, length: count }]) => ({
    kind: 'callback',
    count,
    message: translatableText('{0} was called a second time here.', nameOfSource(trace, first.source)),
    location,
    related: relatedAt(trace, first.earlierSource, translatableText('The first call was here')),
    evidence: { kind: 'task', index: first.task },
    // A callback may report progress, or a series of results. After an error, it is done.
    isUnusual: first.hadError,
  }));
}

/** The callbacks of `then` that the caller of `process.exit` has registered itself. */
function cutCallbacks({ trace, atNs }: Moment): readonly Left[] {
  const { pendingPromises, events } = trace;
  const cut = Array.from(atNs === Number.POSITIVE_INFINITY ? pendingPromises.reactions : []).flatMap((row) => {
    const exit = exitCallOf(trace, pendingPromises.thread[row]);
    return exit >= 0 && events.task[exit] === pendingPromises.creator[row] ? [{ exit, source: pendingPromises.source[row] }] : [];
  });
  return groupByLine(cut, ({ source }) => sourceLocation(trace, source)).map(([location, { 0: first, length: count }]) => ({
    kind: 'callback',
    count,
    message: translatableText('This callback never ran, because process.exit() came first.'),
    location,
    related: relatedExit(trace, threadOfEvent(trace, first.exit)),
    evidence: { kind: 'event', index: first.exit },
    isUnusual: true,
  }));
}

interface Calls {
  readonly first: TaskIndex;
  readonly isReturned: boolean;
  count: number;
  /** When all of them so far have ended. */
  untilNs: number;
  hasOverlapped: boolean;
}

/**
 * Emitters and routers never wait for their callbacks, which is harmless as long as the calls are independent. So a callback that is called
 * later is listed only if two of its calls have overlapped, and the handler of a request never. O(tasks + waits).
 */
function droppedPromises({ trace, timeOf, hasThings }: Moment): readonly Left[] {
  const { tasks, spans } = trace;
  if (!trace.sources.facts.some((facts) => facts?.isPackageCallback)) return [];
  const returned = awaitedDirectly(trace);
  const bySource = new Map<SourceIndex, Calls>();
  for (let task = 0; task < tasks.count; task++) {
    const source = isDeepSource(trace, tasks.source[task]) ? 0 : tasks.source[task];
    if (tasks.kind[task] !== taskCode['async function'] || !factsAt(trace, source).isPackageCallback || tasks.lastWait[task] < 0) continue;
    const [thread, startNs] = [tasks.thread[task], tasks.createdNs.at(task)];
    if (!hasThings(thread) || startNs > timeOf(thread) || (tasks.isObserved[task] === 1 && !returned.has(task))) continue;
    if (!isCalledAtOnce(trace, task) && spans.kind[ownerOf(trace, task)?.span ?? -1] === spanCode.request) continue;
    const calls = bySource.get(source) ?? { first: task, isReturned: returned.has(task), count: 0, untilNs: 0, hasOverlapped: false };
    calls.hasOverlapped ||= startNs < calls.untilNs;
    calls.untilNs = Math.max(calls.untilNs, tasks.settledNs.at(task) || Number.POSITIVE_INFINITY);
    calls.count++;
    bySource.set(source, calls);
  }
  return [...bySource].flatMap(([source, { first, count, isReturned, hasOverlapped }]): Left[] => {
    const [callee, isAtOnce] = [factsAt(trace, source).passedTo ?? '?', isCalledAtOnce(trace, first)];
    if (!isAtOnce && (isReturned || !hasOverlapped)) return [];
    const message = isReturned
      ? translatableText('{0} returned at the first await of this callback, and only passed its promise back.', callee)
      : isAtOnce
        ? translatableText('{0} ignored the promise that this callback returned, and did not wait for it.', callee)
        : translatableText('{0} ignored the promises that this callback returned, so its calls overlapped.', callee);
    return [
      {
        kind: 'dropped-promise',
        count,
        message,
        location: sourceLocation(trace, source)!,
        related: [],
        evidence: { kind: 'task', index: first },
        // Most functions that pass the promise back have nothing to do after the call.
        isUnusual: isAtOnce && !isReturned,
      },
    ];
  });
}

/** A callback after a text, as in `on('data', …)`, is a listener, even if the user's own code emits the event. */
function isCalledAtOnce(trace: Trace, task: TaskIndex): boolean {
  const { parent, source } = trace.tasks;
  return isPlainCall(trace, parent[task]) && factsAt(trace, source[task]).event === undefined;
}

/** The callbacks whose own promise the code that has passed them awaits, so that no promise of the library is in between. */
function awaitedDirectly(trace: Trace): ReadonlySet<TaskIndex> {
  const { waits, tasks } = trace;
  const found = new Set<TaskIndex>();
  for (let wait = 0; wait < waits.count; wait++) {
    const call = waits.awaited[wait];
    if (call >= 0 && tasks.parent[call] === waits.task[wait] && factsAt(trace, tasks.source[call]).isPackageCallback) found.add(call);
  }
  return found;
}

/** Only where something has not gone on after the call: tests that advance their fake timers leave nothing. */
function foreignTimers({ trace, timeOf }: Moment): readonly Left[] {
  const found = foreignTimersOf(trace).filter(({ thread, task, calledNs, wait }) => {
    const hasFailed = trace.spans.outcome[ownerAt(trace, task, calledNs)?.span ?? -1] === activityCode.failed;
    return calledNs <= timeOf(thread) && (hasFailed || (wait >= 0 && timeOf(thread) < endOfWait(trace, wait)));
  });
  return groupByLine(found, ({ source }) => sourceLocation(trace, source)).map(([location, { 0: first, length: count }]) => ({
    kind: 'foreign-timer',
    count,
    message: translatableText('This {0} is not the built-in one: it started no real timer.', nameOfSource(trace, first.source)),
    location,
    related: [],
    evidence: { kind: 'task', index: first.task },
    isUnusual: true,
  }));
}
