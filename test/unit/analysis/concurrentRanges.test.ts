// The events before, concurrent with and after an event, compared with reference clocks.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { concurrentRanges } from '../../../src/analysis/causes/concurrentRanges.ts';
import { indexClocks } from '../../../src/analysis/clocks/clocks.ts';
import { sequenceOfEvent, threadOfEvent } from '../../../src/model/trace/threadEvents.ts';
import { execute, executions } from './randomExecution.ts';

describe('concurrentRanges', () => {
  it('property: its counts equal those of comparing all clocks, with and without edge clocks @variant', async () => {
    await fc.assert(
      fc.property(executions, fc.nat(), (execution, choice) => {
        const { trace, clocks } = execute(execution);
        const event = choice % clocks.length;
        const precedes = (a: number, b: number): boolean => clocks[a].every((value, thread) => value <= clocks[b][thread]);
        const expected = trace.threads.map(() => ({ before: 0, concurrent: 0, after: 0 }));
        for (const other of clocks.keys()) {
          const order = precedes(other, event) ? 'before' : precedes(event, other) ? 'after' : 'concurrent';
          if (other !== event) expected[threadOfEvent(trace, other)][order]++;
        }
        expect(concurrentRanges(indexClocks(trace), event)).toEqual(expected);
        expect(concurrentRanges({ ...indexClocks(trace), edgeClocks: null }, event)).toEqual(expected);
      }),
    );
  });

  it('property: neither edge of the concurrent events cuts off a send from its receive', async () => {
    await fc.assert(
      fc.property(executions, fc.nat(), (execution, choice) => {
        const { trace, clocks } = execute(execution);
        const ranges = concurrentRanges(indexClocks(trace), choice % clocks.length);
        for (const cut of [ranges.map(({ before }) => before), ranges.map(({ before, concurrent }) => before + concurrent)]) {
          const isInside = (event: number): boolean => event < 0 || sequenceOfEvent(trace, event) <= cut[threadOfEvent(trace, event)];
          expect([...clocks.keys()].filter((event) => isInside(event) && !isInside(trace.events.cause[event]))).toEqual([]);
        }
      }),
    );
  });
});
