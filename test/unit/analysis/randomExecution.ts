// Random executions of several threads, with reference vector clocks.

import * as fc from 'fast-check';
import { adjacentEvent, eventAt } from '../../../src/model/trace/threadEvents.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { LiveRun } from '../../support/liveRun.ts';
import { framesOf } from '../../support/randomRuns.ts';
import { testManifest } from '../../support/recordStream.ts';

interface Step {
  readonly thread: number;
  /** The thread whose last event causes this one. The same as `thread` if the event has no cause in another thread. */
  readonly from: number;
}

export interface Execution {
  readonly threads: number;
  readonly steps: readonly Step[];
}

export const executions: fc.Arbitrary<Execution> = fc.integer({ min: 1, max: 6 }).chain((threads) =>
  fc.record({
    threads: fc.constant(threads),
    steps: fc.array(fc.record({ thread: fc.nat(threads - 1), from: fc.nat(threads - 1) }), { maxLength: 60 }),
  }),
);

/** Builds a trace of marks with these causes, and computes the full clock of every event step by step, as the definition says. */
export function execute({ threads, steps }: Execution): { readonly trace: Trace; readonly clocks: readonly (readonly number[])[] } {
  // One frame per event, so that the events of the threads alternate in the table.
  const mark = { kind: 23, passed: 1, a: 0, b: 0 };
  const frames = Array.from({ length: threads }, (_, thread) =>
    framesOf(
      { pid: 1 + thread, startNs: thread },
      steps.filter((step) => step.thread === thread).map(() => mark),
      [1],
    ),
  );
  const run = new LiveRun(testManifest);
  for (const thread of [...frames.keys(), ...steps.map((step) => step.thread)]) run.push(thread, frames[thread].splice(0, 1));
  const trace = run.copy();
  const clocks: number[][] = new Array(trace.events.count);
  const last: number[] = trace.threads.map((thread, index) => {
    clocks[eventAt(thread, 1)] = trace.threads.map((_, other) => (other === index ? 1 : 0));
    return eventAt(thread, 1);
  });
  for (const { thread, from } of steps) {
    const event = adjacentEvent(trace, last[thread], 1);
    const before = clocks[last[thread]];
    const cause = from === thread ? before : clocks[last[from]];
    if (from !== thread) trace.events.cause[event] = last[from];
    clocks[event] = before.map((value, other) => Math.max(value, cause[other]));
    clocks[event][thread]++;
    last[thread] = event;
  }
  return { trace, clocks };
}
