// A stream handles one chunk at a time, so each call of its method waits for the call before it. A trace shows that wait only where it was
// the longest one. A prediction needs it everywhere, because a faster stage makes the next one the limit.

import { taskCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { nameOfSource } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type Point, pointOfTask } from '../blocks/blocks.ts';
import { observationsOf } from '../observations.ts';

/** The methods with which the user implements a stream of Node.js. The group is the name of the stream. */
export const streamMethodName: RegExp = /^(?:(.+)\.)?_?(?:read|transform|flush|writev?)$/;

/** By the block that starts a call of an async method of a stream: the ends of the previous calls. O(tasks). */
export function previousTurnsOf(trace: Trace): ReadonlyMap<SliceIndex, readonly Point[]> {
  const { tasks } = trace;
  const turns = new Map<SliceIndex, Point[]>();
  if (observationsOf(trace, 'streamPiped', 'streamBridged').length === 0) return turns;
  for (const calls of callsByMethod(trace)) {
    // Calls that overlap are those of several streams.
    if (!calls.every((call, at) => at === 0 || tasks.createdNs.at(call) > lastStartOf(trace, calls[at - 1]))) continue;
    for (let at = 1; at < calls.length; at++) {
      const start = pointOfTask(trace, calls[at], tasks.createdNs.at(calls[at]));
      const previous = pointOfTask(trace, calls[at - 1], lastStartOf(trace, calls[at - 1]));
      if (start !== null && previous !== null && previous.block !== start.block) entryOf(turns, start.block, () => []).push(previous);
    }
  }
  return turns;
}

/** A method calls its callback in its last slice, and the next call can start within that slice. */
function lastStartOf({ tasks, slices }: Trace, call: TaskIndex): number {
  return slices.startNs.at(tasks.lastSlice[call]);
}

function callsByMethod(trace: Trace): Iterable<readonly TaskIndex[]> {
  const { tasks, sources } = trace;
  const isMethod = Array.from({ length: sources.count }, (_, source) => streamMethodName.test(nameOfSource(trace, source)));
  const calls = new Map<string, TaskIndex[]>();
  for (let task = 0; task < tasks.count; task++)
    if (tasks.kind[task] === taskCode['async function'] && isMethod[tasks.source[task]])
      entryOf(calls, `${tasks.thread[task]} ${tasks.source[task]}`, () => []).push(task);
  return calls.values();
}
