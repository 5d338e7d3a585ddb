// Says how a step gives up its thread.

import { functionCodes, outcomeCode, taskCode } from '../../model/codes.ts';
import type { SliceIndex, SourceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { aggregateOfWait, keywordOfWait, openWaitOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { aggregateModes } from '../../model/vocabulary.ts';
import { waitBefore } from '../blocks/blocks.ts';
import { sourceOfCall } from '../blocks/writtenCalls.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { holdsThread } from './queues.ts';

/** `race` and `any` await that function of `Promise`. A callback that just ends, a throw and a stop of the thread are `other`. */
export type Ending =
  | { readonly kind: 'call' | 'resume'; readonly task: TaskIndex; readonly source?: SourceIndex }
  | { readonly kind: 'await' | 'race' | 'any' | 'yield' | 'return' | 'other'; readonly source?: SourceIndex };

/** For the code that runs right before a slice that is nested in its own. */
export function endingBefore(trace: Trace, nested: SliceIndex): Ending {
  const task = trace.slices.task[nested];
  if (!isFunction(trace, task) || holdsThread(trace, waitBefore(trace, nested))) return { kind: 'other' };
  return trace.slices.previous[nested] < 0 ? { kind: 'call', task, source: sourceOfCall(trace, task) } : { kind: 'resume', task };
}

export function endingOfSlice(trace: Trace, slice: SliceIndex): Ending {
  const { tasks, slices, aggregates } = trace;
  const task = slices.task[slice];
  const wait = waitAfter(trace, slice);
  if (wait < 0) {
    const isLast = isFunction(trace, task) && tasks.lastSlice[task] === slice;
    return { kind: isLast && tasks.outcome[task] === outcomeCode.fulfilled ? 'return' : 'other' };
  }
  const keyword = keywordOfWait(trace, wait);
  const source = trace.waits.source[wait];
  if (keyword === 'yield') return { kind: 'yield', source };
  if (keyword !== 'await' && keyword !== 'for await') return { kind: 'other' };
  const mode = aggregateModes[aggregates.mode[aggregateOfWait(trace, wait)]];
  return { kind: mode === 'race' || mode === 'any' ? mode : 'await', source };
}

function isFunction({ tasks }: Trace, task: TaskIndex): boolean {
  return functionCodes.has(tasks.kind[task]) && tasks.kind[task] !== taskCode.root;
}

/** −1 if there is none. */
function waitAfter(trace: Trace, slice: SliceIndex): WaitIndex {
  const next = nextSlicesOf(trace)[slice];
  return next > 0 ? waitBefore(trace, next) : openWaitOf(trace, trace.slices.task[slice]);
}

/** By slice: the next one of its task, or 0. O(slices). */
const nextSlicesOf = oncePerTrace(({ slices }) => {
  const next = new Uint32Array(slices.count);
  for (let slice = 0; slice < slices.count; slice++) if (slices.previous[slice] >= 0) next[slices.previous[slice]] = slice;
  return next;
});
