// What readers derive from CPU samples, from the tracer's own time, from loading and from the growth of memory.

import { describe, expect, it } from 'vitest';
import { needsProfile } from '../../../src/analysis/path/needsProfile.ts';
import { busiestFunctionIn, inAllThreads, samplesIn } from '../../../src/analysis/time/computedFunctions.ts';
import { exportCpuProfile } from '../../../src/analysis/time/cpuProfile.ts';
import { splitByWork } from '../../../src/analysis/time/threadWork.ts';
import { createCheckReport, withoutFindings } from '../../../src/cli/check/checkReport.ts';
import { checkMarkdown } from '../../../src/cli/check/markdown.ts';
import { spanCode } from '../../../src/model/codes.ts';
import { type FieldsOf, type ObservationKind, observationTypes } from '../../../src/model/facts/observations.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { codeOf, counterKinds } from '../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import type { ProfileSubject } from '../../../src/protocol/profile.ts';
import { replay } from '../../../src/replay/replay.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';

const ms = 1e6;
type Observe = <Kind extends ObservationKind>(atMs: number, kind: Kind, fields: Partial<FieldsOf<Kind>>) => void;

function traceOf(endMs: number, write: (observe: Observe, records: RecordWriter) => void): Trace {
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/a.js', [site('async function', 'first', 1), site('async function', 'second', 5)]);
    const observe: Observe = (atMs, kind, fields) =>
      records.observation(atMs * ms, observationTypes[kind].code, 0, observationTypes[kind].fields.encode(fields));
    write(observe, records);
    records.end(endMs * ms, 0, 0);
  });
  return replay({ ...testManifest, ended: { atNs: endMs * ms, code: 0, signal: null } }, [segment]);
}

/** `first` runs `parse` of a package for 30 ms, and then `second` computes for 10 ms. */
function sampledTrace(fields: Partial<FieldsOf<'cpuSamples'>> = { isLast: true }, lastCallMs = 0): Trace {
  return traceOf(50 + lastCallMs, (observe, records) => {
    records.enter(0, 1);
    records.exit(30.5 * ms, 2);
    records.enter(30.5 * ms, 2);
    records.exit(40.5 * ms, 3);
    records.turnEnd(41 * ms);
    observe(41, 'sampledFunction', { id: 1, owner: 'user', name: 'first', file: '/app/a.js', line: 1, column: 1 });
    observe(41, 'sampledFunction', { id: 2, owner: 'user', name: 'second', file: '/app/a.js', line: 5, column: 1 });
    observe(41, 'sampledFunction', {
      id: 3,
      owner: 'package',
      name: 'parse',
      file: '/app/node_modules/yaml/i.js',
      line: 7,
      packageName: 'yaml',
    });
    const samples = [...Array(30).fill([2, 1000]), ...Array(10).fill([3, 1000])].flat();
    const text = JSON.stringify([[0, 1, 1, 3, 0, 2], samples]);
    observe(41, 'cpuSamples', { endNs: 41 * ms, text: text.slice(0, 20), following: 1 });
    observe(41, 'cpuSamples', { endNs: 41 * ms, text: text.slice(20), ...fields });
    records.enter(45 * ms, 2);
    records.exit((45 + lastCallMs) * ms, 4);
  });
}

describe('CPU samples', () => {
  it('are summed up by package, under the function of the user that has called it', () => {
    const report = createCheckReport(sampledTrace(), null);
    expect(report.computed).toMatchObject({
      ns: 40 * ms,
      entries: [
        { owner: 'package', name: 'yaml', ns: 30 * ms, under: { name: 'first' }, functions: [{ name: 'parse', place: { line: 7 } }] },
        { owner: 'user', name: 'second', ns: 10 * ms, place: { line: 5 }, under: null },
      ],
    });
    expect(checkMarkdown(report, ['a.js'])).toMatch(/- 30.0 ms package yaml, 30.0 ms in parse .*, under first `\/app\/a.js:1`/);
  });

  it('belong to the call and to the range in which they were taken', async () => {
    const trace = sampledTrace();
    const names = async (subject: ProfileSubject) => {
      const summary = await sourceOfTrace(trace).computed(subject);
      return summary?.kind === 'samples' ? summary.ranking.entries.map(({ label }) => label[0].text) : summary;
    };
    expect(await names({ kind: 'task', index: 1 })).toEqual(['package yaml']);
    expect(await names({ kind: 'task', index: 2 })).toEqual(['second']);
    expect(await names({ fromNs: 28 * ms, toNs: 40 * ms, rows: null })).toEqual(['second', 'package yaml']);
    expect(busiestFunctionIn(trace, 0, 41 * ms, 50 * ms)).toBeNull();
  });

  it('never add up to more than their range', () => {
    expect(busiestFunctionIn(sampledTrace(), 0, 0.9 * ms, 1.1 * ms)?.ns).toBeCloseTo(0.2 * ms);
  });

  it('are exported with their stacks and times', () => {
    const trace = sampledTrace();
    const { nodes, samples, endTime } = JSON.parse(exportCpuProfile(trace, samplesIn(trace, inAllThreads(trace))));
    expect(nodes).toMatchObject([
      { callFrame: { functionName: '(root)' }, children: [2, 4] },
      { callFrame: { functionName: 'first', url: '/app/a.js', lineNumber: 0 }, children: [3] },
      { callFrame: { functionName: 'parse', lineNumber: 6 }, hitCount: 30 },
      { callFrame: { functionName: 'second' }, hitCount: 10 },
    ]);
    expect([samples.length, endTime]).toEqual([40, 40_000]);
  });

  it.each([
    ['a thread has worked after its last ones', sampledTrace({}, 200), ['200 ms']],
    ['their text is damaged', sampledTrace({ text: '"' }), ['41.0 ms']],
  ])('are listed as missing if %s', (_, trace, times) => {
    const texts = createCheckReport(trace, null).missing.filter((text) => text.includes('CPU samples'));
    expect(texts).toEqual(times.map((time) => expect.stringContaining(`(${time})`)));
  });

  it('are not missing if the thread was idle after its last ones', () => {
    expect(createCheckReport(sampledTrace({}), null).missing.join()).not.toContain('CPU samples');
  });

  it('are offered for a run that mostly computes, but not if the tracer has taken that time', () => {
    const busy = (tracerMs: number): Trace =>
      traceOf(1000, (observe, records) => {
        records.enter(0, 1);
        observe(tracerMs, 'tracerWork', { work: 'instrument' });
        records.exit(900 * ms, 2);
      });
    expect([busy(100), busy(800), sampledTrace({}, 2000)].map((trace) => needsProfile(trace))).toEqual([true, false, false]);
  });
});

describe('the time of a thread', () => {
  const trace = traceOf(100, (observe) => {
    observe(30, 'tracerWork', { work: 'instrument', startNs: 20 * ms });
    observe(40, 'loading', { startNs: 10 * ms, endNs: 40 * ms, name: '/app/routes.js' });
    observe(60, 'loading', { startNs: 40 * ms, endNs: 60 * ms, name: 'yaml', isPackage: true });
  });

  it('is split into the work of the tracer, the loading of each file or package, and the rest', () => {
    const pieces = splitByWork(trace, 0, 15 * ms, 70 * ms);
    expect(pieces.map((each) => `${each.startNs / ms}-${each.endNs / ms} ${each.kind === 'loading' ? each.name : each.kind}`)).toEqual([
      '15-20 routes.js',
      '20-30 tracer',
      '30-40 routes.js',
      '40-60 yaml',
      '60-70 rest',
    ]);
  });

  it('has a span for long work of the tracer', () => {
    const { count, kind, startNs, endNs } = trace.spans;
    expect([count, kind[0], startNs.at(0), endNs.at(0)]).toEqual([1, spanCode.tracer, 20 * ms, 30 * ms]);
  });
});

it.each([
  ['keeps growing', [10, 30, 50, 70, 90, 110, 130], 'kept growing: by 130 MB in 4.00 s'],
  ['is collected again and again', [40, 80, 5, 50, 90, 5, 95], undefined],
  ['has grown once', [200, 200, 200, 200, 200, 200, 200], undefined],
])('the report mentions memory outside the heap only if it keeps growing: it %s', (_, sizes, text) => {
  const trace = traceOf(4000, (observe) =>
    sizes.forEach((size, at) => void observe(500 * (at + 1), 'externalMemory', { bytes: size * 1e6 })),
  );
  expect(createCheckReport(trace, null).memoryGrowth).toEqual(text && expect.stringContaining(text));
});

/** A size is in MB, and a negative one follows a major collection. */
it.each([
  ['keeps growing', [20, 50, -70, 110, 140, 170, -180, 210, 230], 'the heap kept growing: from 20.0 MB to 230 MB in 4.00 s.'],
  ['stays after a load', [20, 90, -160, 200, 201, 202, -203, 204, 205], undefined],
  ['fills with garbage after a load', [20, -100, 130, 160, 190, 220, 250, 280, 310], undefined],
  ['loses its garbage', [20, 50, 80, 110, 140, 170, 200, 230, -25], undefined],
  ['warms up', [10, 15, -20, 25, 30, 35, -40, 45, 50], undefined],
])('the report mentions the heap only if it keeps growing: it %s', (_, sizes, text) => {
  const trace = traceOf(4000, (_observe, records) => {
    records.series(0, codeOf(counterKinds, 'heap'), 0, 0, '');
    sizes.forEach((size, at) => {
      if (size < 0) records.span(400 * (at + 1) * ms, spanCode.gc, 2 * ms, ms, 'major');
      records.sample(400 * (at + 1) * ms, 1, Math.abs(size) * 1e6);
    });
  });
  const report = createCheckReport(trace, null);
  expect(report.memoryGrowth).toEqual(text && expect.stringContaining(text));
  expect(withoutFindings({ ...report, missing: [] })).toBe(text ? 'No findings that explain the growth of memory' : 'No findings');
});
