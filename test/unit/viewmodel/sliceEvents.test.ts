// Messages that a task sent or received during a slice.

import { describe, expect, it } from 'vitest';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { Column, MessageIndex } from '../../../src/model/trace/indexes.ts';
import { slicesOf } from '../../../src/model/trace/taskHistory.ts';
import { eventsOfSlice, messagesOfTask } from '../../../src/viewmodel/detail/sliceEvents.ts';
import { syntheticTrace } from '../../support/syntheticTrace.ts';

const trace = syntheticTrace({ events: 4_000 });
const index = new TraceIndex(trace);
const { slices, tasks, events, messages } = trace;

/** Finds the messages of a slice by checking every message. */
function naive(end: Column<MessageIndex>, slice: number): readonly number[] {
  const isWithin = (event: number): boolean =>
    event >= 0 &&
    events.task[event] === slices.task[slice] &&
    events.timeNs.at(event) >= slices.startNs.at(slice) &&
    events.timeNs.at(event) <= slices.endNs.at(slice);
  return Array.from({ length: messages.count }, (_, message) => message).filter((message) => isWithin(end[message]));
}

describe('eventsOfSlice and messagesOfTask', () => {
  it('return every message that the task sent or received during a slice', () => {
    let both = 0;
    for (let slice = 0; slice < slices.count; slice++) {
      const { sent, received } = eventsOfSlice(index, slice);
      expect(sent.toSorted((a, b) => a - b)).toEqual(naive(messages.send, slice));
      expect(received.toSorted((a, b) => a - b)).toEqual(naive(messages.receive, slice));
      if (sent.length > 0 || received.length > 0) both++;
    }
    expect(both).toBeGreaterThan(10);
  });

  it('return the same messages for a task as for its slices', () => {
    for (let task = 0; task < tasks.count; task++) {
      const own = slicesOf(index.trace, task);
      expect(messagesOfTask(index, task)).toEqual([...own].flatMap((slice) => eventsOfSlice(index, slice).messages).slice(0, 200));
    }
  });
});
