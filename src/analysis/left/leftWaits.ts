// The calls that still wait, and the generators that were not finished.

import { isBackgroundIn } from '../../model/backgroundTask.ts';
import { functionCodes, reasonCode } from '../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { keywordOfWait } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isPlainCall, isUserSource } from '../../model/userCode.ts';
import { isForCalls } from '../attribution/libraryWaits.ts';
import { withExplanation } from '../beneath/explainWait.ts';
import { awaitedPromise, timerOfPromise } from '../blocks/pendingWaits.ts';
import { driverOf } from '../drivers.ts';
import { relatedAt } from '../findings/finding.ts';
import { capitalizedFunctionName, functionName } from '../findings/rule.ts';
import { describeServiceWait, serviceWaitOf } from '../services/serviceWaits.ts';
import { nameOfTask, placeOf } from '../waitGraph/describeWaits.ts';
import { unfinishedCalls } from '../waitGraph/unfinishedCalls.ts';
import { describeHolders, type HeldBy } from './describeHolders.ts';
import type { Left, Moment } from './left.ts';

interface Alike {
  oldest: WaitIndex;
  count: number;
  /** Whether a heap snapshot has shown different holders for them. */
  hasMixedHolders?: boolean;
}

/** Only the innermost waits: a call that waits for another one of the user adds nothing. O(tasks + waits). */
export function leftWaits(moment: Moment): readonly Left[] {
  const { trace, timeOf } = moment;
  const { waits, tasks } = trace;
  const bySource = new Map<SourceIndex, Alike>();
  const compareAge = (a: WaitIndex, b: WaitIndex): number => waits.startNs.at(a) - waits.startNs.at(b) || a - b;
  for (const { task, wait } of unfinishedCalls(trace, moment.atNs)) {
    const source = wait < 0 ? 0 : waits.source[wait];
    if (source === 0 || !(waits.startNs.at(wait) <= timeOf(tasks.thread[task])) || !isInnermost(trace, wait)) continue;
    const { threadId, exitCode } = trace.threads[tasks.thread[task]];
    // The work in progress of a worker has ended with it.
    const isGone = moment.atNs === Number.POSITIVE_INFINITY && threadId !== 0 && exitCode !== null;
    if (isGone && !moment.hasLasted(tasks.thread[task], waits.startNs.at(wait))) continue;
    const alike = bySource.get(source);
    if (alike === undefined) bySource.set(source, { oldest: wait, count: 1 });
    else {
      alike.count++;
      alike.hasMixedHolders ||= haveDifferentHolders(trace, wait, alike.oldest);
      if (compareAge(wait, alike.oldest) < 0) alike.oldest = wait;
    }
  }
  const oldestFirst = [...bySource].sort(([, a], [, b]) => compareAge(a.oldest, b.oldest));
  return oldestFirst.filter(([source]) => isUserSource(trace, source)).map(([, alike]) => describe(moment, alike));
}

function haveDifferentHolders(trace: Trace, wait: WaitIndex, other: WaitIndex): boolean {
  const holders = describeHolders(trace, wait);
  return holders !== null && JSON.stringify(holders.message) !== JSON.stringify(describeHolders(trace, other)?.message);
}

function holdersOf(trace: Trace, { oldest, count, hasMixedHolders }: Alike): HeldBy | null {
  const holders = describeHolders(trace, oldest);
  if (holders?.isAbandoned && count > 1 && !hasMixedHolders)
    return { ...holders, message: translatableText('Nothing can settle their promises any more.') };
  if (holders === null || !hasMixedHolders) return holders;
  return {
    ...holders,
    message: translatableText('{0} This describes the oldest of the {1} calls, which wait for different resources.', holders.message, {
      count,
    }),
  };
}

function isInnermost(trace: Trace, wait: WaitIndex): boolean {
  const { waits, tasks } = trace;
  const [reason, awaited] = [waits.reason[wait], waits.awaited[wait]];
  if (reason === reasonCode['Atomics.wait']) return true;
  if (!functionCodes.has(tasks.kind[waits.task[wait]]) || reason === reasonCode.debugger) return false;
  if (!isPlainCall(trace, awaited)) return !isForCalls(trace, wait, isPlainCall);
  return !leadsToOwnLine(trace, awaited);
}

/** A function that has returned a promise has no line at which it waits, but the call whose promise that is can have one. */
function leadsToOwnLine(trace: Trace, first: TaskIndex): boolean {
  const { waits, tasks } = trace;
  const calls = new Set([first]);
  for (const call of calls) {
    const wait = tasks.lastWait[call];
    if (waits.source[wait] !== 0 || isForCalls(trace, wait, isPlainCall)) return true;
    if (isPlainCall(trace, waits.awaited[wait])) calls.add(waits.awaited[wait]);
  }
  return false;
}

function describe(moment: Moment, alike: Alike): Left {
  const { oldest, count } = alike;
  const { trace } = moment;
  const { waits, tasks } = trace;
  const [task, source, sinceNs] = [waits.task[oldest], waits.source[oldest], waits.startNs.at(oldest)];
  const [thread, name] = [tasks.thread[task], nameOfTask(trace, task)];
  const entry = { count, location: sourceLocation(trace, source)!, evidence: { kind: 'wait', index: oldest } } as const;
  // A library may have dropped a generator, so it is not said to wait.
  if (keywordOfWait(trace, oldest) === 'yield') {
    const message =
      count === 1
        ? translatableText('The generator {0} is suspended here.', name)
        : translatableText('{1} generators {0} are suspended here.', name, { count });
    const isUnusual = driverOf(trace, task) === 'scheduler' && trace.threads[thread].isFinished && moment.hasLasted(thread, sinceNs);
    return { ...entry, kind: 'generator', message, related: [], isUnusual };
  }
  const promise = awaitedPromise(trace, oldest);
  const isSleep = promise !== null && timerOfPromise(trace, promise) >= 0;
  // The timer may be only the timeout of a wait for something else.
  const holders = holdersOf(trace, alike);
  const held = isSleep && holders?.hasOnlyTimer !== false ? null : holders;
  const what = isSleep && held === null ? translatableText('a timer') : describeAwaited(trace, oldest, moment.timeOf(thread));
  const ns = moment.timeOf(thread) - sinceNs;
  const who = describeCalls(name, count, moment.atNs === Number.POSITIVE_INFINITY && trace.threads[thread].isFinished ? null : ns);
  const plain = what === null ? translatableText('{0}.', who) : translatableText('{0} for {1}.', who, what);
  const isLong = !isSleep && moment.hasLasted(thread, sinceNs);
  const isUnusual = isLong && !isBackgroundIn(trace, task, oldest, false, false);
  const sentence = isLong ? withExplanation(trace, plain, oldest, moment.atNs) : plain;
  const isElsewhere = promise !== null && placeOf(trace, promise.source) !== placeOf(trace, source);
  return {
    ...entry,
    kind: 'wait',
    message: held === null ? sentence : translatableText('{0} {1}', sentence, held.message),
    related: [
      ...relatedAt(trace, isElsewhere ? promise.source : 0, translatableText('The promise was created here')),
      ...(held?.related ?? []),
    ],
    isUnusual,
    ...(held !== null && { hasHolder: true, holders: held.message }),
    ...(held?.isAbandoned && { isAbandoned: true }),
  };
}

/** `ns`: null in a thread that has run out of work, where the time says nothing. */
function describeCalls(name: string, count: number, ns: number | null): TranslatableText {
  const [subject, object] = [capitalizedFunctionName(name), functionName(name)];
  if (ns === null)
    return count === 1 ? translatableText('{0} still waits', subject) : translatableText('{1} calls of {0} still wait', object, { count });
  return count === 1
    ? translatableText('{0} has waited {1}', subject, { ns })
    : translatableText('{2} calls of {0} have waited up to {1}', object, { ns }, { count });
}

function describeAwaited(trace: Trace, wait: WaitIndex, untilNs: number): TranslatableText | null {
  const event = factsAt(trace, trace.waits.source[wait]).event ?? factsAt(trace, awaitedPromise(trace, wait)?.source ?? 0).event;
  if (event !== undefined) return translatableText('the event "{0}"', event);
  const service = serviceWaitOf(trace, wait, untilNs);
  if (service === null) return null;
  const command = describeServiceWait(trace, service);
  return service.basis === 'recorded' ? command : translatableText('a command, probably {0}', command);
}
