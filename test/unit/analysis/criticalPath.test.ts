// The critical path of a run.

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { criticalPath, longestPart } from '../../../src/analysis/criticalPath.ts';
import type { PathStep } from '../../../src/analysis/pathSteps.ts';
import type { Trace } from '../../../src/model/trace.ts';
import { replay } from '../../../src/replay/replay.ts';
import { framesOf, headers, randomRun } from '../../support/randomRuns.ts';
import { testManifest } from '../../support/recordStream.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const normalExit = { atNs: 1e5, code: 0, signal: null };
const stepToText = ({ what, name, location, ns }: PathStep): string =>
  `${ns / 1000} ${what} ${name}${location === null ? '' : `:${location.line}`}`;
const listSteps = (trace: Trace): readonly string[] => criticalPath(trace).map(stepToText);

describe('criticalPath', () => {
  it('leads through the functions that were awaited', () => {
    const trace = traceFromText(
      'A: enter(f)  enter(g)   await(g)   await(f,g)   resume(g)   exit(g)   resume(f)   exit(f) exit',
      normalExit,
    );
    expect(listSteps(trace)).toMatchInlineSnapshot(`
      [
        "2.5 started A",
        "0.5 ran A",
        "10 ran f:1",
        "11 ran g:11",
        "24 ready g:12",
        "12 ran g:11",
        "10 ready f:2",
        "12 ran f:1",
      ]
    `);
  });

  it('leads through messages to the thread that sent them', () => {
    const trace = traceFromText(
      `
      A: a1 spawn(B)                 recv(m)    a2  exit
      B:              b1   send(m)   b2  exit
      `,
      normalExit,
    );
    expect(listSteps(trace)).toMatchInlineSnapshot(`
      [
        "8.5 started A",
        "3.5 ran A",
        "9.5 started A ▸ B",
        "5.5 ran A ▸ B",
        "10 message messagePort",
        "15 ran A",
      ]
    `);
  });

  it.each([
    ['still runs', undefined],
    ['was stopped by a signal', { atNs: 1e5, code: null, signal: 'SIGTERM' }],
  ])('is unknown if the program %s', (_, ended) => {
    expect(criticalPath(traceFromText('A: enter(f) exit(f) exit', ended))).toEqual([]);
  });

  it('property: its steps never take more time than the run, whatever was recorded', () => {
    fc.assert(
      fc.property(randomRun, ({ threads, sizes }) => {
        const segments = threads.map((records, thread) => ({ frames: framesOf(headers[thread], records, sizes), cutBytes: 0 }));
        const trace = replay({ ...testManifest, ended: { atNs: 1e9, code: 0, signal: null } }, segments);
        const path = criticalPath(trace);
        expect(Math.min(...path.map(({ ns }) => ns), 1)).toBeGreaterThan(0);
        expect(path.reduce((sum, { ns }) => sum + ns, 0)).toBeLessThanOrEqual(trace.header.durationNs);
      }),
    );
  });
});

describe('longestPart', () => {
  it('adds up the steps of the same code', () => {
    const step = (name: string, ns: number): PathStep => ({ what: 'ran', name, location: null, ns });
    expect(longestPart([step('f', 4), step('g', 5), step('f', 3)])).toEqual(step('f', 7));
    expect(longestPart([])).toBeNull();
  });
});
