// What the story of a run blames for its failure and its duration.

import { expect, it } from 'vitest';
import type { Finding } from '../../../../src/analysis/findings/finding.ts';
import { withoutPauses } from '../../../../src/analysis/pausable.ts';
import { defaultRowOptions, layoutRows } from '../../../../src/layout/rows.ts';
import { layoutTile } from '../../../../src/layout/tile.ts';
import { TraceIndex } from '../../../../src/layout/traceIndex.ts';
import { observationKinds, observationTypes } from '../../../../src/model/facts/observations.ts';
import { Times } from '../../../../src/model/trace/times.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import { activityOutcomes, codeOf, counterKinds, markKinds, spanKinds } from '../../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../../src/replay/replay.ts';
import { createStory, storyInputOf } from '../../../../src/viewmodel/run/createStory.ts';
import { segmentOf, site, testManifest } from '../../../support/recordStream.ts';
import { headlineWithoutPath } from '../../../support/runTime.ts';
import { traceFromText } from '../../../support/traceFromText.ts';

const storyOf = (trace: Trace) => withoutPauses(createStory(storyInputOf(new TraceIndex(trace)), [])).ofRun;
const exit = (code: number) => ({ atNs: 2e9, code, signal: null });
const runOf = (write: (records: RecordWriter) => void): Trace => replay({ ...testManifest, ended: exit(0) }, [segmentOf({}, write)]);
const long = ' '.repeat(300);

function failedActivity(kind: 'test' | 'request'): Trace {
  return runOf((records) => {
    records.activityStart(0, 1, codeOf(spanKinds, kind), 'a');
    records.activityEnd(500, 1, codeOf(spanKinds, kind), 'a', 0, codeOf(activityOutcomes, 'failed'), '', 0);
    records.mark(600, codeOf(markKinds, 'stdout'), 'last');
  });
}

it.each([
  ['read-await-write', 'warning', 0, 'Ran for 2.00 s, with a race condition'],
  ['not-awaited', 'warning', 0, 'Ran for 2.00 s, with a call that was not awaited'],
  ['not-awaited', 'information', 0, 'Ran for 2.00 s'],
  ['resource-exhausted', 'error', 13, 'Got stuck at an await, and exited after 2.00 s'],
  ['not-awaited', 'warning', 13, 'Failed after 2.00 s: exit code 13'],
])('the headline for %s (%s) and exit code %i is "%s"', (rule, severity, code, headline) => {
  const evidence: Finding['evidence'] = [{ kind: 'task', index: 0 }];
  expect(headlineWithoutPath(traceFromText('A: a', exit(code)), [{ rule, severity, evidence } as Finding])).toBe(headline);
});

it('a run with code that was not instrumented gets no all-clear, and says which code and why', () => {
  const note = 'Not instrumented: plugin.js, because it runs through node:vm.';
  const trace = runOf((records) => {
    records.mark(10, codeOf(markKinds, 'note'), note);
    records.end(1000, 0, 0);
  });
  expect(storyOf(trace)).toMatchObject({ isAllClear: false, noFindings: 'No problems found in what was recorded', missing: [note] });
});

it('a run without findings is not called free of problems if it or a request failed', () => {
  expect(storyOf(failedActivity('request')).noFindings).toBe('1 of 1 request failed. No other problems found.');
  const complete = [segmentOf({}, (records) => records.end(1000, 0, 0))];
  const ends = [{ ended: exit(0) }, { ended: exit(1) }, { ended: { ...exit(0), code: null, signal: 'SIGINT' } }, { savedNs: 2e9 }];
  expect(ends.map((end) => storyOf(replay({ ...testManifest, ...end }, complete)).isAllClear)).toEqual([true, false, false, false]);
});

it('the last line of a report of failed tests is not quoted', () => {
  expect([failedActivity('request'), failedActivity('test')].map((trace) => storyOf(trace).lastOutput?.text)).toEqual(['last', undefined]);
});

it('the last output has no escape codes, and a line with nothing else is skipped', () => {
  const lines = ['\x1b]8;;file:///a\x07\x1b[1;32mready\x1b[0m\x1b]8;;\x1b\\\x1b(B', '\x1b[?25h'];
  const trace = runOf((records) => {
    for (const line of lines) records.mark(600, codeOf(markKinds, 'stdout'), line);
  });
  expect(storyOf(trace).lastOutput?.text).toBe('ready');
});

it.each([
  ['A waited for a child process', `init(t,Timeout) before(t) init(c,PROCESSWRAP) after(t) ${long} before(c) a after(c)`],
  ['A ran', `init(t,TickObject) init(u,TickObject) before(t) ${long} after(t) before(u) a after(u)`],
])('the largest part of the time is "%s"', (label, drawing) => {
  expect(storyOf(traceFromText(`A: ${drawing} exit`, exit(0))).timeSpent.parts[0].action.label).toBe(label);
});

it('a synchronous function that blocked a callback of Node.js is named in the headline and on its thread', () => {
  const trace = runOf((records) => {
    records.sourceFile('/app/app.ts', [site('call', 'hash', 3)]);
    records.string('TickObject');
    records.asyncInit(1e6, 2, 1, 1);
    records.asyncBefore(4e6, 2);
    records.asyncAfter(1004e6, 2);
    records.span(1004e6, codeOf(spanKinds, 'stall'), 1e9, 1e9, '');
    records.observation(1004e6, codeOf(observationKinds, 'stallFrame'), 1, [4e6]);
  });
  const index = new TraceIndex(trace);
  const tile = layoutTile(index, layoutRows(index, defaultRowOptions), { fromNs: 0, toNs: 2e9, firstRow: 0, endRow: 3, nsPerPixel: 2e6 });
  expect(storyOf(trace).headline).toBe('2.00 s, of which 1.00 s went into running hash (app.ts:3)');
  expect(tile.threads[0].labels.map(({ texts }) => texts.at(-1))).toEqual(['hash']);
});

it.each([
  [0.95e9, true],
  [0.4e9, false],
])('a package with %d ns of a callback of a second, whose stall leaves out a pause, is named: %s', (packageNs, isNamed) => {
  const trace = runOf((records) => {
    records.string('TickObject');
    records.asyncInit(1e6, 2, 1, 1);
    records.asyncBefore(4e6, 2);
    records.asyncAfter(1004e6, 2);
    records.span(1004e6, codeOf(spanKinds, 'stall'), 1e9, 0.4e9, '');
    records.observation(1004e6, codeOf(observationKinds, 'stallPackage'), 0, [4e6, 'hasher', packageNs]);
  });
  expect(storyOf(trace).headline.includes('hasher')).toBe(isNamed);
});

it('a busy machine is mentioned if a thread waited for a CPU for much of the run', () => {
  const series = [{ lane: 0, kind: codeOf(counterKinds, 'runnable'), thread: 0, firstSample: 0, endSample: 1, endNs: 2e9 }];
  const notes = [0.1, 0.5].map((share) => {
    const counters = { series, count: 1, fromNs: Times.of(Float64Array.of(0)), value: Float64Array.of(share) };
    return storyOf({ ...traceFromText('A: a', exit(0)), counters }).timeSpent.note;
  });
  expect(notes).toEqual([undefined, 'A waited 1.00 s for a CPU: the machine was busy.']);
});

it('a run that mostly loads modules says that recording slows this down', () => {
  const trace = traceFromText(`A: a ${long} exit`, { atNs: 4e5, code: 0, signal: null });
  expect(storyOf(trace).timeSpent.note).toBe('Recording makes imports slower.');
});

it('a wait for a CPU after the end of the run does not count', () => {
  const series = [{ lane: 0, kind: codeOf(counterKinds, 'runnable'), thread: 0, firstSample: 0, endSample: 1, endNs: 9e9 }];
  const counters = { series, count: 1, fromNs: Times.of(Float64Array.of(0)), value: Float64Array.of(0.5) };
  expect(storyOf({ ...traceFromText('A: a', exit(0)), counters }).timeSpent.note).toContain('waited 1.00 s for a CPU');
});

it('top-level code after the recorded loading is running', () => {
  const { code, fields } = observationTypes.loading;
  const trace = runOf((records) => {
    records.observation(1e8, code, 0, fields.encode({ startNs: 0, endNs: 1e8, name: 'yaml', isPackage: true }));
    records.mark(2e9, codeOf(markKinds, 'stdout'), 'built');
  });
  const { headline, timeSpent } = storyOf(trace);
  expect(headline).toContain('1.90 s went into running');
  expect([timeSpent.note, storyInputOf(new TraceIndex(trace)).loadedNs]).toEqual([undefined, [1e8]]);
});

it('a call that a passing test has left waiting is folded, and not denied', () => {
  const trace = runOf((records) => {
    records.activityStart(0, 1, codeOf(spanKinds, 'test'), 'a');
    records.activityEnd(500, 1, codeOf(spanKinds, 'test'), 'a', 0, codeOf(activityOutcomes, 'succeeded'), '', 0);
  });
  const { left } = storyOf({ ...traceFromText('A: enter(f) promise(p) await(f,p) exit', exit(0)), spans: trace.spans });
  expect(left).toMatchObject({ entries: [{ kind: 'wait' }], foldedBecause: { english: 'The run ended normally.' } });
});
