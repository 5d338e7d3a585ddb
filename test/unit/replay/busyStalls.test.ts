// Distinguishing stalls that the code caused from those that the machine caused.

import { describe, expect, it } from 'vitest';
import { type CounterKind, codeOf, spanKinds } from '../../../src/model/vocabulary.ts';
import type { SampledSeries } from '../../../src/replay/counters/sampledSeries.ts';
import { withoutIdleStalls, withoutUnsampledStalls } from '../../../src/replay/stalls/busyStalls.ts';
import type { ReplayedSpan } from '../../../src/replay/thread/replayedSpan.ts';

const ms = 1e6;
const untilNs = 3000 * ms;

/** A thread in this state for `share` of each interval between two samples. */
const series = (kind: CounterKind, share: number, everyMs = 50): SampledSeries => {
  const fromNs = Array.from({ length: untilNs / ms / everyMs }, (_, at) => at * everyMs * ms);
  return { kind, pid: 1, osThread: 1, name: '', fromNs, value: fromNs.map(() => share * 10_000), lastNs: untilNs, endNs: untilNs };
};

/** A stall that starts after one second. */
function stallOf(lengthMs: number, hasDelayed: boolean): ReplayedSpan {
  const startNs = 1000 * ms;
  const endNs = startNs + lengthMs * ms;
  return {
    row: { index: undefined },
    kind: codeOf(spanKinds, 'stall'),
    startNs,
    endNs,
    name: 0,
    task: -1,
    delayed: hasDelayed ? 0 : -1,
    waitedNs: 0,
  };
}

/**
 * The reported length of a stall in milliseconds, and the part in which the thread waited for a CPU, if any; null if it is dropped. `running`, `runnable`: shares of the time that the thread ran and
 * waited for a CPU.
 */
function reportedMs(lengthMs: number, running: number, runnable: number, hasDelayed = false): number | readonly number[] | null {
  const stall = stallOf(lengthMs, hasDelayed);
  const sampled = { running: series('running', running), runnable: series('runnable', runnable), endNs: untilNs };
  const [kept] = withoutIdleStalls([stall], sampled);
  if (kept === undefined) return null;
  const length = Math.round((kept.endNs - kept.startNs) / ms);
  return kept.waitedNs === 0 ? length : [length, Math.round(kept.waitedNs / ms)];
}

describe('withoutIdleStalls', () => {
  it('keeps a stall in which the thread was always running', () => {
    expect(reportedMs(120, 1, 0)).toBe(120);
  });

  it('keeps the time in which the thread waited for a CPU, but not the time in which it did neither', () => {
    expect(reportedMs(1500, 0.2, 0.8)).toEqual([1500, 1200]);
    expect(reportedMs(1500, 0.2, 0.4)).toEqual([920, 600]);
  });

  it('drops a stall in which the thread mostly waited for a CPU, even if something else had to wait', () => {
    expect(reportedMs(500, 0.2, 0.8, true)).toBe(null);
  });

  it('keeps a stall whose CPU time a late sample has spread over a long interval', () => {
    const stall = stallOf(450, false);
    const sampled = { running: series('running', 0.15, 3000), runnable: series('runnable', 0, 3000), endNs: untilNs };
    expect(withoutIdleStalls([stall], sampled)).toEqual([stall]);
  });

  it('keeps a short stall only if something else had to wait', () => {
    expect(reportedMs(80, 1, 0)).toBe(null);
    expect(reportedMs(80, 1, 0, true)).toBe(80);
  });

  it('keeps a synchronous sleep only if it was long and something else had to wait', () => {
    expect(reportedMs(500, 0, 0)).toBe(null);
    expect(reportedMs(100, 0, 0, true)).toBe(null);
    expect(reportedMs(500, 0, 0, true)).toBe(500);
  });
});

describe('withoutUnsampledStalls', () => {
  it('keeps a stall back until the samples after its end have arrived', () => {
    const stall = stallOf(500, true);
    const sampledUntil = (endNs: number): number =>
      withoutUnsampledStalls([stall], { running: series('running', 1), runnable: series('runnable', 0), endNs }).length;
    expect([withoutUnsampledStalls([stall], undefined).length, sampledUntil(1520 * ms), sampledUntil(1550 * ms)]).toEqual([0, 0, 1]);
  });
});

it('a stall that follows the loading of a part of Node.js keeps its place', () => {
  const stall = { kind: codeOf(spanKinds, 'stall'), startNs: 0, endNs: 2000 * ms, delayed: 1 };
  expect(withoutIdleStalls([stall], undefined, [{ fromNs: ms, toNs: 700 * ms }])).toEqual([{ ...stall, startNs: 700 * ms }]);
});
