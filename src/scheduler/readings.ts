// Lets the clock tick between two readings of `Date` by user code. Computing takes no virtual time, so they would always be equal.

import { clockApis, tickId } from '../model/schedule/ticks.ts';
import type { DelayPlan } from './delays.ts';
import type { LogLimit } from './limitLog.ts';
import type { LoopParts } from './loop/phases.ts';
import type { Site, Sites } from './sites.ts';
import type { ThreadLog } from './threadLog.ts';

/** Each reading costs a stack, and a loop that waits for the clock has very many. */
const maxReadings = { ofStep: 1000, ofThread: 10_000 };

interface ReaderParts extends LoopParts {
  readonly delays: DelayPlan;
  readonly sites: Sites;
  readonly log: ThreadLog;
  readonly logLimit: LogLimit;
}

/** Returns the program's `Date.now`. */
export function createDateReader({ time, wallClock, steps, delays, sites, log, logLimit }: ReaderParts): () => number {
  let previous: { readonly id: string; readonly dateMs: number; readonly file: string } | undefined;
  let current = { step: steps.running, readings: 0 };
  let total = 0;
  const counts = new Map<string, number>();
  /** A helper such as `now()` is counted apart for each outermost caller. */
  const countReading = ({ key }: Site): number => {
    const caller = sites.findUserCode(Infinity);
    const path = `${key} ${caller?.file}:${caller?.line}`;
    return counts.set(path, (counts.get(path) ?? 0) + 1).get(path)!;
  };
  return () => {
    if (current.step !== steps.running) current = { step: steps.running, readings: 0 };
    let dateMs = wallClock.now();
    if (++current.readings > maxReadings.ofStep || ++total > maxReadings.ofThread) {
      if (previous !== undefined) logLimit('manyReadings', previous.file);
      previous = undefined;
      return dateMs;
    }
    const site = sites.current(clockApis.date, undefined);
    if (!site.userCode || site.isBackground) return dateMs;
    const id = `${site.key}.${++site.count}`;
    log.write(['origin', id, { previous: previous?.id, atMs: dateMs - wallClock.epochMs, caller: sites.findUserCode(1) }]);
    if (previous !== undefined) {
      const pauseMs = delays.tickBefore(tickId(previous.id, id), previous.dateMs === dateMs, () => countReading(site));
      time.pause(pauseMs);
      if (pauseMs > 0) dateMs = wallClock.now();
    }
    previous = { id, dateMs, file: site.userCode.file };
    return dateMs;
  };
}

/** Returns a function that logs the site of a reading of `performance.now` or `process.hrtime`. */
export function createMonotonicLogger(sites: Sites): () => void {
  let total = 0;
  return () => {
    if (++total <= maxReadings.ofThread) sites.current(clockApis.monotonic, undefined);
  };
}
