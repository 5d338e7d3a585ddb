// Vector clocks: compared with a dense reference implementation, and properties of the partial order.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { allClocks, visitClocks } from '../../../src/analysis/clocks/allClocks.ts';
import { areConcurrent, clockOf, happensBefore, indexClocks, walkClock } from '../../../src/analysis/clocks/clocks.ts';
import { adjacentEvent } from '../../../src/model/trace/threadEvents.ts';
import { clockProblems } from '../../support/clockProblems.ts';
import { eventAt, traceFromText } from '../../support/traceFromText.ts';
import { execute, executions } from './randomExecution.ts';

describe('vector clocks', () => {
  it('order a receive after its send, and leave the other events concurrent', () => {
    const trace = traceFromText(`
      A: a1  send(m)  a2
      B:               b0 recv(m)  b1
    `);
    const index = indexClocks(trace);
    const [a1, a2, b0, b1] = ['a1', 'a2', 'b0', 'b1'].map((label) => eventAt(trace, label)) as [number, number, number, number];
    expect(happensBefore(index, a1, b1)).toBe(true);
    expect(happensBefore(index, b1, a1)).toBe(false);
    expect(areConcurrent(index, a2, b1)).toBe(true);
    expect(areConcurrent(index, a1, b0)).toBe(true);
  });

  it('order a thread after its spawn, and a join after the exit of the thread', () => {
    const trace = traceFromText(`
      A: a1 spawn(B)                  join(B) a2
      B:                  b1   exit
    `);
    const index = indexClocks(trace);
    const [a1, a2, b1] = ['a1', 'a2', 'b1'].map((label) => eventAt(trace, label)) as [number, number, number];
    expect(happensBefore(index, a1, b1)).toBe(true);
    expect(happensBefore(index, b1, a2)).toBe(true);
  });

  it('property: clockOf, walkClock and allClocks all equal the reference clocks', async () => {
    await fc.assert(
      fc.property(executions, (execution) => {
        const { trace, clocks } = execute(execution);
        const index = indexClocks(trace);
        const all = allClocks(trace);
        clocks.forEach((clock, event) => {
          expect([...clockOf(index, event)]).toEqual(clock);
          expect([...walkClock(index, event)]).toEqual(clock);
          expect([...all[event]]).toEqual(clock);
        });
      }),
    );
  });

  it('property: V(a) < V(b) if and only if a happened before b @variant', async () => {
    await fc.assert(
      fc.property(executions, fc.nat(), fc.nat(), (execution, first, second) => {
        const { trace, clocks } = execute(execution);
        const [a, b] = [first % clocks.length, second % clocks.length];
        const below = a !== b && clocks[a].every((value, thread) => value <= clocks[b][thread]);
        expect(happensBefore(indexClocks(trace), a, b)).toBe(below);
      }),
    );
  });

  it('property: ShiViz accepts the clocks of random executions @variant', async () => {
    await fc.assert(
      fc.property(executions, (execution) => {
        expect(clockProblems(execute(execution).trace)).toEqual([]);
      }),
    );
  });
});

describe('visitClocks', () => {
  it('visits every event of a trace with cyclic causes, and clockProblems reports the cycle', () => {
    const { trace } = execute({
      threads: 2,
      steps: [
        { thread: 0, from: 0 },
        { thread: 1, from: 1 },
      ],
    });
    const [first, second] = trace.threads.map((thread) => thread.eventRanges[0].first);
    trace.events.cause[first] = adjacentEvent(trace, second, 1);
    trace.events.cause[second] = adjacentEvent(trace, first, 1);
    const visited: number[] = [];
    visitClocks(trace, (event) => visited.push(event));
    expect(visited.toSorted((a, b) => a - b)).toEqual([0, 1, 2, 3]);
    expect(clockProblems(trace)).not.toEqual([]);
    expect([...clockOf(indexClocks(trace), adjacentEvent(trace, second, 1))]).toEqual([2, 2]);
  });
});
