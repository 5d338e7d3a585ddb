// Lists what is still there at the end of a run, or at any moment of it.

import { activityCode, servedCodes, spanCode } from '../../model/codes.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import { runOf, runsOf } from '../../model/trace/runs.ts';
import type { ThreadGap, Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { testsByRun } from '../activities/tests.ts';
import { detailOf, threadHas } from '../coverage.ts';
import { handledStopOf } from '../handles/handledStop.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { verdictOf } from '../simulation.ts';
import { reachesEnd, seenUntil } from '../traceEnd.ts';
import { isOverdue, longWaitNs } from '../waitGraph/overdue.ts';
import { type Left, leftKinds, type Moment } from './left.ts';
import { leftCallbacks } from './leftCallbacks.ts';
import { leftCalls } from './leftCalls.ts';
import { leftHandles } from './leftHandles.ts';
import { leftPromises } from './leftPromises.ts';
import { leftThings } from './leftThings.ts';
import { leftWaits } from './leftWaits.ts';

const rankOf = ({ isUnusual, kind }: Left): number => (isUnusual ? 0 : leftKinds.length) + leftKinds.indexOf(kind);

/** Unlike {@link findLeft}, also after a healthy run. */
export const findAllAtEnd: (trace: Trace) => readonly Left[] = oncePerTrace((trace) => findLeftAt(trace, Number.POSITIVE_INFINITY));

/** At the end of the trace, or the present. If the program has handled a stop, also what it has cleaned up since then. Once per trace. */
export const findLeft: (trace: Trace) => readonly Left[] = oncePerTrace((trace) => {
  const [atEnd, stop] = [findAllAtEnd(trace), handledStopOf(trace)];
  if (stop === null) return isHealthy(trace, atEnd) ? [] : atEnd;
  const keyOf = ({ kind, location }: Left): string => `${kind} ${location.file}:${location.line}`;
  const listed = new Set(atEnd.map(keyOf));
  const atStop = findLeftAt(trace, stop.atNs)
    .filter((entry) => !listed.has(keyOf(entry)))
    .map(
      (entry): Left => ({ ...entry, isCleanedUp: true, message: translatableText('When {0} arrived: {1}', stop.signal, entry.message) }),
    );
  return [...atEnd, ...atStop].sort((a, b) => rankOf(a) - rankOf(b));
});

/**
 * Whether the program has ended by itself with the code 0, no request has failed, and nothing unusual is left. If it has tests, only they
 * decide, because tests provoke unusual states on purpose.
 */
function isHealthy(trace: Trace, left: readonly Left[]): boolean {
  const { spans } = trace;
  if (testsByRun(trace).size === 0 && left.some(({ isUnusual }) => isUnusual)) return false;
  const judged = testsByRun(trace).size > 0 ? new Set([spanCode.test]) : servedCodes;
  for (let span = 0; span < spans.count; span++)
    if (spans.outcome[span] === activityCode.failed && judged.has(spans.kind[span])) return false;
  return !isSimulated(trace.header) && runsOf(trace).every(({ header }) => header.ended?.code === 0 && header.stoppedNs === undefined);
}

/** The unusual entries first, then by kind. O(waits + tasks + observations). */
export function findLeftAt(trace: Trace, atNs: Nanoseconds): readonly Left[] {
  const moment = momentOf(trace, atNs);
  // A simulation ends in the middle of the work of its nodes, unless it has waited for them in vain.
  const isCutShort = atNs === Number.POSITIVE_INFINITY && isSimulated(trace.header) && verdictOf(trace)?.failure !== 'hang';
  return [leftWaits, leftThings, leftHandles, leftCalls, leftCallbacks, leftPromises]
    .flatMap((find) => find(moment))
    .filter(({ isUnusual }) => isUnusual || !isCutShort)
    .sort((a, b) => rankOf(a) - rankOf(b));
}

/** The processes of which a heap snapshot would tell more: their main thread has an unusual wait, and has recorded all of its promises. */
export function pidsWithLongWaits(trace: Trace): readonly number[] {
  const { threads, tasks, waits } = trace;
  const waiting = findLeft(trace).flatMap(({ kind, isUnusual, evidence }) =>
    kind === 'wait' && evidence?.kind === 'wait' && isUnusual ? [tasks.thread[waits.task[evidence.index]]] : [],
  );
  return [
    ...new Set(
      waiting
        .filter((thread) => threads[thread].threadId === 0 && threadHas(trace, thread, 'level full'))
        .map((thread) => threads[thread].pid),
    ),
  ];
}

function momentOf(trace: Trace, atNs: Nanoseconds): Moment {
  const isEnd = atNs === Number.POSITIVE_INFINITY;
  const times = trace.threads.map(({ startNs, endNs, gaps }, thread) => {
    const timeNs = isEnd ? seenUntil(trace, thread) : atNs;
    const isKnown = isEnd ? reachesEnd(trace, thread) : startNs <= atNs && !(endNs < atNs);
    const isInGap = gaps.some(({ fromNs, toNs }) => fromNs < timeNs && timeNs <= toNs);
    return isKnown && !isInGap && runOf(trace, thread).imported === undefined ? timeNs : Number.NaN;
  });
  // What was open before a gap, or before level `watch`, may have been closed without a record.
  const followed = (isHarmless: (gap: ThreadGap, at: number) => boolean): readonly boolean[] =>
    trace.threads.map(
      ({ gaps }, thread) =>
        times[thread] >= 0 &&
        gaps.every((gap, at) => gap.fromNs >= times[thread] || isHarmless(gap, at)) &&
        detailOf(trace, thread, 0, times[thread]) === 'full',
    );
  const [hasThings, hasLaterThings] = [followed(() => false), followed(({ reason }, at) => at === 0 && reason === 'notLoaded')];
  return {
    trace,
    atNs,
    timeOf: (thread) => times[thread],
    hasThings: (thread) => hasThings[thread],
    hasLaterThings: (thread) => hasLaterThings[thread],
    hasLasted: (thread, sinceNs) => (isEnd ? isOverdue(trace, thread, sinceNs) : atNs - sinceNs >= longWaitNs),
  };
}
