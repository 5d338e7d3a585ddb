// The story of a run: its headline, bands, findings and messages, also for a time range.

import { describe, expect, it } from 'vitest';
import { withoutPauses } from '../../../../src/analysis/pausable.ts';
import { collectFindings } from '../../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../../src/host/traces/loadTrace.ts';
import { TraceIndex } from '../../../../src/layout/traceIndex.ts';
import type { RunManifest } from '../../../../src/model/contract/launch.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import {
  type ActivityOutcome,
  activityOutcomes,
  codeOf,
  type HttpMark,
  httpMarks,
  type SpanKind,
  spanKinds,
  transports,
} from '../../../../src/model/vocabulary.ts';
import { replay } from '../../../../src/replay/replay.ts';
import { workStartOf } from '../../../../src/viewmodel/minimap.ts';
import { createStory, type Story, storyInputOf } from '../../../../src/viewmodel/run/createStory.ts';
import { segmentOf, site, testManifest } from '../../../support/recordStream.ts';
import { segmentsFromText, traceFromText } from '../../../support/traceFromText.ts';

const storyOf = (trace: Trace): Story => withoutPauses(createStory(storyInputOf(new TraceIndex(trace)), collectFindings(trace)));
const exit = (code: number) => ({ ended: { atNs: 2e9, code, signal: null } });
const signal = (name: string) => ({ ended: { atNs: 2e9, code: null, signal: name } });
const onExit = { kind: 'exit', atNs: 2e9, durationNs: 0, detail: '' } as const;

describe('the headline', () => {
  it.each<[string, SpanKind, ActivityOutcome[], Partial<RunManifest>]>([
    ['2 tests passed in 2.00 s', 'test', ['succeeded', 'skipped', 'retried', 'succeeded'], exit(0)],
    ['1 of 2 tests failed', 'test', ['succeeded', 'failed'], exit(1)],
    ['Failed after 2.00 s: exit code 3', 'test', ['succeeded'], exit(3)],
    ['Failed after 2.00 s: killed by SIGKILL', 'request', ['succeeded'], signal('SIGKILL')],
    ['Handled 2 requests in 2.00 s', 'request', ['succeeded', 'succeeded'], signal('SIGINT')],
    ['Saved because of how the program ended: stopped by SIGTERM', 'request', ['succeeded'], { ...signal('SIGTERM'), trigger: onExit }],
    ['1 of 2 requests failed', 'request', ['succeeded', 'failed'], signal('SIGINT')],
    ['1 of 2 requests failed', 'request', ['succeeded', 'failed'], exit(0)],
    ['1 request so far', 'request', ['succeeded'], {}],
    ['1.00 s of a run of 9.00 s', 'test', ['failed'], { excerpt: { fromNs: 0, toNs: 1e9, runNs: 9e9 } }],
  ])('is "%s" for each %s in %j', (headline, kind, outcomes, manifest) => {
    const segment = segmentOf({}, (records) => {
      for (const [id, outcome] of outcomes.entries()) {
        records.activityStart(id * 1000, id, codeOf(spanKinds, kind), 'a');
        records.activityEnd(id * 1000 + 500, id, codeOf(spanKinds, kind), 'a', 0, codeOf(activityOutcomes, outcome), '', 0);
      }
    });
    expect(storyOf(replay({ ...testManifest, ...manifest }, [segment])).ofRun.headline).toBe(headline);
  });
});

it.each([
  ['delivery of messages to A', ' '.repeat(200)],
  ['A ran', `before(t) ${' '.repeat(200)} after(t)`],
])('the time of a slow message is listed as "%s"', (label, meanwhile) => {
  const drawing = `
    A: init(t,Timeout) init(h,MESSAGEPORT) spawn(B) before(h) after(h) ${meanwhile} before(h) recv(m) after(h) exit
    B:                                                                  b send(m) exit
  `;
  expect(storyOf(traceFromText(drawing, exit(0).ended)).ofRun.timeSpent.parts[0].action.label).toBe(label);
});

it('the program has loaded when it first calls an async function, as on the strip of its thread', () => {
  const trace = traceFromText('A: a enter(f) exit(f) enter(g) exit(g) exit', { atNs: 1e5, code: 0, signal: null });
  expect(storyOf(trace).ofRun.program.map(({ largest }) => largest.action.shortLabel)).toEqual(['load A', 'A']);
});

it('the headline names the line of a wait', () => {
  const drawing = `A: enter(f) promise(p) init(t,Timeout) await(f,p) ${' '.repeat(600)} before(t) settle(p) after(t) resume(f) exit(f) exit`;
  expect(storyOf(traceFromText(drawing, { atNs: 7e5, code: 0, signal: null })).ofRun.headline).toMatch(
    /waiting for timers in f \(\S+:\d+\)$/,
  );
});

it('at level watch, a call that outlasts the waits of the top-level code does not stand for the program', () => {
  const drawing = `A: enter(f) promise(p) await(f,p) await(root) ${' '.repeat(200)} resume(root) exit`;
  const replayed = replay({ ...testManifest, ...exit(0) }, segmentsFromText(drawing));
  const trace = { ...replayed, header: { ...replayed.header, level: 'watch' as const } };
  const waits = storyOf(trace).ofRun.program.filter(({ largest }) => largest.select.kind === 'wait');
  expect(waits.map(({ largest }) => trace.waits.task[largest.select.index])).toEqual([0]);
});

it.each([
  [0, true],
  [400, false],
])('beside a call of %i µs, the longest call stands for the program: %s', (length, isMain) => {
  const calls = 'init(t,Timeout) enter(f) await(f) enter(g) await(g) before(t) after(t)';
  const drawing = `A: ${calls} ${' '.repeat(length)} resume(g) exit(g) ${' '.repeat(900 - length)} resume(f) exit(f) exit`;
  const { program } = storyOf(traceFromText(drawing, { atNs: 2e6, code: 0, signal: null })).ofRun;
  expect(program.some(({ largest }) => largest.action.state === 'waiting')).toBe(isMain);
});

it('a wait of the program that never ends lasts only as long as its thread', () => {
  const trace = traceFromText(`A: await(root) ${' '.repeat(200)} exit`, { atNs: 1e6, code: 13, signal: null });
  expect(storyOf(trace).ofRun.program.at(-1)?.toNs).toBe(trace.threads[0].endNs);
});

describe('the story of the sample', () => {
  const { trace } = loadTrace('test/fixtures/sample.ctrace');
  const { ofRun, ofRange } = storyOf(trace);
  const [early, late] = [ofRange({ fromNs: 0, toNs: 8e8 }), ofRange({ fromNs: 8e8, toNs: 2e9 })];

  it('shows what main awaited, instead of one wait for main', () => {
    const labels = ofRun.program.map(({ largest }) => largest.action.shortLabel);
    expect(labels.slice(0, 5)).toEqual(['load crawler.ts', 'main', 'startApi()', 'main', 'crawl()']);
  });

  it('divides its critical path and its messages between adjacent ranges', () => {
    expect(early.timeSpent.totalNs).toBe(8e8);
    expect(early.timeSpent.totalNs + late.timeSpent.totalNs).toBe(ofRun.timeSpent.totalNs);
    expect(early.traffic.messages + late.traffic.messages).toBe(trace.messages.count);
  });

  it('counts the timers that a function waited for in an area of its row', () => {
    const lane = trace.lanes.findIndex(({ name }) => name === 'renderPage');
    expect(ofRange({ fromNs: 0, toNs: 2e9 }, new Set([lane])).timeSpent.parts[0]).toEqual(ofRun.timeSpent.parts[0]);
  });

  it('lists a finding only in ranges with its evidence', () => {
    expect([early, late].map(({ findings }) => findings.map(({ number }) => number))).toEqual([[1], [1, 2, 3]]);
  });
});

it.each([
  ['workers of one file', (at: number) => `w${at}`, '200 × w'],
  ['different threads', (at: number) => `w${at}x`, '196 others'],
])('the graph of messages groups 200 %s and counts every message', (_, nameOf, lastNode) => {
  const names = Array.from({ length: 200 }, (_, at) => nameOf(at));
  const main = `A: ${names.map((name) => `spawn(${name}) send(${name})`).join(' ')}`;
  const lines = names.map((name) => `${name}: ${' '.repeat(main.length)} recv(${name})`);
  const { nodes, links } = storyOf(traceFromText([main, ...lines].join('\n'))).ofRun.traffic;
  expect(nodes.at(-1)?.name).toBe(lastNode);
  expect(links.reduce((sum, { forward }) => sum + forward, 0)).toBe(200);
});

describe('a server with untraced clients and upstreams', () => {
  const sockets: readonly (readonly [key: string, mark?: HttpMark])[] = [
    ['10.0.0.1:80>10.0.0.7:50001', 'requestReceived'],
    ['10.0.0.1:80>10.0.0.8:50002'],
    ['10.0.0.1:40001>10.0.0.2:443', 'responseReceived'],
    ['10.0.0.1:40002>10.0.0.2:443'],
    ['10.0.0.1:40003>10.0.0.3:5432'],
  ];
  const thread = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'serve', 1)]);
    records.enter(1e6, 1);
    for (const [at, [key, mark]] of sockets.entries()) {
      records.endpoint(codeOf(transports, 'tcp'), key);
      records.read(2e6 + at, at + 1, 0, 10);
      if (mark !== undefined) records.http(2e6 + at, at + 1, codeOf(httpMarks, mark), 0, 'GET /', 0, 0);
    }
    records.exit(3e6, 1);
  });
  const storyAfter = (code: number) => storyOf(replay({ ...testManifest, ...exit(code) }, [thread])).ofRun;

  it('has a node for the clients of its port, and one for each upstream', () => {
    const { nodes, links } = storyAfter(0).traffic;
    expect(links.map(({ b, back }) => `${nodes[b].name} ${back}`)).toEqual(['clients of :80 2', '10.0.0.2:443 2', '10.0.0.3:5432 1']);
  });

  it('has no critical path if it crashes', () => {
    expect([0, 1].map((code) => storyAfter(code).timeSpent.parts.length > 0)).toEqual([true, false]);
  });
});

it('the first window skips loading only if that takes much of the run so far', () => {
  const drawing = 'A: loading                                enter(f) exit(f) exit';
  const endingAt = (atNs: number): Trace => traceFromText(drawing, { atNs, code: 0, signal: null });
  expect(workStartOf(endingAt(70_000))).toBeGreaterThan(35_000);
  expect(workStartOf(traceFromText(drawing))).toBeGreaterThan(35_000);
  expect(workStartOf(endingAt(700_000))).toBe(0);
});
