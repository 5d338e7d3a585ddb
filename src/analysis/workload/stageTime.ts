// Says how long one stage of a pipeline was busy, and how long the next one held it up.
//
// The tracer reads the state of a stream between callbacks, so states show asynchronous work, and show it late. The slices of the
// streams' methods have the synchronous work, and correct the states within a callback:
//
//     callback      ┃ timer of enrich ·· save.write ·· parse.transform ██████ ·· enrich.transform ┃ states are read
//     save                               ╰─ busy since its call
//     enrich        busy ─╯                            not busy while parse runs  ╰─ busy again

import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import { taskTraits } from '../../model/kinds/taskKinds.ts';
import { sumOf } from '../../model/sumOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { blockOf, pointOfThread } from '../blocks/blocks.ts';

export interface Stage {
  /** Of its variable or its class. */
  readonly name: string;
  readonly location: SourceLocation | null;
  readonly busyNs: Nanoseconds;
  /** Its output was full. */
  readonly heldNs: Nanoseconds;
  /** Set if some of its synchronous work has no records, and is missing from `busyNs`. */
  readonly isLowerBound: boolean;
}

type StateChange = Pick<Observation<'stageState'>, 'state' | 'timeNs'>;

/** All lists are in order of time. */
export interface StageFacts {
  readonly thread: ThreadIndex;
  readonly changes: readonly StateChange[];
  /** The calls of its methods, and when these ran. */
  readonly startsNs: readonly Nanoseconds[];
  readonly running: readonly TimeRange[];
  /** When the methods of the other stages ran. */
  readonly ofOthers: readonly TimeRange[];
}

/** The ticks and microtasks that follow one callback. */
const maxJobs = 64;

export function timeOfStage(trace: Trace, facts: StageFacts, range: TimeRange): { busyNs: Nanoseconds; heldNs: Nanoseconds } {
  const changes = startingAtCalls(facts);
  const periodsOf = (wanted: StateChange['state']): readonly TimeRange[] => {
    const all = changes.map(({ state, timeNs }, at) => ({ state, fromNs: timeNs, toNs: changes[at + 1]?.timeNs ?? range.toNs }));
    const periods = all.filter(({ state }) => state === wanted);
    return intersect(periods, [range]);
  };
  const busy = periodsOf('busy');
  const held = periodsOf('held');
  const running = intersect(facts.running, [range]);
  const afterCompletions = intersect(facts.ofOthers, completingCallbacks(trace, facts, busy));
  return {
    busyNs: totalOf(busy) - totalOf(intersect(afterCompletions, busy)) + totalOf(running) - totalOf(intersect(running, busy)),
    heldNs: totalOf(held) - totalOf(intersect(running, held)),
  };
}

/** A stage that is found busy has been so since the last call of its method. */
function startingAtCalls({ changes, startsNs }: StageFacts): readonly StateChange[] {
  return changes.map(({ state, timeNs }, at) => {
    const callNs = startsNs[countBefore(startsNs.length, (each) => startsNs[each] <= timeNs) - 1];
    const isSinceCall = state === 'busy' && callNs > (changes[at - 1]?.timeNs ?? 0);
    return { state, timeNs: isSinceCall ? callNs : timeNs };
  });
}

/** A stage that is called again, or is no longer busy, has completed its work in the callback that led to that moment. */
function completingCallbacks(trace: Trace, { thread, startsNs }: StageFacts, busy: readonly TimeRange[]): readonly TimeRange[] {
  const moments = [...startsNs, ...busy.map(({ toNs }) => toNs)].sort((a, b) => a - b);
  return moments.map((toNs, at) => ({ fromNs: Math.max(moments[at - 1] ?? 0, startOfCallback(trace, thread, toNs)), toNs }));
}

function startOfCallback(trace: Trace, thread: ThreadIndex, atNs: Nanoseconds): Nanoseconds {
  const { slices, tasks } = trace;
  let block = pointOfThread(trace, thread, atNs)?.block ?? -1;
  for (let jobs = 0; block >= 0 && jobs < maxJobs; jobs++) {
    if (taskTraits[taskKinds[tasks.kind[slices.task[block]]]].role === 'callback') return slices.startNs.at(block);
    block = blockOf(trace, block, -1);
  }
  return atNs;
}

/** `periods` don't overlap each other. */
function intersect(ranges: readonly TimeRange[], periods: readonly TimeRange[]): readonly TimeRange[] {
  const common: TimeRange[] = [];
  for (const { fromNs, toNs } of ranges) {
    const first = countBefore(periods.length, (at) => periods[at].toNs <= fromNs);
    for (let at = first; at < periods.length && periods[at].fromNs < toNs; at++)
      common.push({ fromNs: Math.max(fromNs, periods[at].fromNs), toNs: Math.min(toNs, periods[at].toNs) });
  }
  return common;
}

function totalOf(ranges: readonly TimeRange[]): Nanoseconds {
  return sumOf(ranges, ({ fromNs, toNs }) => toNs - fromNs);
}
