// A process that ends without a record, with more or less evidence that its heap was full.

import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { defaultRowOptions, layoutRows } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { codeOf, counterKinds, spanKinds } from '../../../src/model/vocabulary.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';
import { headlineWithoutPath } from '../../support/runTime.ts';

function traceOf(signal: string, heapBytes: number, isBlocked: boolean, collection = 'minor'): Trace {
  const thread = segmentOf({ heapLimitBytes: 100e6 }, (records) => {
    records.watchStart(1000);
    records.series(1000, codeOf(counterKinds, 'heap'), 0, 0, '');
    records.sample(1e8, 1, heapBytes);
    records.span(1.2e8, codeOf(spanKinds, 'gc'), 1e7, 1e7, collection);
    records.sample(1.5e8, 1, heapBytes + 1);
    records.activityStart(2e8, 1, codeOf(spanKinds, 'request'), 'GET /leak');
  });
  const endlessStalls = isBlocked ? [{ pid: 1, startNs: 2e8, name: 'leak', file: '/app/app.ts', line: 8 }] : [];
  return replay({ ...testManifest, ended: { atNs: 2e9, code: null, signal }, endlessStalls }, [thread]);
}

describe('a process that ends without a record', () => {
  it.each([
    ['SIGABRT', 99e6, false, ['out-of-memory undefined']],
    ['unknown', 99e6, true, ['out-of-memory 8']],
    ['unknown', 99e6, false, []],
    ['unknown', 50e6, true, ['event-loop-blocked 8']],
    ['SIGKILL', 99e6, true, ['event-loop-blocked 8']],
  ])('by the signal %s, with a heap of %d bytes and blocked: %s, has the findings %j', (signal, heapBytes, isBlocked, expected) => {
    const findings = collectFindings(traceOf(signal, heapBytes, isBlocked)).filter(({ rule }) => rule !== 'never-settled');
    expect(findings.map(({ rule, location }) => `${rule} ${location?.line}`)).toEqual(expected);
  });

  it('has its heap in the headline if that stayed full after a major collection', () => {
    const trace = traceOf('unknown', 99e6, false, 'major');
    expect(headlineWithoutPath(trace, collectFindings(trace))).toBe('Ended after 2.00 s with its heap near the limit');
  });

  it('has the row of its heap right below its thread, if that was full', () => {
    const firstRows = (heapBytes: number): readonly string[] =>
      layoutRows(new TraceIndex(traceOf('SIGABRT', heapBytes, false)), defaultRowOptions)
        .rows.slice(2, 4)
        .map(({ label }) => label);
    expect(firstRows(99e6)).toEqual(['Memory', 'heap · main thread']);
    expect(firstRows(50e6)).not.toContain('Memory');
  });

  it('has a stall until its end if it was blocked', () => {
    const { spans } = traceOf('unknown', 99e6, true);
    const stall = [...spans.kind].indexOf(codeOf(spanKinds, 'stall'));
    expect([spans.startNs.at(stall), spans.endNs.at(stall)]).toEqual([2e8, 2e9]);
  });
});

it.each([
  ['SIGABRT', 'SIGTERM', ['out-of-memory']],
  ['SIGKILL', 'SIGABRT', []],
])('a child with a full heap that ends by %s, in a run that ends by %s, has the findings %j', (ofChild, signal, expected) => {
  const parent = segmentOf({ heapLimitBytes: 100e6 }, (records) => {
    records.spawnProcess(1000, 2, 'node child.ts');
    records.processExited(3e8, 2, 0, ofChild);
  });
  const child = segmentOf({ pid: 2, parentPid: 1, startNs: 2000, heapLimitBytes: 100e6 }, (records) => {
    records.series(3000, codeOf(counterKinds, 'heap'), 0, 0, '');
    records.sample(1e8, 1, 99e6);
  });
  const trace = replay({ ...testManifest, ended: { atNs: 2e9, code: null, signal } }, [parent, child]);
  const findings = collectFindings(trace);
  expect(findings.map(({ rule }) => rule)).toEqual(expected);
  expect(headlineWithoutPath(trace, findings)).not.toContain('heap');
});

it.each([
  [160e6, ['out-of-memory']],
  [70e6, ['event-loop-blocked']],
])('a process that aborts in a callback in which its memory grows from 60 MB to %d bytes has the findings %j', (bytes, expected) => {
  const thread = segmentOf({ heapLimitBytes: 100e6 }, (records) => {
    records.series(1000, codeOf(counterKinds, 'memory'), 0, 0, '');
    records.sample(1e8, 1, 60e6);
    records.sample(1.5e8, 1, 60e6);
    records.sample(1e9, 1, bytes);
    records.sample(1.9e9, 1, bytes);
  });
  const endlessStalls = [{ pid: 1, startNs: 2e8, name: 'fill', file: '/app/app.ts', line: 8 }];
  const trace = replay({ ...testManifest, ended: { atNs: 2e9, code: null, signal: 'SIGABRT' }, endlessStalls }, [thread]);
  expect(collectFindings(trace).map(({ rule }) => rule)).toEqual(expected);
});
