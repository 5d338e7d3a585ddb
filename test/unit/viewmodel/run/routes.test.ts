// What the timeline says about a server: its routes, the calls of one request, and the rows of its launchers and shared functions.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { withoutPauses } from '../../../../src/analysis/pausable.ts';
import { collectFindings } from '../../../../src/analysis/rules/collectFindings.ts';
import { timeOfRequests } from '../../../../src/analysis/workload/requestTime.ts';
import { loadTrace } from '../../../../src/host/traces/loadTrace.ts';
import { exportNdjson } from '../../../../src/interchange/ndjson.ts';
import { defaultRowOptions, layoutRows } from '../../../../src/layout/rows.ts';
import { TraceIndex } from '../../../../src/layout/traceIndex.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import { activityOutcomes, codeOf, spanKinds } from '../../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../../src/replay/replay.ts';
import { translateText } from '../../../../src/text/translate.ts';
import { describeSpan } from '../../../../src/viewmodel/detail/describeSpan.ts';
import { routesOf } from '../../../../src/viewmodel/run/routes.ts';
import { segmentOf, site, testManifest } from '../../../support/recordStream.ts';

const routesIn = (trace: Trace) => routesOf(trace, withoutPauses(timeOfRequests(trace)));
const ms = 1e6;
const [request, outgoing] = [codeOf(spanKinds, 'request'), codeOf(spanKinds, 'outgoing')];
const succeeded = codeOf(activityOutcomes, 'succeeded');
const sites = { show: 1, pay: 2, balance: 3, awaitInHandler: 4, awaitInBalance: 5 };
const [parser, parserType, timerType] = [10, 1, 2];

/** A request whose handler awaits `balance`, which awaits a timer. All requests arrive on one connection. */
function writeRequest(records: RecordWriter, id: number, handler: 'show' | 'pay', fromMs: number, lengthMs: number): void {
  const [fromNs, toNs, timer] = [fromMs * ms, (fromMs + lengthMs) * ms, 100 + id];
  records.asyncBefore(fromNs, parser);
  records.activityStart(fromNs, id, request, `GET /${handler}`);
  const [outer, inner] = [handler, 'balance' as const].map((name) => {
    records.promise(0);
    records.enter(fromNs, sites[name]);
    return { task: records.tasks, promise: records.promises };
  });
  if (handler === 'pay') records.activityStart(fromNs, 50, outgoing, 'POST bank/charge');
  records.promise(0);
  const sleep = records.promises;
  records.asyncInit(fromNs, timer, timerType, parser);
  records.suspend(fromNs, inner.task, sites.awaitInBalance, sleep);
  records.suspend(fromNs, outer.task, sites.awaitInHandler, inner.promise);
  records.asyncAfter(fromNs + 1000, parser);
  records.asyncBefore(toNs - 4000, timer);
  if (handler === 'pay') records.activityEnd(toNs - 4000, 50, outgoing, 'POST bank/charge', 0, succeeded, '', 200);
  records.settle(toNs - 3500, sleep);
  records.asyncAfter(toNs - 3000, timer);
  for (const [at, { task, promise }] of [inner, outer].entries()) {
    records.resume(toNs - 2000 + at * 1000, task);
    records.exit(toNs - 1500 + at * 1000, task);
    records.settle(toNs - 1500 + at * 1000, promise);
  }
  records.activityEnd(toNs, id, request, `GET /${handler}`, 0, succeeded, '', 200);
}

const launcher = (pid: number, name: string) =>
  segmentOf({ pid, parentPid: pid - 1, name, startNs: pid * 10 }, (records) => records.spawnProcess(pid * 10 + 5, pid + 1, 'node'));

const trace = replay({ ...testManifest, ended: { atNs: 2000 * ms, code: 0, signal: null } }, [
  launcher(11, 'npm'),
  launcher(12, 'tsx'),
  segmentOf({ pid: 13, parentPid: 12, name: 'shop.ts', startNs: 130 }, (records) => {
    const functions = ['show', 'pay', 'balance'].map((name, at) => site('async function', name, at + 1));
    records.sourceFile('/app/shop.ts', [...functions, site('await', 'pay', 4), site('await', 'balance', 5)]);
    for (const type of ['HTTPINCOMINGMESSAGE', 'Timeout']) records.string(type);
    records.asyncInit(1000, parser, parserType, 0);
    for (const [at, lengthMs] of [10, 20, 90].entries()) writeRequest(records, at + 1, 'show', 100 * (at + 1), lengthMs);
    writeRequest(records, 4, 'pay', 500, 200);
  }),
]);
const index = new TraceIndex(trace);
const rowsOf = (span: number) =>
  describeSpan(index, span).work?.rows.map(({ depth, label, remarks }) => `${depth} ${label} ${remarks}`.trim());

it('the routes have their count, median and slowest time, and what they waited for', () => {
  const { routes } = routesIn(trace);
  expect(routes.map(({ name, count, medianNs, slowestNs }) => [name, count, medianNs! / ms, slowestNs / ms])).toEqual([
    ['GET /pay', 1, 200, 200],
    ['GET /show', 3, 20, 90],
  ]);
  expect(routes[1].largest).toMatchObject({ action: { cost: 'waiting for timers in balance' }, share: expect.closeTo(1, 2) });
});

it('the route with the slowest request is first, even if another one took more time in all', () => {
  const server = segmentOf({ pid: 1, name: 'shop.ts', startNs: 0 }, (records) => {
    for (const [at, name] of ['GET /often', 'GET /often', 'GET /slow'].entries()) {
      records.activityStart(100 * at * ms, at + 1, request, name);
      records.activityEnd((100 * at + 50 + at) * ms, at + 1, request, name, 0, succeeded, '', 200);
    }
  });
  const { routes } = routesIn(replay(testManifest, [server]));
  expect(routes.map(({ name }) => name)).toEqual(['GET /slow', 'GET /often']);
});

it('the median of a route is unknown if requests have no record', () => {
  const omitted = { kind: 'omittedRequests', count: 5000, failed: 0, timeNs: 0, task: 0, source: 0 } as const;
  const { routes, note } = routesIn({ ...trace, observations: [omitted] });
  expect([routes.map(({ medianNs }) => medianNs), note]).toEqual([
    [null, null],
    expect.stringContaining('5,000 requests were not recorded'),
  ]);
});

it('a function that two routes call is in the tree of each request, with only the calls of that one', () => {
  const [pay, show] = routesIn(trace).routes.map(({ slowest }) => slowest);
  expect(rowsOf(show)).toEqual(['0 show', '1 balance']);
  expect(rowsOf(pay)).toEqual(['0 pay', '1 balance', '2 POST bank/charge']);
});

it('the row of that function is below neither route, and the launchers share one row', () => {
  const { rows } = layoutRows(index, defaultRowOptions);
  expect(new Set(rows.filter(({ label }) => ['show', 'pay', 'balance'].includes(label)).map(({ level }) => level)).size).toBe(1);
  expect(rows.filter(({ kind }) => kind === 'thread').map(({ label, subtitle }) => `${label}: ${subtitle}`)).toEqual([
    'Launchers: npm, tsx',
    'shop.ts: process · pid 13',
  ]);
  expect(rows.map(({ label }) => label)).not.toContain('npm');
});

it('the export names the request of each call', () => {
  const lines = Array.from(exportNdjson(trace), (line) => JSON.parse(line));
  const owners = lines.filter(({ type, name }) => type === 'task' && name === 'balance');
  expect(owners.map(({ owner, ownerBasis }) => `${lines.find(({ id }) => id === owner).name} ${ownerBasis}`)).toEqual(
    ['show', 'show', 'show', 'pay'].map((route) => `GET /${route} recorded`),
  );
});

it('a trace of level watch without claims keeps its lines, which are presumed', () => {
  const older = loadTrace(join(import.meta.dirname, '../../../fixtures/withoutClaims/watchedRequests.ctrace')).trace;
  const found = collectFindings(older).map(({ message }) =>
    /^(GET \S+) took .*, probably because .*:(\d+)\.$/.exec(translateText(message))?.slice(1),
  );
  expect(found.map(String).sort()).toEqual(['GET /filling,19', 'GET /hook,16', 'GET /nested,13', 'GET /returned,9', 'GET /wrapped,22']);
});
