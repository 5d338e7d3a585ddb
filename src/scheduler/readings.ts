// Lets the clock tick between two readings of `Date` by user code. Computing takes no virtual time, so they would always be equal.

import { tickId } from '../model/schedule/ticks.ts';
import type { DelayPlan } from './delays.ts';
import type { LoopParts } from './loop/phases.ts';
import type { Sites } from './sites.ts';

/** Each reading costs a stack, and a loop that waits for the clock has very many. */
const maxReadings = { ofStep: 1000, ofThread: 10_000 };

/** Returns the program's `Date.now`. */
export function createDateReader(
  { time, wallClock, steps, delays }: LoopParts & { readonly delays: DelayPlan },
  sites: Sites,
): () => number {
  let previous: { readonly id: string; readonly dateMs: number } | undefined;
  let current = { step: steps.running, readings: 0 };
  let total = 0;
  return () => {
    if (current.step !== steps.running) current = { step: steps.running, readings: 0 };
    let dateMs = wallClock.now();
    const site = ++current.readings > maxReadings.ofStep || ++total > maxReadings.ofThread ? undefined : sites.current('Date', undefined);
    if (!site?.userCode || site.isBackground) return dateMs;
    const id = `${site.key}.${++site.count}`;
    const pauseMs = previous?.dateMs === dateMs ? delays.tickBefore(tickId(previous.id, id), site) : 0;
    time.pause(pauseMs);
    if (pauseMs > 0) dateMs = wallClock.now();
    previous = { id, dateMs };
    return dateMs;
  };
}
