// Finds the waits that an activity could not do without, from its end backwards.
//
//     handler   █·························█·······█      An outer wait only counts where no inner one does.
//     price      █·········█                             The wait of `price` has ended while `stock` was still waiting,
//     stock       █······█················█              so it has decided nothing.
//     result      ╰stock─╯╰─────stock─────╯╰handler╯

import { functionCodes, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { SpanIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { waitAt } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserSource } from '../../model/userCode.ts';
import { namesPause } from '../../model/words.ts';
import { ownerOf, tasksOfActivity } from '../attribution/owners.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

export interface DecidingWait extends TimeRange {
  /** −1 if no recorded wait covers this time. */
  readonly wait: WaitIndex;
}

/**
 * They cover `life` in order of time. The waits of Node.js and of libraries only fill what those of the user leave open.
 * @param ended - the waits after which the code of the activity ran, in the order of their ends
 */
export function findDecidingWaits(trace: Trace, span: SpanIndex, life: TimeRange, ended: readonly WaitIndex[]): readonly DecidingWait[] {
  const user: WaitIndex[] = [];
  const other: WaitIndex[] = [];
  for (const wait of ended) (isWaitOfUser(trace, wait) ? user : other).push(wait);
  const lastEndNs = user.length === 0 ? life.fromNs : trace.waits.endNs.at(user.at(-1)!);
  const isCutOff = 2 * (life.toNs - lastEndNs) > life.toNs - life.fromNs;
  const open = isCutOff ? innermostOpenWait(trace, span, life) : -1;
  const ofUser = walkBack(trace, life, open < 0 ? user : [...user, open], (wait) => awaitsOwnCall(trace, span, wait), life);
  return ofUser.flatMap((each) => (each.wait < 0 ? walkBack(trace, each, other, () => false, life) : [each]));
}

function walkBack(
  { waits }: Trace,
  range: TimeRange,
  candidates: readonly WaitIndex[],
  isOuter: (wait: WaitIndex) => boolean,
  life: TimeRange,
): DecidingWait[] {
  const endOf = (wait: WaitIndex): number => Math.min(life.toNs, waits.endNs.at(wait) || life.toNs);
  const found: DecidingWait[] = [];
  let nowNs = range.toNs;
  let outer = -1;
  const goBack = (sinceNs: number, wait: WaitIndex): void => {
    const fromNs = Math.max(sinceNs, range.fromNs);
    if (fromNs >= nowNs) return;
    found.push({ wait, fromNs, toNs: nowNs });
    nowNs = fromNs;
  };
  const fillUntil = (sinceNs: number): void => {
    if (outer >= 0) goBack(Math.max(sinceNs, waits.startNs.at(outer)), outer);
    goBack(sinceNs, -1);
  };

  for (let at = countBefore(candidates.length, (each) => endOf(candidates[each]) <= nowNs) - 1; at >= 0 && nowNs > range.fromNs; at--) {
    const wait = candidates[at];
    if (endOf(wait) > nowNs) continue;
    fillUntil(endOf(wait));
    if (isOuter(wait)) outer = wait;
    else goBack(waits.startNs.at(wait), wait);
  }
  fillUntil(range.fromNs);
  return found.reverse();
}

/** The line of a function like `sleep` says nothing, so its caller stands for it. */
function isWaitOfUser(trace: Trace, wait: WaitIndex): boolean {
  const { waits, tasks } = trace;
  const task = waits.task[wait];
  const source = waits.source[wait] || tasks.source[task];
  return source !== 0 && isLineOfUser(trace)(source) && !(functionCodes.has(tasks.kind[task]) && isNameOfPause(trace)(tasks.name[task]));
}

const isLineOfUser = oncePerTrace((trace) =>
  oncePerIndex((source) => isUserSource(trace, source) && trace.sources.facts[source].role !== 'pause'),
);
const isNameOfPause = oncePerTrace(({ strings }) => oncePerIndex((name) => namesPause(strings[name])));

function oncePerIndex(test: (index: number) => boolean): (index: number) => boolean {
  const known = new Map<number, boolean>();
  return (index) => known.get(index) ?? known.set(index, test(index)).get(index)!;
}

function awaitsOwnCall(trace: Trace, span: SpanIndex, wait: WaitIndex): boolean {
  const { waits, events, tasks } = trace;
  const waker = waits.wokenBy[wait];
  const call = waker < 0 ? waits.awaited[wait] : events.task[waker];
  if (call < 0 || call === waits.task[wait]) return false;
  const canWait = functionCodes.has(tasks.kind[call]) || tasks.kind[call] === taskCode.promise;
  const inner = canWait ? tasks.lastWait[call] : -1;
  return inner >= 0 && isWaitOfUser(trace, inner) && ownerOf(trace, call)?.span === span;
}

/** For an activity that is open at `toNs`, or has ended while its code still waited, as when its client has gone. −1 if there is none. */
export function innermostOpenWait(trace: Trace, span: SpanIndex, { toNs }: TimeRange): WaitIndex {
  const calls = tasksOfActivity(trace, span).filter((task) => functionCodes.has(trace.tasks.kind[task]));
  const waits = Array.from(calls, (call) => waitAt(trace, call, toNs));
  const isOpen = (wait: WaitIndex): boolean => wait >= 0 && trace.waits.startNs.at(wait) < toNs && !(trace.waits.endNs.at(wait) <= toNs);
  // A call that its caller does not await has not held up the activity.
  if (waits.length === 0 || !isOpen(waits[0])) return -1;
  return waits.findLast((wait) => isOpen(wait) && isWaitOfUser(trace, wait)) ?? -1;
}
