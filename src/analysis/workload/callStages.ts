// The stages of a pipeline that are no streams: async generators, and a last async function.
//
//     pipeline(rows, lookUp, file)      The tracer records that `lookUp` reads `rows`, and that Node.js pumps values into `file`.
//                                       The generator that starts right then makes these values.

import { functionCodes, reasonCode, taskCode } from '../../model/codes.ts';
import type { Observation } from '../../model/facts/observations.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { taskEnd, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { nextInBlock, pointOfTask } from '../blocks/blocks.ts';
import type { Stage } from './stageTime.ts';

/** A stream by the id of its resource, or a call. */
export type StageKey = `stream ${number}` | `call ${number}`;

/** Data flows from one stage to the next. */
export interface StageLink {
  readonly from: StageKey;
  readonly to: StageKey;
  readonly timeNs: Nanoseconds;
}

/** The links between a stream and the calls beside it, and among those calls. */
export function linksOfBridge(trace: Trace, { thing, side, task, timeNs }: Observation<'streamBridged'>): readonly StageLink[] {
  const stream: StageKey = `stream ${thing}`;
  // Each generator starts the one before it, by asking for its first value.
  const calls = side === 'reader' ? readersFrom(trace, task) : generatorsStartedAt(trace, task, timeNs).toReversed();
  const keys = calls.map((call): StageKey => `call ${call}`);
  const chain = side === 'reader' ? [stream, ...keys] : [...keys, stream];
  return chain.slice(1).map((to, at) => ({ from: chain[at], to, timeNs }));
}

/** The call that reads the stream, and then each call that iterates over the one before it. */
function readersFrom(trace: Trace, first: TaskIndex): readonly TaskIndex[] {
  const { tasks } = trace;
  const readers = functionCodes.has(tasks.kind[first]) ? [first] : [];
  // The loop also visits what it adds.
  for (const reader of readers)
    if (isGenerator(trace, reader) && isIterating(trace, tasks.parent[reader])) readers.push(tasks.parent[reader]);
  return readers;
}

/** The generator that starts right after a moment, and then each generator that the one before it iterates over at its start. */
function generatorsStartedAt(trace: Trace, task: TaskIndex, atNs: Nanoseconds): readonly TaskIndex[] {
  const { slices, tasks } = trace;
  const block = pointOfTask(trace, task, atNs)?.block ?? -1;
  const started: TaskIndex[] = [];
  for (let slice = block; slice >= 0; slice = nextInBlock(trace, slice)) {
    if (slices.startNs.at(slice) < atNs) continue;
    const call = slices.task[slice];
    if (!isGenerator(trace, call) || tasks.parent[call] !== (started.at(-1) ?? task)) break;
    started.push(call);
  }
  return started;
}

function isGenerator({ tasks }: Trace, task: TaskIndex): boolean {
  return tasks.kind[task] === taskCode['async generator'];
}

function isIterating(trace: Trace, task: TaskIndex): boolean {
  if (task < 0 || !functionCodes.has(trace.tasks.kind[task])) return false;
  const [first = -1] = waitsOf(trace, task);
  return trace.waits.reason[first] === reasonCode['for await'];
}

/** A call is idle in the loop that reads its input, held up at a `yield`, and otherwise busy. `hasInput`: false for the first stage. */
export function stageOfCall(trace: Trace, call: TaskIndex, range: TimeRange, hasInput: boolean): Stage {
  const { tasks, waits, strings } = trace;
  const within = (fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds =>
    Math.max(0, Math.min(toNs, range.toNs) - Math.max(fromNs, range.fromNs));
  const endNs = taskEnd(trace, call);
  const own = [...waitsOf(trace, call)];
  const input = hasInput ? own.find((wait) => waits.reason[wait] === reasonCode['for await']) : undefined;
  let idleNs = 0;
  let heldNs = 0;
  for (const wait of own) {
    const ns = within(waits.startNs.at(wait), waits.endNs.at(wait) || endNs);
    if (waits.reason[wait] === reasonCode.yield) heldNs += ns;
    else if (input !== undefined && waits.source[wait] === waits.source[input]) idleNs += ns;
  }
  const busyNs = within(tasks.createdNs.at(call), endNs) - idleNs - heldNs;
  return { name: strings[tasks.name[call]], location: sourceLocation(trace, tasks.source[call]), busyNs, heldNs, isLowerBound: false };
}
