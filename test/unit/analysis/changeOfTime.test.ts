// When a change of time is claimed, and which printed lines count as equal.

import { describe, expect, it } from 'vitest';
import { isNotable, judgeTime } from '../../../src/analysis/diff/changeOfTime.ts';
import { createMask } from '../../../src/analysis/diff/volatileText.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const samples = (times: readonly number[], noiseMs = 0) => times.map((ms) => ({ ns: ms * 1e6, noiseNs: noiseMs * 1e6 }));
const around = (ms: number, step = ms / 100, count = 10): number[] => Array.from({ length: count }, (_, at) => ms + at * step);

describe('the verdict on a time', () => {
  it.each([
    ['slower', 'a shift beyond the spread', around(100), around(130)],
    ['faster', 'the reverse', around(130), around(100)],
    ['slower', 'that shift despite an outlier', [...around(100, 1, 9), 900], around(130)],
    ['same', 'middle halves that overlap', around(100, 20), around(130, 20)],
    ['same', 'a drift of less than a tenth', around(100, 0.01), around(108, 0.01)],
    ['same', 'a drift of less than a millisecond', around(0.4), around(0.9)],
    ['few', 'four samples', around(100, 1, 4), around(500)],
    ['chance', 'five samples with an outlier', [...around(100, 1, 4), 900], around(130, 1, 5)],
  ])('is "%s" for %s', (verdict, _name, before, after) => {
    expect(judgeTime(samples(before), samples(after))).toBe(verdict);
  });

  it('is "noise" if the slower run has waited for a CPU that long', () => {
    expect(judgeTime(samples(around(100)), samples(around(150), 50))).toBe('noise');
  });

  it('is "noise" if little remains of a change besides much noise', () => {
    expect(judgeTime(samples(around(88, 0.1), 67), samples(around(42, 0.1), 25))).toBe('noise');
  });

  it('finds a single sample notable only if it is far from the other one, and not by noise', () => {
    const pairs = [samples([3000]), samples([1150]), samples([3000], 1900)].map((after) => isNotable(samples([1000]), after));
    expect([...pairs, isNotable(samples([10]), samples([90]))]).toEqual([true, false, false, false]);
  });
});

describe('two printed lines', () => {
  const trace = traceFromText('main: exit');
  const maskOf = (startedAt: string, pid: number, port: number) =>
    createMask({
      ...trace,
      header: { ...trace.header, startedAt },
      threads: [{ ...trace.threads[0], pid, node: { addresses: [`127.0.0.1:${port}`] } }],
    });
  const [maskA, maskB] = [maskOf('2026-03-07T11:58:20.100Z', 4711, 40001), maskOf('2026-03-09T15:07:41.500Z', 4890, 40777)];
  const areFolded = (a: string, b: string): boolean => maskA(a, 1e9) === maskB(b, 1e9);

  it.each([
    ['2026-03-07T11:58:21.100Z ready', '2026-03-09T15:07:42.500Z ready'],
    ['[13:58:21.099] ready', '[17:07:42.498] ready'],
    ['info 3/7/26, 11:58 AM - ready', 'info 3/9/26, 3:07 PM - ready'],
    ['Sat, 07 Mar 2026 11:58:21 GMT', 'Mon, 09 Mar 2026 15:07:42 GMT'],
    ['Sat Mar 07 2026 17:28:21 GMT+0530', 'Mon Mar 09 2026 20:37:42 GMT+0530'],
    ['{"time":1772884701100,"pid":4711}', '{"time":1773068862500,"pid":4890}'],
    ['listening on http://127.0.0.1:40001/', 'listening on http://127.0.0.1:40777/'],
  ])('are folded: %s', (a, b) => {
    expect(areFolded(a, b)).toBe(true);
  });

  it.each([
    ['due at 2026-03-07T12:20:00Z', 'due at 2026-03-09T16:44:00Z'],
    ['expires at 12:58:21', 'expires at 17:07:42'],
    ['expires at 2026-03-14T11:58:21Z', 'expires at 2026-03-23T15:07:42Z'],
    ['total 4712', 'total 4891'],
    ['took 4711 ms', 'took 40777 ms'],
    ['11:58:21 total 6', '15:07:42 total 3'],
  ])('are different results: %s', (a, b) => {
    expect(areFolded(a, b)).toBe(false);
  });
});
