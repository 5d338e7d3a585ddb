// The timeline as a tree for screen readers: threads, below each its events in order, and below each event what it led to.

import { type ChainStep, eventStep, momentOfEvent, resumeStep } from '../../analysis/causes/step.ts';
import { threadName } from '../../analysis/threadNames.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import { lastSliceBy, waitsOf } from '../../model/trace/taskHistory.ts';
import { countEventsBefore, eventAt } from '../../model/trace/threadEvents.ts';
import type { Thread, Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserTask } from '../../model/userCode.ts';
import { eventKinds } from '../../model/vocabulary.ts';
import type { OutlinePage } from '../../protocol/causes.ts';
import type { Selection } from '../../protocol/selection.ts';
import { anchorOf } from './anchor.ts';
import { describeStep } from './describeStep.ts';
import { effectsOf } from './effectsOf.ts';

type Item = OutlinePage['items'][number];

const pageSize = 50;
const maxSearchedEvents = 100_000;

export function outlineOf(index: TraceIndex, parent: Selection | null, fromNs: Nanoseconds, skipped: number): OutlinePage {
  const { trace } = index;
  const pageOf = <Row>(rows: readonly Row[], toItem: (row: Row) => Item): OutlinePage => ({
    items: rows.slice(skipped, skipped + pageSize).map(toItem),
    next: rows.length > skipped + pageSize ? skipped + pageSize : null,
  });
  if (parent === null)
    return pageOf([...trace.threads.entries()], ([thread, { lane }]) => ({
      name: threadName(trace, thread),
      select: { kind: 'lane', index: lane },
    }));
  const thread = parent.kind === 'lane' ? trace.threads[trace.lanes[parent.index].thread] : undefined;
  if (thread !== undefined) return eventsOf(index, thread, Math.max(skipped, countEventsBefore(trace, thread, fromNs)));
  const anchor = anchorOf(index, parent);
  return pageOf(anchor === null ? [] : effectsOf(index, parent, anchor), (step) => itemOf(index, step));
}

function eventsOf(index: TraceIndex, thread: Thread, skipped: number): OutlinePage {
  const items: Item[] = [];
  let passed = skipped;
  while (passed < Math.min(thread.eventCount, skipped + maxSearchedEvents) && items.length < pageSize) {
    const step = stepOf(index.trace, eventAt(thread, ++passed));
    if (step !== null) items.push(itemOf(index, step));
  }
  return { items, next: passed < thread.eventCount ? passed : null };
}

/** Null for the bookkeeping of tasks, except where user code starts to run or to wait. */
function stepOf(trace: Trace, event: EventIndex): ChainStep | null {
  const { events, slices, waits } = trace;
  const kind = eventKinds[events.kind[event]];
  const task = events.task[event];
  if (kind !== 'create' && kind !== 'wake' && kind !== 'block') return kind === 'settle' ? null : eventStep(trace, event);
  if (task < 0 || !isUserTask(trace, task)) return null;
  const at = momentOfEvent(trace, event);
  if (kind !== 'block') {
    const slice = lastSliceBy(trace, task, at.atNs);
    return slice >= 0 && slices.startNs.at(slice) === at.atNs ? resumeStep(trace, slice) : null;
  }
  const own = waitsOf(trace, task);
  const wait = own[countBefore(own.length, (row) => waits.startNs.at(own[row]) < at.atNs)];
  return wait === undefined
    ? null
    : { kind: 'waited', wait, outer: wait, isWhole: true, from: at, to: { ...at, atNs: waits.endNs.at(wait) || at.atNs } };
}

function itemOf(index: TraceIndex, step: ChainStep): Item {
  const { text, time, source, select } = describeStep(index, step);
  return { name: [text, time, ...(source === null ? [] : [shortLocation(source)])].join(', '), select };
}
