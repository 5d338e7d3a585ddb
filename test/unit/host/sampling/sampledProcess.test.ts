// Sampling of CPU time and memory from a simulated /proc.

import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseProcessorTimes, SampledMachine } from '../../../../src/host/sampling/sampledMachine.ts';
import { SampledProcess } from '../../../../src/host/sampling/sampledProcess.ts';
import { parseSchedstat } from '../../../../src/host/sampling/sampledThread.ts';
import { SeriesLog } from '../../../../src/host/sampling/seriesLog.ts';
import { estimateShares } from '../../../../src/host/sampling/timeShares.ts';
import type { SampledSeries } from '../../../../src/replay/counters/sampledSeries.ts';
import { makeTemporaryFolder } from '../recordedFolder.ts';
import { countersOf, SimulatedProc } from './samplerRuns.ts';

const passNs = 50e6;

function setUp(): { readonly proc: SimulatedProc; readonly log: SeriesLog; readonly counters: () => readonly SampledSeries[] } {
  const folder = makeTemporaryFolder();
  const path = join(folder, '0-0-0.segment');
  const log = new SeriesLog(() => path, { runId: 'r', startNs: 0, everyMs: 50 }, Infinity);
  const proc = new SimulatedProc(folder);
  return {
    proc,
    log,
    counters: () => {
      log.close({ passes: 0, costNs: 0, unsampledThreads: 0 });
      return countersOf(path);
    },
  };
}

function named(counters: readonly SampledSeries[], name: string): Record<string, readonly number[]> {
  return Object.fromEntries(counters.filter((series) => series.name === name).map(({ kind, value }) => [kind, value]));
}

describe('SampledProcess', () => {
  it('records the running and runnable time of each thread', () => {
    const { proc, log, counters } = setUp();
    proc.memory(7, 1024);
    proc.thread(7, 7, 'MainThread', 1e9, 5e9);
    const process = new SampledProcess(proc.folder, 7, log);
    log.commit(passNs);
    proc.thread(7, 7, 'MainThread', 1e9 + passNs * 0.75, 5e9 + passNs * 0.25);
    expect(process.sample(passNs)).toBe(true);
    log.commit(passNs * 2);
    const series = counters();
    expect(named(series, 'MainThread')).toEqual({ running: [7500], runnable: [2500] });
    expect(named(series, '')).toEqual({ running: [7500], runnable: [2500], memory: [1024 * 1024] });
    expect(series.every(({ fromNs, kind }) => fromNs[0] === (kind === 'memory' ? passNs * 2 : passNs))).toBe(true);
  });

  it('assigns the time before a thread was discovered to its process', () => {
    const { proc, log, counters } = setUp();
    proc.memory(7, 1);
    proc.thread(7, 7, 'main', 0, 0);
    const process = new SampledProcess(proc.folder, 7, log);
    log.commit(passNs);
    proc.thread(7, 8, 'young', passNs / 2, 0);
    process.sample(passNs);
    log.commit(passNs * 2);
    const series = counters();
    expect(named(series, '').running).toEqual([5000]);
    expect(named(series, 'young')).toEqual({});
  });

  it('ends the counters of a thread or process that has ended', () => {
    const { proc, log, counters } = setUp();
    proc.memory(7, 1);
    proc.thread(7, 7, 'main', 0, 0);
    proc.thread(7, 8, 'short', 0, 0);
    const process = new SampledProcess(proc.folder, 7, log);
    log.commit(passNs);
    process.sample(passNs);
    log.commit(passNs * 2);
    proc.endThread(7, 8);
    expect(process.sample(passNs)).toBe(true);
    log.commit(passNs * 3);
    proc.endThread(7, 7);
    expect(process.sample(passNs)).toBe(false);
    log.commit(passNs * 4);
    const ends = counters().map(({ name, endNs }) => [name, endNs / passNs]);
    expect(new Set(ends.map(String))).toEqual(new Set(['short,2', 'main,3', ',3']));
  });

  it('knows whether it was stopped at the last sample, also if its times no longer change', () => {
    const { proc, log } = setUp();
    proc.memory(7, 1);
    proc.thread(7, 7, 'main', 0, 0);
    const process = new SampledProcess(proc.folder, 7, log);
    const states = [...'STTTS'].map((state, at) => {
      proc.thread(7, 7, 'main', Math.min(at, 1), 0, state);
      process.sample(passNs);
      return process.isStopped;
    });
    expect(states).toEqual([false, true, true, true, false]);
  });

  it('SampledMachine counts the busy CPUs from the busy share of all ticks', () => {
    const { proc, log, counters } = setUp();
    const machine = new SampledMachine(proc.folder, 8, log);
    log.commit(passNs);
    proc.machine(10, 30);
    machine.sample();
    log.commit(passNs * 2);
    machine.close();
    expect(counters().map(({ pid, value }) => [pid, ...value])).toEqual([[0, 20_000]]);
  });

  it('SampledMachine records steal time as CPUs that wait', () => {
    const { proc, log, counters } = setUp();
    const machine = new SampledMachine(proc.folder, 8, log);
    log.commit(passNs);
    proc.machine(10, 25, 5);
    machine.sample();
    log.commit(passNs * 2);
    machine.close();
    expect(Object.fromEntries(counters().map(({ kind, value }) => [kind, value]))).toEqual({ running: [20_000], runnable: [10_000] });
  });
});

describe('estimateShares', () => {
  const times = fc.array(fc.record({ ran: fc.nat(150), waited: fc.nat(150), wants: fc.boolean() }), { maxLength: 20 });

  function sharesOf(passes: readonly { ran: number; waited: number; wants: boolean }[], passedNs = 100): number[][] {
    let balanceNs: number | null = null;
    return passes.map(({ ran, waited, wants }) => {
      const parts = estimateShares(ran, waited, passedNs, balanceNs, wants);
      balanceNs = parts.balanceNs;
      return [parts.running, parts.runnable];
    });
  }

  it('property: loses no time that the kernel has reported', async () => {
    await fc.assert(
      fc.property(times, (passes) => {
        const sumOf = (at: number): number => sharesOf(passes).reduce((sum, shares) => sum + shares[at] * 100, 0);
        expect(sumOf(0)).toBeCloseTo(passes.reduce((sum, { ran }) => sum + ran, 0));
        expect(sumOf(1) + 1e-6).toBeGreaterThanOrEqual(passes.reduce((sum, { waited }) => sum + waited, 0));
      }),
    );
  });

  it('counts a wait for a CPU while it lasts, and not again when the kernel reports it', () => {
    const passes = [
      { ran: 100, waited: 0, wants: true },
      { ran: 0, waited: 0, wants: true },
      { ran: 40, waited: 125, wants: false },
    ];
    expect(sharesOf(passes).map(([, runnable]) => runnable)).toEqual([0, 1, 0.25]);
  });

  it.each([true, false])('counts unreported time as sleep if the thread has run, and wants a CPU now: %s', (wants) => {
    expect(sharesOf([{ ran: 10, waited: 20, wants }])).toEqual([[0.1, 0.2]]);
  });

  it('does not count the sleep of a thread that has just woken up', () => {
    expect(sharesOf([false, true].map((wants) => ({ ran: 0, waited: 0, wants }))).flat()).toEqual([0, 0, 0, 0]);
  });
});

describe('parseSchedstat and parseProcessorTimes', () => {
  it.each(['', 'x', '12', '12 13', '-1 2 3', '1.5 2 3'])('reject the content %j', (text) => {
    expect(parseSchedstat(text)).toBeNull();
    expect(parseProcessorTimes(text)).toBeNull();
  });

  it('parseProcessorTimes counts all ticks except idle, I/O wait and steal as busy', () => {
    expect(parseProcessorTimes('cpu  1 2 4 8 16 32 64 128 256 512\n')).toEqual({ busy: 1 + 2 + 4 + 32 + 64, stolen: 128, all: 255 });
  });
});
