// The lanes of requests and tests: which are listed, what they say, how they unfold, and the folds between them.

import { expect, it } from 'vitest';
import { foldTime } from '../../../src/layout/folds.ts';
import { newViewOptions, type RowOptions } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { activityCode, spanCode } from '../../../src/model/codes.ts';
import { observationKinds, observationTypes } from '../../../src/model/facts/observations.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../src/replay/replay.ts';
import { LiveTrace } from '../../../src/viewmodel/live/liveTrace.ts';
import { minimapOf } from '../../../src/viewmodel/minimap.ts';
import { layoutSwimLanes } from '../../../src/viewmodel/own/ownLanes.ts';
import { Following } from '../../../webview/state/following.ts';
import { recordedBytes, segmentOf, testManifest } from '../../support/recordStream.ts';
import { declareServer, ms, serve } from '../../support/servedRequests.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

function traceOf(write: (records: RecordWriter) => void) {
  const segment = segmentOf({}, (records) => {
    declareServer(records);
    write(records);
  });
  return replay(testManifest, [segment], { live: true });
}

/** One request every 10 ms, and then none until `untilMs`. */
function serverOf(count: number, untilMs = count * 10 + 10) {
  return traceOf((records) => {
    for (let id = 1; id <= count; id++) serve(records, { id, atMs: id * 10 });
    records.turnEnd(untilMs * ms);
  });
}

const origin = { numbering: '', isPartial: false, damage: null, isGrowing: true } as const;
const layoutOf = (trace, options: Partial<RowOptions> = {}, earlier = undefined) =>
  layoutSwimLanes(new TraceIndex(trace), origin, { ...newViewOptions, ...options }, earlier);
const linesOf = ({ rows }) =>
  rows.map(({ level, label, result, facts, caption, note }) =>
    [' '.repeat(level) + label, result?.text, facts, caption?.text, note].filter(Boolean).join(' | '),
  );

const orders = traceOf((records) => {
  serve(records, { id: 1, atMs: 100 });
  serve(records, { id: 2, atMs: 200, calls: [...Array(12).fill(['itemsOf', 2]), ['rate', 900]] });
});

it('a request has a lane with its status, its duration and its largest part, which can be code', () => {
  expect(linesOf(layoutOf(orders))).toEqual([
    'GET /1 | 200 | 1.00 ms | handle ran  1.00 ms',
    'GET /2 | 200 | 925 ms | rate waited  900 ms',
  ]);
});

it('a lane unfolds into its calls, of which equal ones in a row share a lane that unfolds too', () => {
  const toggled = [layoutOf(orders).rows[1].key];
  const unfolded = layoutOf(orders, { toggled });
  expect(linesOf(unfolded).slice(2)).toEqual([' handle #2 | 925 ms', '  12 × itemsOf | 24.0 ms', '  rate | 900 ms']);
  const { rows } = layoutOf(orders, { toggled: [...toggled, unfolded.rows[3].key] });
  expect(rows.filter(({ label }) => label.startsWith('itemsOf #'))).toHaveLength(12);
});

it('a call in a folded lane names the lane to unfold, and then has the row of its equals', async () => {
  const source = sourceOfTrace(orders);
  const { rows } = await source.rows(newViewOptions);
  const [{ selection }] = (await source.search('kind:task itemsOf', 20)).matches.slice(-1);
  expect(await source.locate(selection)).toMatchObject({ row: -1, lanes: [rows[1].key] });
  await source.rows({ ...newViewOptions, toggled: [rows[1].key] });
  expect((await source.locate(selection)).row).toBe(3);
});

it('failed tests come first with their error, however many tests follow them', () => {
  const suite = traceOf((records) => {
    for (let id = 1; id <= 300; id++) serve(records, { id, atMs: id * 2, kind: 'test', error: id === 7 ? 'expected 1 to be 2' : '' });
  });
  expect(linesOf(layoutOf(suite)).slice(0, 3)).toEqual([
    '200 of 300 | The table also lists the requests that have no lane.',
    'test 7 | failed | 1.00 ms | expected 1 to be 2',
    'test 102 | passed | 1.00 ms | handle ran  1.00 ms',
  ]);
});

it('only the latest requests have a lane, and the list says so', () => {
  const lines = linesOf(layoutOf(serverOf(1000)));
  expect([lines.length, lines[0], lines.at(-1)]).toEqual([
    201,
    'GET /801 | 200 | 1.00 ms | handle ran  1.00 ms',
    '200 of 1,000 | The table also lists the requests that have no lane.',
  ]);
});

it('no lane leaves while the user looks at something', () => {
  const earlier = layoutOf(serverOf(200));
  const firstOf = (isHeld: boolean) => layoutOf(serverOf(250), { isHeld }, earlier).rows[0].label;
  expect([firstOf(true), firstOf(false)]).toEqual(['GET /1', 'GET /51']);
});

it('the first request does not replace the lanes that the user is looking at', () => {
  const earlier = layoutOf(serverOf(0));
  const kindOf = (isHeld: boolean) => layoutOf(serverOf(1), { isHeld }, earlier).own.swimLanes.activities?.kind;
  expect([kindOf(true), kindOf(false)]).toEqual([undefined, 'served']);
});

it('requests that a program sends to itself get no lanes', () => {
  expect(layoutOf(storedTrace('sequential-awaits/requests.mjs'))?.own.swimLanes.activities).toBeUndefined();
});

it('the picture of an idle server holds still, and its requests keep a good part of the width', () => {
  const [early, late] = [14_000, 3_600_000].map((untilMs) => layoutOf(serverOf(5, untilMs)).own.swimLanes);
  const [earlyNs, lateNs] = [early, late].map(({ folds, durationNs }) => foldTime(folds, durationNs));
  expect(lateNs).toBeCloseTo(earlyNs, -1);
  expect((41 * ms) / lateNs).toBeGreaterThan(0.7);
  expect(late.folds.at(-1).kind).toBe('idle');
});

it('a pause of seconds between requests is folded, but not the gaps within a burst', () => {
  const trace = traceOf((records) => {
    for (const atMs of [1000, 1020, 1040, 9000]) serve(records, { id: atMs, atMs });
  });
  const { folds } = layoutOf(trace).own.swimLanes;
  expect(folds.map(({ fromNs, toNs }) => Math.round((toNs - fromNs) / 1e9))).toEqual([1, 8]);
});

it('Follow stays with the last activity in the overview, and shows all lanes of requests', () => {
  const trace = serverOf(5, 60_000);
  const run = { overview: { durationNs: trace.header.durationNs, ended: null }, minimap: minimapOf(new TraceIndex(trace), 10) };
  const inOverview = new Following(true).windowFor(run);
  expect([inOverview.fromNs < 10 * ms, inOverview.toNs < 11_000 * ms]).toEqual([true, true]);
  const inLanes = new Following(true).windowFor(run, layoutOf(trace).own.swimLanes);
  expect([inLanes.fromNs < 0, inLanes.toNs > 60_000 * ms]).toEqual([true, true]);
});

it('a request that is read right after a stall has only a least duration, unlike a later one', async () => {
  const trace = traceOf((records) => {
    records.span(300 * ms, spanCode.stall, 200 * ms, 200 * ms, '');
    serve(records, { id: 1, atMs: 301 });
    serve(records, { id: 2, atMs: 400 });
  });
  expect(linesOf(layoutOf(trace))).toEqual([
    'GET /1 | 200 | ≥ 1.00 ms | may have waited up to 200 ms for the blocked event loop',
    'GET /2 | 200 | 1.00 ms | handle ran  1.00 ms',
  ]);
  const source = sourceOfTrace(trace);
  const { rows } = await source.activities({ kind: null, onlyFailed: false, filter: '', sort: 'start', isDescending: false }, 0, 2);
  expect(rows.map(({ cells }) => cells.duration.text)).toEqual(['≥ 1.00 ms', '1.00 ms']);
  const { lead } = await source.detail({ kind: 'span', index: rows[0].span });
  expect(
    lead
      .flat()
      .map(({ text }) => text)
      .join(''),
  ).toContain('blocked for 200 ms');
});

const hiddenBy = ({ folds }) => folds.map(({ hides }) => hides);

it('a fold names the requests without a lane that it hides, and only an idle one names nothing', () => {
  expect(hiddenBy(layoutOf(serverOf(1000, 60_000)).own.swimLanes)).toEqual([expect.stringMatching(/^79\d requests$/), undefined]);
});

it('a server whose latest requests were only counted is not idle, and its list says that they have no lane', () => {
  const layout = layoutOf(
    traceOf((records) => {
      serve(records, { id: 1, atMs: 0 });
      records.observation(5000 * ms, observationKinds.indexOf('omittedRequests'), 0, [700, 0]);
      records.turnEnd(6000 * ms);
    }),
  );
  expect(hiddenBy(layout.own.swimLanes)).toEqual(['700 requests']);
  expect(linesOf(layout).at(-1)).toMatch(/^The latest requests have no lane/);
});

it('a held list that is full says that the latest requests have no lane', () => {
  const full = layoutOf(serverOf(400), { isHeld: true }, layoutOf(serverOf(200)));
  const notes = [full, layoutOf(serverOf(600), { isHeld: true }, full)].map((layout) => linesOf(layout).at(-1));
  expect(notes.map((note) => note.includes('The latest requests have no lane'))).toEqual([false, true]);
});

it('a request whose end has not been read yet does not grow with the clock', async () => {
  let nowMs = 0;
  const live = new LiveTrace(testManifest, { nowMs: () => nowMs++, later: () => undefined, pause: async () => undefined });
  const start = (records: RecordWriter) => {
    records.activityStart(10 * ms, 1, spanCode.request, 'GET /1');
    records.turnEnd(12 * ms);
  };
  const first = recordedBytes({}, start);
  const whole = recordedBytes({}, (records) => {
    start(records);
    records.activityEnd(15 * ms, 1, spanCode.request, 'GET /1', 0, activityCode.succeeded, '', 200);
    records.turnEnd(4000 * ms);
  });
  const view = live.open();
  const listAfter = async (payload: Uint8Array) => {
    live.push('one', [{ payload }]);
    await view.advance();
    return view.rows(newViewOptions);
  };
  await listAfter(first);
  // The tables of the first snapshot are reused for a while.
  nowMs = -1000;
  const list = await listAfter(whole.subarray(first.length));
  expect(linesOf(list)).toEqual(['GET /1 | unfinished | 2.00 ms', 'The latest records have not been read yet.']);
  expect(hiddenBy(list.swimLanes).at(-1)).toBe('not read yet');
});

it('a request can have waited for a stall only since its server has listened, and not if the thread was idle afterward', () => {
  const { code, fields } = observationTypes.listening;
  const trace = traceOf((records) => {
    records.observation(18_000 * ms, code, 0, fields.encode({ address: '127.0.0.1:3000' }));
    records.span(19_000 * ms, spanCode.stall, 18_900 * ms, 18_900 * ms, '');
    serve(records, { id: 1, atMs: 19_001 });
    serve(records, { id: 2, atMs: 20_000 });
  });
  expect(linesOf(layoutOf(trace))).toEqual([
    'GET /1 | 200 | ≥ 1.00 ms | may have waited up to 1.00 s for the blocked event loop',
    'GET /2 | 200 | 1.00 ms | handle ran  1.00 ms',
  ]);
});
