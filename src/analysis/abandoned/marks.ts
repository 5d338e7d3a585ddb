// Finds the moment that a lane marks: when the caller of its request or call gave up, and until when the work went on.

import type { SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { ownerOf } from '../attribution/owners.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { abandonedWorkOf } from './abandonedWork.ts';
import { cutWorkOf } from './cutShort.ts';
import type { GiveUpKind } from './giveUp.ts';
import { isCall } from './taskFacts.ts';

export interface GiveUpMark {
  readonly kind: GiveUpKind | 'shutdown';
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

interface Marks {
  readonly all: readonly GiveUpMark[];
  /** The first one of each request, test and call. */
  readonly span: ReadonlyMap<SpanIndex, GiveUpMark>;
  readonly task: ReadonlyMap<TaskIndex, GiveUpMark>;
}

/** A live trace asks again for each snapshot, so a large one gets no marks. */
const maxEvents = 1e6;

export const giveUpMarksOf: (trace: Trace) => Marks = oncePerTrace((trace) => {
  const marks = { all: [] as GiveUpMark[], span: new Map<SpanIndex, GiveUpMark>(), task: new Map<TaskIndex, GiveUpMark>() };
  if (trace.events.count > maxEvents) return marks;
  const add = (mark: GiveUpMark, request: SpanIndex, calls: readonly TaskIndex[]): void => {
    const span = request >= 0 ? request : (ownerOf(trace, calls[0] ?? -1)?.span ?? -1);
    marks.all.push(mark);
    if (span >= 0 && !marks.span.has(span)) marks.span.set(span, mark);
    for (const call of calls) if (!marks.task.has(call)) marks.task.set(call, mark);
  };
  for (const { giveUp, workers, untilNs } of abandonedWorkOf(trace)) {
    const calls = workers.map(({ task }) => task).filter((task) => isCall(trace, task) && trace.tasks.createdNs.at(task) <= giveUp.atNs);
    add({ kind: giveUp.kind, fromNs: giveUp.atNs, toNs: untilNs }, giveUp.request, calls.length > 0 ? calls : [giveUp.caller]);
  }
  for (const { shutdown, closing, request, call, wait } of cutWorkOf(trace)) {
    const toNs = Math.max(closing.atNs, trace.waits.endNs.at(wait) || 0);
    add({ kind: 'shutdown', fromNs: shutdown.atNs, toNs }, request, [call]);
  }
  return marks;
});
