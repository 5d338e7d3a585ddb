// Checks a trace's vector clocks against the rules that ShiViz requires.

import { allClocks } from '../../src/analysis/clocks/allClocks.ts';
import { eventAt } from '../../src/model/trace/threadEvents.ts';
import type { Trace } from '../../src/model/trace/trace.ts';

/**
 * Returns one sentence for each violation; empty if ShiViz would accept all clocks.
 * A thread's own entry starts at 1 and grows by 1, no entry exceeds its thread's event count, and a clock is at least
 * the clock of the previous event and of the cause. O(events × threads).
 */
export function clockProblems(trace: Trace): readonly string[] {
  const clocks = allClocks(trace);
  const problems: string[] = [];
  const sizes = trace.threads.map((thread) => thread.eventCount);
  trace.threads.forEach((thread, t) => {
    for (let own = 1; own <= thread.eventCount; own++) {
      const event = eventAt(thread, own);
      const clock = clocks[event];
      const position = `thread ${t}, event ${own}`;
      if (clock[t] !== own) problems.push(`${position}: own entry is ${clock[t]}`);
      clock.forEach((value, other) => {
        if (value > sizes[other]) problems.push(`${position}: entry of thread ${other} is ${value}; it has ${sizes[other]} events`);
      });
      if (own > 1) requireAtLeast(clock, clocks[eventAt(thread, own - 1)], `${position}: below the event before it`, problems);
      const cause = trace.events.cause[event];
      if (cause >= trace.events.count) problems.push(`${position}: its cause ${cause} does not exist`);
      else if (cause >= 0) requireAtLeast(clock, clocks[cause], `${position}: below its cause`, problems);
    }
  });
  return problems;
}

function requireAtLeast(clock: Uint32Array, lowerBound: Uint32Array, position: string, problems: string[]): void {
  for (let thread = 0; thread < clock.length; thread++) {
    if (clock[thread] < lowerBound[thread]) {
      problems.push(`${position} at thread ${thread}: ${clock[thread]} < ${lowerBound[thread]}`);
      return;
    }
  }
}
