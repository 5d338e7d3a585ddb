// Divides the running time of calls into steps. A step is a stretch in which one call runs, without the calls that it starts.
//
//     job('a'); job('b'); console.log('end');
//
//     top-level code   ██░░░░··░░░░██       one slice, in which two others are nested
//     job('a')           ████
//     job('b')                 ████
//     steps            1  2     3   4       nothing happens between the two jobs, so that stretch is no step
//
// The code of Node.js and of packages belongs to the call that it runs in. Outside of all calls, it is a step only if it has an effect,
// as the callback of `readFile` has when it prints.

import { eventCode, functionCodes, reasonCode, taskCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import { defaultThresholds } from '../../model/contract/launch.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { EventIndex, SliceIndex, SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { openWaitOf, slicesOf } from '../../model/trace/taskHistory.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserSource, isUserTask } from '../../model/userCode.ts';
import { actorOf, blockOf, nextInBlock, pointOfTask, waitBefore } from '../blocks/blocks.ts';
import { sourceOfCall } from '../blocks/writtenCalls.ts';
import { returnsOf } from '../observations.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import type { Effect } from './effects.ts';
import { type Ending, endingBefore, endingOfSlice } from './endings.ts';
import { holdsThread, type Queue, queueOf } from './queues.ts';

export interface Step extends TimeRange {
  readonly task: TaskIndex;
  readonly thread: ThreadIndex;
  /** It has several only if a debugger has interrupted it. */
  readonly slices: readonly SliceIndex[];
  readonly queue: Queue;
  readonly ending: Ending;
  /** That of its first effect with a line, or else of its `return`, or else where it starts; null if unknown. */
  readonly location: SourceLocation | null;
  readonly effects: readonly Effect[];
  /** Set if its call fails with it, or begins to wait for ever. */
  readonly isMarked?: boolean;
  /** Set if its position in a picture is not its number. */
  readonly number?: number;
}

export interface StepRequest {
  /** These calls have steps even where they have no effect. */
  readonly calls: ReadonlySet<TaskIndex>;
  /** In order of time. Each makes a step of the code that it happens in. */
  readonly effects: readonly Effect[];
  /** The events at which arrows start. */
  readonly arrowStarts: ReadonlySet<EventIndex>;
  /** By thread: until when it has only started and loaded modules. */
  readonly startedNs: readonly Nanoseconds[];
  readonly range: TimeRange;
}

/** The part of a slice between two calls that it starts. */
interface Stretch extends TimeRange {
  readonly slice: SliceIndex;
  readonly isFirst: boolean;
  readonly effects: Effect[];
  readonly ending: Ending;
}

/** In the order of their starts. O((slices of the calls since the start of the range + effects) × log slices). */
export function findSteps(trace: Trace, request: StepRequest): readonly Step[] {
  const { calls, range } = request;
  const inTasks = request.effects.filter(({ isOutsideTasks }) => !isOutsideTasks);
  const effectsByBlock = Map.groupBy(inTasks, ({ task, atNs }) => pointOfTask(trace, task, atNs)?.block ?? -1);
  const blocks = new Set(effectsByBlock.keys());
  blocks.delete(-1);
  for (const call of calls) {
    const own = slicesOf(trace, call);
    const first = countBefore(own.length, (at) => trace.slices.endNs.at(own[at]) < range.fromNs);
    for (let at = first; at < own.length; at++) blocks.add(blockOf(trace, own[at]));
  }
  const overlaps = (fromNs: Nanoseconds, toNs: Nanoseconds): boolean => fromNs <= range.toNs && toNs >= range.fromNs;
  const inRange = [...blocks].filter((block) => overlaps(trace.slices.startNs.at(block), trace.slices.endNs.at(block)));
  const steps = inRange
    .sort((a, b) => a - b)
    .flatMap((block) => {
      const stretches = stretchesOf(trace, block, calls);
      for (const effect of effectsByBlock.get(block) ?? []) stretchOf(trace, stretches, effect).effects.push(effect);
      return stretches
        .filter((each) => overlaps(each.fromNs, each.toNs) && isStep(trace, each, request))
        .map((each) => stepOf(trace, each, request));
    });
  const outside = request.effects.filter(({ isOutsideTasks, atNs }) => isOutsideTasks && overlaps(atNs, atNs));
  return [...joinAcrossStops(trace, steps), ...outside.map((effect) => stepOutsideTasks(trace, effect))].sort(
    (a, b) => a.fromNs - b.fromNs,
  );
}

/** It has no slice of its own, so it borrows the last one of the top-level code. */
function stepOutsideTasks({ tasks }: Trace, effect: Effect): Step {
  const { task, atNs, location } = effect;
  return {
    task,
    thread: tasks.thread[task],
    slices: [tasks.lastSlice[task]],
    fromNs: atNs,
    toNs: atNs,
    queue: 'unknown',
    location,
    effects: [effect],
    ending: { kind: 'other' },
  };
}

/** They cover the block, in order of time. */
function stretchesOf(trace: Trace, block: SliceIndex, calls: ReadonlySet<TaskIndex>): readonly Stretch[] {
  const { startNs, endNs, depth, task } = trace.slices;
  const stretches: Stretch[] = [];
  const stack = [block];
  let isFirst = true;
  const runUntil = (toNs: Nanoseconds, ending: Ending): void => {
    const fromNs = stretches.at(-1)?.toNs ?? startNs.at(block);
    stretches.push({ slice: stack.at(-1)!, isFirst, fromNs, toNs: Math.max(fromNs, toNs), effects: [], ending });
    isFirst = false;
  };
  const returnTo = (level: number): void => {
    while (stack.length > 0 && depth[stack.at(-1)!] >= level) {
      runUntil(endNs.at(stack.at(-1)!), endingOfSlice(trace, stack.at(-1)!));
      stack.pop();
    }
  };
  for (let slice = nextInBlock(trace, block); slice >= 0; slice = nextInBlock(trace, slice)) {
    returnTo(depth[slice]);
    if (!calls.has(task[slice]) && !isUserTask(trace, task[slice])) continue;
    runUntil(startNs.at(slice), endingBefore(trace, slice));
    stack.push(slice);
    isFirst = true;
  }
  returnTo(0);
  return stretches;
}

/** Neighbors share a time, so one of the effect's own task is preferred, and else one that starts then. */
function stretchOf({ slices }: Trace, stretches: readonly Stretch[], { atNs, task }: Effect): Stretch {
  const first = countBefore(stretches.length - 1, (at) => stretches[at].toNs < atNs);
  const end = countBefore(stretches.length, (at) => stretches[at].fromNs <= atNs);
  return stretches.slice(first, end).find(({ slice }) => slices.task[slice] === task) ?? stretches[end > first + 1 ? first + 1 : first];
}

function isStep(trace: Trace, stretch: Stretch, { calls, arrowStarts, startedNs }: StepRequest): boolean {
  const { slice, isFirst, fromNs, toNs, effects } = stretch;
  if (effects.length > 0) return true;
  const task = trace.slices.task[slice];
  if (!calls.has(task) || toNs < startedNs[trace.tasks.thread[task]]) return false;
  // After a stop of the thread, all calls on its stack get new slices, but only the innermost one runs.
  const isBelowResumedCall = fromNs === toNs && holdsThread(trace, waitBefore(trace, slice));
  if (isFirst) return !isBelowResumedCall;
  if (explainsOrder(trace, stretch.ending)) return true;
  const isStoppedHere =
    fromNs < toNs && holdsThread(trace, openWaitOf(trace, task)) && toNs === trace.slices.endNs.at(trace.tasks.lastSlice[task]);
  const computes = toNs - fromNs >= defaultThresholds.stallNs;
  return isStoppedHere || computes || findEvent(trace, stretch, (event) => arrowStarts.has(event)) >= 0;
}

/** Without a step for these, the lanes would not show why the next call runs. */
function explainsOrder({ tasks }: Trace, ending: Ending): boolean {
  if (ending.kind === 'resume') return tasks.kind[ending.task] === taskCode['async generator'];
  return ending.kind === 'yield' || ending.kind === 'race' || ending.kind === 'any';
}

/** The first such event that the task of the stretch performs in it; −1 if there is none. */
function findEvent(trace: Trace, { slice, fromNs, toNs }: Stretch, isWanted: (event: EventIndex) => boolean): EventIndex {
  const task = trace.slices.task[slice];
  const thread = trace.threads[trace.tasks.thread[task]];
  for (let sequence = countEventsBefore(trace, thread, fromNs) + 1; sequence <= thread.eventCount; sequence++) {
    const event = eventAt(thread, sequence);
    if (trace.events.timeNs.at(event) > toNs) break;
    if (actorOf(trace, event) === task && isWanted(event)) return event;
  }
  return -1;
}

function stepOf(trace: Trace, stretch: Stretch, { startedNs }: StepRequest): Step {
  const { slice, toNs, effects, ending } = stretch;
  const task = trace.slices.task[slice];
  const thread = trace.tasks.thread[task];
  const fromNs = Math.max(stretch.fromNs, Math.min(startedNs[thread], effects[0]?.atNs ?? toNs, toNs));
  const location = effects.find((effect) => effect.location !== null)?.location ?? returnIn(trace, stretch) ?? startOf(trace, stretch);
  return { task, thread, slices: [slice], fromNs, toNs, queue: queueOf(trace, slice), location, effects, ending };
}

/** Only a `return` of a promise is recorded. Null if the stretch has none. */
function returnIn(trace: Trace, { slice, fromNs, toNs }: Stretch): SourceLocation | null {
  const fact = returnsOf(trace).get(trace.slices.task[slice]);
  return fact !== undefined && fact.timeNs >= fromNs && fact.timeNs <= toNs ? sourceLocation(trace, fact.source) : null;
}

/** Its `await` or the head of its function. For a later stretch of a slice, the first line that has a record. */
function startOf(trace: Trace, stretch: Stretch): SourceLocation | null {
  const { waits, tasks, slices, events } = trace;
  const task = slices.task[stretch.slice];
  const entry = waits.source[waitBefore(trace, stretch.slice)] || tasks.source[task] || sourceOfCall(trace, task);
  if (stretch.isFirst && isUserSource(trace, entry)) return sourceLocation(trace, entry);
  const lineOf = (event: EventIndex): SourceIndex => {
    // The start and the end of a function have the line of its definition.
    const isOfFunction = functionCodes.has(tasks.kind[events.task[event]]);
    if (isOfFunction && events.kind[event] === eventCode.settle) return 0;
    const callSource = events.kind[event] === eventCode.create ? sourceOfCall(trace, events.task[event]) : 0;
    return isOfFunction && events.kind[event] === eventCode.create ? callSource : events.source[event] || callSource;
  };
  const first = findEvent(trace, stretch, (event) => isUserSource(trace, lineOf(event)));
  if (first >= 0) return sourceLocation(trace, lineOf(first));
  const fact = firstFactsOf(trace).get(task);
  return fact !== undefined && fact.timeNs >= stretch.fromNs && fact.timeNs <= stretch.toNs ? sourceLocation(trace, fact.source) : null;
}

/** By task of top-level code: its first observation with a line, such as that of `server.listen`. O(observations). */
const firstFactsOf = oncePerTrace((trace) => {
  const facts = new Map<TaskIndex, Observation>();
  for (const fact of trace.observations)
    if (trace.tasks.kind[fact.task] === taskCode.root && !facts.has(fact.task) && isUserSource(trace, fact.source))
      facts.set(fact.task, fact);
  return facts;
});

/** A stop in the debugger ends a slice, but no step. The steps of each thread are in order. */
function joinAcrossStops(trace: Trace, steps: readonly Step[]): Step[] {
  const joined: Step[] = [];
  const lastOfThread = new Map<ThreadIndex, number>();
  for (const step of steps) {
    const at = lastOfThread.get(step.thread) ?? -1;
    const earlier = joined[at];
    const followsStop = trace.waits.reason[waitBefore(trace, step.slices[0])] === reasonCode.debugger;
    if (followsStop && earlier?.task === step.task)
      joined[at] = {
        ...earlier,
        toNs: step.toNs,
        location: earlier.location ?? step.location,
        ending: step.ending,
        slices: [...earlier.slices, ...step.slices],
        effects: [...earlier.effects, ...step.effects],
      };
    else lastOfThread.set(step.thread, joined.push(step) - 1);
  }
  return joined;
}

/** The lines that it has printed, or its parts of them. */
export function outputOf({ effects }: Step): readonly string[] {
  return effects.filter(({ kind }) => kind === 'print').flatMap(({ text }) => text.split('\n'));
}
