// What the parts of time are called: blocking calls, the kinds of waits, and repeats of one line.

import { expect, it } from 'vitest';
import { flowsOf } from '../../../src/analysis/flows/flows.ts';
import { partsOfFlow } from '../../../src/analysis/flows/flowTree.ts';
import { answeredRequests } from '../../../src/analysis/workload/requestTime.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { describeFlowTime } from '../../../src/report/flowSummary.ts';
import { captionOf } from '../../../src/viewmodel/activities/captionOf.ts';
import { noStalls } from '../../support/anySpeed.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const prelude = `import { execSync } from 'node:child_process'; import { pbkdf2 } from 'node:crypto'; import { once } from 'node:events'; import { createServer } from 'node:http'; import { DatabaseSync } from 'node:sqlite'; import { setTimeout as sleep } from 'node:timers/promises'; import { promisify } from 'node:util';`;

/** The first line of `source` is line 1. */
const traceOf = (source: string, thresholds = noStalls) =>
  traceOfRun({ files: { 'app.mjs': prelude + source }, args: ['--level=full', 'app.mjs'], thresholds });
const mainOf = (report) => `${report.time.main.label} at ${report.time.main.place?.line}`;

it('a call that waits for a child process is named with its line, and is a finding', async () => {
  const trace = await traceOf(
    `
async function archive() {
  await sleep(20);
  execSync('TOKEN=hunter2 sleep 1.5');
}
await archive(); await sleep(20);`,
    {},
  );
  const report = createCheckReport(trace, null);
  expect(report.outcome).toMatch(/ went into execSync sleep in archive \(app\.mjs:4\)/);
  expect(report.findings).toMatchObject([
    {
      rule: 'event-loop-blocked',
      severity: 'warning',
      message: expect.stringMatching(/^execSync sleep in archive blocked/),
      place: { line: 4 },
    },
  ]);
  expect(JSON.stringify(report)).not.toContain('hunter2');
});

it('a statement of SQLite is named with its line, and is a finding', async () => {
  const trace = await traceOf(
    `
async function count(db) {
  await sleep(20);
  db.prepare('WITH RECURSIVE numbers(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 6000000) SELECT count(*) FROM numbers').get();
}
await count(new DatabaseSync(':memory:')); await sleep(20);`,
    {},
  );
  const report = createCheckReport(trace, null);
  expect(mainOf(report)).toMatch(/^count was blocked in SQLite SELECT numbers.* at 4$/);
  expect(report.findings).toMatchObject([
    { message: expect.stringMatching(/^SQLite SELECT numbers in count blocked/), place: { line: 4 } },
  ]);
});

it('a wait for the thread pool has the kind of its work', async () => {
  const trace = await traceOf(`
async function hash() { await promisify(pbkdf2)('a', 'b', 3_000_000, 32, 'sha256'); }
await hash();`);
  expect(mainOf(createCheckReport(trace, null))).toBe('hash waited for node:crypto at 2');
});

const serving = (handler: string, client: string) => `
${handler}
const server = createServer(handle).listen(0, '127.0.0.1'); await once(server, 'listening');
const url = 'http://127.0.0.1:' + server.address().port;
${client}
server.close(); server.closeAllConnections();`;

it('a lane names the line whose repeated waits add up to the most, and not the longest wait', async () => {
  const handler = `async function loadUser() { await sleep(150); }
async function loadItems() { for (let item = 0; item < 12; item++) await sleep(50); }
async function handle(_, response) { await loadUser(); await loadItems(); response.end(); }`;
  const trace = await traceOf(serving(handler, 'await fetch(url);'));
  const [request] = answeredRequests(trace);
  expect(captionOf(new TraceIndex(trace), request).text).toMatch(/^loadItems waited for a timer {2}/);
});

it('the calls that one line awaits are one part', async () => {
  const handler = 'async function handle(_, response) { await sleep(200); response.end(); }';
  const client = `async function crawl() { for (const page of ['/news', '/about', '/contact']) await fetch(url + page); }
async function handleAll() { await crawl(); }
const { promise, resolve } = Promise.withResolvers();
const front = createServer(async (_, response) => { await handleAll(); response.end(); }).listen(0, '127.0.0.1', resolve); await promise;
await fetch('http://127.0.0.1:' + front.address().port + '/all'); front.close(); front.closeAllConnections();`;
  const trace = await traceOf(serving(handler, client));
  const all = answeredRequests(trace).find((span) => trace.strings[trace.spans.name[span]] === 'GET /all');
  expect(captionOf(new TraceIndex(trace), all).text).toMatch(/^GET \S+ and others {2}/);
});

it('the sentence of a flow names the part of the request that it has waited for', async () => {
  const handler = `async function lookUp() { await sleep(500); }
async function handle(request, response) { await (request.url === '/stock' ? lookUp() : fetch(url + '/stock')); response.end(); }`;
  const trace = await traceOf(serving(handler, "await fetch(url + '/cart');"));
  const [cart] = flowsOf(trace);
  expect(describeFlowTime(trace, partsOfFlow(trace, cart))).toEqual([
    expect.stringMatching(/^This flow took .+ went into waiting for timers in lookUp \(app\.mjs:2\)\.$/),
  ]);
});

it('a crash is followed by its error, and not by where the time went', async () => {
  const trace = await traceOf(`
async function load() { await sleep(900); throw new Error('no such file'); }
await load();`);
  const { outcome, findings } = createCheckReport(trace, null);
  expect([outcome, findings[0].rule]).toEqual([expect.stringMatching(/^Exit code 1 after [\d.]+ m?s\.$/), 'unhandled-rejection']);
});

it('a worker that awaits within its job is occupied', async () => {
  const trace = await traceOf(`
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
if (isMainThread) {
  const workers = [new Worker(import.meta.filename), new Worker(import.meta.filename)];
  await Promise.all(workers.map((worker) => once(worker, 'message')));
  await Promise.all(workers.map((worker, at) => { worker.postMessage(at === 0 ? 400 : 1600); return once(worker, 'message'); }));
  await Promise.all(workers.map((worker) => worker.terminate()));
} else parentPort.on('message', async function download(ms) { await sleep(ms); parentPort.postMessage(ms); }).postMessage(0);`);
  expect(createCheckReport(trace, null).workload.tables[0].rows.map(({ label, share }) => [label, share])).toEqual([
    ['app 2', expect.closeTo(1, 1)],
    ['app 1', expect.closeTo(0.25, 1)],
  ]);
});

it('a generator in a pipeline is busy while it awaits, and holds up the stage before it', async () => {
  const trace = await traceOf(`
import { Writable } from 'node:stream'; import { pipeline } from 'node:stream/promises';
async function* rows() { for (let row = 0; row < 10; row++) yield 'row'; }
async function* lookUp(input) { for await (const row of input) { await sleep(150); yield row; } }
await pipeline(rows, lookUp, new Writable({ write(_row, _, done) { done(); } }));`);
  expect(createCheckReport(trace, null).workload.summary).toMatch(
    /its stage lookUp \(app\.mjs:4\) was busy (9\d|100)% .* It held up rows for (9\d|100)%/,
  );
});

it('a synchronous handler without a name has the line at which it computes', async () => {
  const source = `
const server = createServer(); server.on('request', [(_, response) => {
  for (const start = process.cpuUsage(); process.cpuUsage(start).user < 600_000; );
  response.end();
}][0].bind(null)).listen(0, '127.0.0.1'); await once(server, 'listening');
await fetch('http://127.0.0.1:' + server.address().port); server.close(); server.closeAllConnections();`;
  const { main } = createCheckReport(await traceOf(source, {}), null).time;
  expect([main.kind, main.place?.line]).toEqual(['run', 3]);
});
