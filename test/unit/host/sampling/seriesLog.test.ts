// The sampler segment: the values that are written are read back.

import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SeriesLog } from '../../../../src/host/sampling/seriesLog.ts';
import type { SampledSeries } from '../../../../src/replay/counters/sampledSeries.ts';
import { makeTemporaryFolder } from '../recordedFolder.ts';
import { countersOf, valueAt } from './samplerRuns.ts';

const passNs = 100;
const header = { runId: 'r', startNs: 0, everyMs: 1 };
const end = { passes: 0, costNs: 0, unsampledThreads: 0 };

/** Values of two series in each pass; undefined if a pass does not set the value. */
const passes = fc.array(fc.tuple(fc.option(fc.nat(3), { nil: undefined }), fc.option(fc.nat(3), { nil: undefined })), { maxLength: 30 });

function write(values: readonly (readonly [number | undefined, number | undefined])[]): string {
  const path = join(makeTemporaryFolder(), '0-0-0.segment');
  const log = new SeriesLog(() => path, header, Infinity);
  const rate = log.define('running', 1, 1, 'a');
  const memoryId = log.define('memory', 1, 0, '');
  values.forEach(([running, memory], pass) => {
    if (running !== undefined) log.set(rate, running);
    if (memory !== undefined) log.set(memoryId, memory);
    log.commit((pass + 1) * passNs);
  });
  log.end(rate);
  log.end(memoryId);
  log.commit((values.length + 1) * passNs);
  log.close(end);
  return path;
}

describe('SeriesLog', () => {
  it('property: preserves the rate of each pass', async () => {
    await fc.assert(
      fc.property(passes, (values) => {
        // A rate is set in every pass until its thread ends.
        const rates = values.map(([running, memory]) => [running ?? 0, memory] as const);
        const [rate] = countersOf(write(rates));
        expect(rates.map((_, pass) => valueAt(rate, (pass + 0.5) * passNs))).toEqual(rates.map(([running]) => running));
        expect(valueAt(rate, (rates.length + 0.5) * passNs)).toBeUndefined();
      }),
      { numRuns: 60 },
    );
  });

  it('property: preserves the last measured value after each pass', async () => {
    await fc.assert(
      fc.property(passes, (values) => {
        const [, memory] = countersOf(write(values));
        let last: number | undefined;
        values.slice(0, -1).forEach(([, memoryId], pass) => {
          last = memoryId ?? last;
          expect(valueAt(memory, (pass + 1.5) * passNs)).toBe(last);
        });
      }),
      { numRuns: 60 },
    );
  });

  it('writes nothing for unchanged values', () => {
    const sizeAfter = (count: number): number => statSync(write(Array.from({ length: count }, () => [5, 7] as const))).size;
    expect(sizeAfter(500) - sizeAfter(5)).toBeLessThan(20);
  });

  it('writes a pass that is larger than its buffer', () => {
    const path = join(makeTemporaryFolder(), '0-0-0.segment');
    const log = new SeriesLog(() => path, header, Infinity);
    const ids = Array.from({ length: 2000 }, (_, thread) => log.define('running', 1, thread, 'a thread with a name'));
    for (const [value, id] of ids.entries()) log.set(id, value);
    log.commit(passNs);
    log.close(end);
    expect(countersOf(path).map(({ value }) => value[0])).toEqual(ids.map((_, value) => value));
  });

  it('continues in new files, which can be read without the older ones', () => {
    const folder = makeTemporaryFolder();
    const pathOf = (index: number): string => join(folder, String(index));
    const log = new SeriesLog(pathOf, header, 1000);
    const ended = log.define('running', 1, 1, 'ended');
    const rate = log.define('running', 1, 2, 'a');
    const memory = log.define('memory', 1, 0, '');
    log.set(ended, 3);
    log.commit(passNs);
    log.end(ended);
    for (let pass = 2; pass <= 2000; pass++) {
      log.set(rate, pass % 7);
      log.set(memory, 5);
      log.commit(pass * passNs);
    }
    log.close(end);
    const files = readdirSync(folder).map((_, index) => pathOf(index));
    expect(files.length).toBeGreaterThan(3);
    for (const file of files) expect(statSync(file).size).toBeLessThan(1200);
    const rateAt = (series: readonly SampledSeries[], pass: number): number | undefined =>
      valueAt(series.find(({ name }) => name === 'a')!, (pass - 0.5) * passNs);
    const all = countersOf(...files);
    const last = countersOf(files.at(-1)!);
    expect([all.length, last.length]).toEqual([3, 2]);
    expect([2, 3, 900, 1999].map((pass) => rateAt(all, pass))).toEqual([2, 3, 900 % 7, 1999 % 7]);
    expect([rateAt(last, 2), rateAt(last, 1999), last.find(({ kind }) => kind === 'memory')!.value]).toEqual([undefined, 1999 % 7, [5]]);
  });
});
