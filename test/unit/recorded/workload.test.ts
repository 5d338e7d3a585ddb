// The shares of a server, a pool and a pipeline agree with what the programs have measured themselves, to five points.

import { describe, expect, it } from 'vitest';
import { testsOf } from '../../../src/analysis/activities/tests.ts';
import { withoutPauses } from '../../../src/analysis/pausable.ts';
import { blockingFunction } from '../../../src/analysis/stalls/blockingFunction.ts';
import { timeOfActivities } from '../../../src/analysis/workload/activityTime.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { spanCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { markKinds } from '../../../src/model/vocabulary.ts';
import { describeServerLoad } from '../../../src/report/workload.ts';
import { layoutActivities } from '../../../src/viewmodel/activities/activityLanes.ts';
import { noStalls } from '../../support/anySpeed.ts';
import { generateServer, loadServer } from '../../support/knownServer.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

/** From the lines `LABEL=SHARE` of its output. */
function measuredIn({ events, strings }: Trace): ReadonlyMap<string, number> {
  const lines = [...events.name].filter((_, event) => markKinds[events.detail[event]] === 'console').map((name) => strings[name]);
  return new Map(lines.filter((line) => line.includes('=')).map((line) => [line.split('=')[0], Number(line.split('=')[1])]));
}

/** Within 0.05. */
const about = (share: number | undefined) => expect.closeTo(share ?? 0, 1);
const withoutCpuWait = (label: string): string => label.replace(/ \(\d+% .*\)$/, '');
const traceOf = (name: string, source: string, more = {}) =>
  traceOfRun({ files: { [name]: source }, args: ['--level=full', name], thresholds: noStalls, ...more });

describe.each([7, 1234])('the generated server %d', (seed) => {
  const prepare = async (cwd: string) => void loadServer(cwd) ?? {};
  const load = async () => {
    const trace = await traceOf('server.mjs', generateServer(seed), { prepare });
    return { trace, measured: measuredIn(trace), story: await sourceOfTrace(trace).runStory() };
  };

  it('has each large part of its requests, with its share, and the share of the time in which it was busy', async () => {
    const { measured, story } = await load();
    const [requests, threads] = story.workload.tables;
    const shown = requests.rows.map(({ label, share }) => [withoutCpuWait(label), share] as const);
    expect(shown).toEqual(shown.map(([label]) => [label, about(measured.get(label))]));
    const large = [...measured].filter(([label, share]) => /^(?!GET|busy)/.test(label) && share > shown.at(-1)[1] + 0.05);
    expect(shown.map(([label]) => label)).toEqual(expect.arrayContaining(large.map(([label]) => label)));
    expect(threads.rows.map(({ share }) => share)).toEqual([about(measured.get('busy'))]);
  });

  it('has the largest part of all requests of each route', async () => {
    const { measured, story } = await load();
    expect(story.routes.routes).toHaveLength(3);
    for (const { name, largest } of story.routes.routes) {
      const ofRoute = [...measured].filter(([label]) => label.startsWith(name)).map(([, share]) => share);
      expect(largest.share, name).toEqual(about(measured.get(`${name}: ${largest.action.label}`)));
      expect(largest.share, name).toEqual(about(Math.max(...ofRoute)));
    }
  });

  it('has no critical path, and the same sums in check as in the timeline', async () => {
    const { trace, story } = await load();
    const report = createCheckReport(trace, null);
    expect([story.headline, story.path, report.criticalPath]).toEqual([expect.stringMatching(/^Handled 45 requests in/), [], []]);
    expect(story.workload).toMatchObject(report.workload);
    expect(report.workload.summary).toMatch(/^\d+% of the total time of 45 requests went into .* server\.mjs was busy \d+% of the time\.$/);
  });

  it('has functions whose calls have overlapped, and one that was only called', async () => {
    const { story } = await load();
    const conditionOf = (name: string) => story.exercised.find((each) => each.name === name)?.condition;
    expect([conditionOf('unimportant'), conditionOf('rare')]).toEqual(['overlap', 'call']);
  });
});

const hold =
  'const hold = (ms) => { const from = performance.now(); while (performance.now() < from + ms); return performance.now() - from; };';

describe('a busy server with a client in the same run', () => {
  const source = `import { createServer, get } from 'node:http';
import { once } from 'node:events';
${hold}
const server = createServer(async function render(_, response) { hold(12); await null; response.end(); }).listen(0, '127.0.0.1');
await once(server, 'listening');
for (let sent = 0; sent < 100; sent++) await once((await once(get({ host: '127.0.0.1', port: server.address().port }), 'response'))[0].resume(), 'end');
server.close();`;

  it('has the sums of its requests beside its critical path', async () => {
    const { workload, path } = await sourceOfTrace(await traceOf('load.mjs', source)).runStory();
    expect(path).not.toEqual([]);
    expect(workload.summary).toMatch(/^\d+% of the total time of 100 requests went into running render/);
  });

  it('says without those sums with what it was busy', async () => {
    const { summary } = describeServerLoad(await traceOf('load.mjs', source));
    expect(summary).toMatch(/^During 100 requests, load\.mjs was busy \d+% of the time\. It was mostly running render \(load\.mjs:4\)\.$/);
  });
});

it('the time of a test that waits is not that of a library which runs meanwhile', async () => {
  const trace = await traceOf(
    'waits.mjs',
    `import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { runInThisContext } from 'node:vm';
const code = '() => { ${hold} const { port1, port2 } = new MessageChannel(); port2.once("message", () => { hold(150); port2.close(); }); return port1; }';
const reporter = runInThisContext(code, '/node_modules/reporter/index.js')();
test('waits', async () => { const done = sleep(250); setTimeout(() => reporter.postMessage(0), 10); await done; });`,
  );
  const [largest] = withoutPauses(timeOfActivities(trace, testsOf(trace)));
  expect(largest.kind).toBe('timer');
});

it('the lane of a synchronous test shows that it runs, and that of a skipped test has no text', async () => {
  const source = `import { test } from 'node:test';\n${hold}\ntest('computes', () => void hold(200));\ntest.skip('skipped', () => {});`;
  const index = new TraceIndex(await traceOf('sync.mjs', source));
  const { rows, own } = layoutActivities(index, {}, newViewOptions);
  const [computes, skipped] = rows.filter(({ caption }) => caption);
  const { tasks } = own.calls.get(rows.indexOf(computes));
  const { slices } = index.trace;
  const drawn = [...slices.task.keys()].filter((slice) => tasks.includes(slices.task[slice]));
  expect(Math.max(...drawn.map((slice) => slices.endNs.at(slice) - slices.startNs.at(slice)))).toBeGreaterThanOrEqual(200e6);
  expect([computes.caption.text, skipped.caption.text]).toEqual([expect.stringMatching(/^synchronous code ran/), '']);
});

it('the time of a stall that two functions share is not that of one of them', async () => {
  const source = `function score() { for (const end = performance.now() + 120; performance.now() < end; ); }
function render() { for (const end = performance.now() + 40; performance.now() < end; ); }
async function handle() { await new Promise((done) => setTimeout(done, 30)); score(); render(); }
await handle(); await handle();`;
  const trace = await traceOf('split.mjs', source, { thresholds: undefined });
  const { startNs, endNs, kind } = trace.spans;
  const stalls = [...kind.keys()].filter((span) => kind[span] === spanCode.stall);
  expect(stalls.map((stall) => blockingFunction(trace, 0, startNs.at(stall), endNs.at(stall)))).toEqual([undefined, undefined]);
});

describe('a pool', () => {
  const source = `import { once } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
${hold}
if (isMainThread) {
  const workers = [1, 2, 3].map(() => new Worker(import.meta.filename));
  await Promise.all(workers.map((worker) => once(worker, 'message')));
  const jobs = [1800, 200, 400, 200];
  const from = performance.now();
  async function drain(worker) {
    let busy = 0;
    while (jobs.length > 0) { worker.postMessage(jobs.shift()); busy += (await once(worker, 'message'))[0]; }
    return busy;
  }
  const times = await Promise.all(workers.slice(0, 2).map(drain));
  const total = performance.now() - from;
  for (const [at, ms] of times.entries()) console.log('pool ' + (at + 1) + '=' + ms / total);
  await Promise.all(workers.map((worker) => worker.terminate()));
} else parentPort.on('message', function resize(ms) { parentPort.postMessage(hold(ms)); }).postMessage(0);`;

  it('says how busy each worker was, also one that got no job', async () => {
    const trace = await traceOf('pool.mjs', source);
    const measured = measuredIn(trace);
    expect(createCheckReport(trace, null).workload.tables[0].rows.map(({ label, share }) => [label, share])).toEqual([
      ['pool 1, mostly in resize', about(measured.get('pool 1'))],
      ['pool 2, mostly in resize', about(measured.get('pool 2'))],
      [expect.stringMatching(/^pool 3/), about(0)],
    ]);
  });

  it('opens on the time axis', async () => {
    const { swimLanes } = await sourceOfTrace(await traceOf('pool.mjs', source)).rows(newViewOptions);
    expect([swimLanes === null, swimLanes.picture]).toEqual([false, undefined]);
  });
});

it('a pipeline says which stage was busy, and which ones the next has held up', async () => {
  const trace = await traceOf(
    'rows.mjs',
    `import { Readable, Transform, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
${hold}
const busy = { parse: 0, enrich: 0, save: 0 };
function later(name, ms, done) { const from = performance.now(); setTimeout(() => { busy[name] += performance.now() - from; done(); }, ms); }
const options = { objectMode: true, highWaterMark: 1 };
let count = 0, held = 0, heldFrom;
const rows = new Readable({ ...options, read() { this.push(count < 50 ? ++count : null); } });
const parse = new Transform({ ...options, transform(row, _, done) { held += performance.now() - (heldFrom ?? performance.now()); busy.parse += hold(12); heldFrom = performance.now(); done(null, row); } });
const enrich = new Transform({ ...options, transform(row, _, done) { later('enrich', 70, () => done(null, row)); } });
const save = new Writable({ ...options, write(row, _, done) { later('save', 25, done); } });
const from = performance.now();
await pipeline(rows, parse, enrich, save);
const total = performance.now() - from;
for (const [name, ms] of Object.entries({ ...busy, held })) console.log(name + '=' + ms / total);`,
  );
  const measured = measuredIn(trace);
  const { summary, tables } = createCheckReport(trace, null).workload;
  expect(tables[0].rows.slice(1).map(({ label, share, heldShare }) => [label.split(':')[0], share, heldShare])).toEqual([
    ['parse', about(measured.get('parse')), about(measured.get('held'))],
    ['enrich', about(measured.get('enrich')), about(0)],
    ['save', about(measured.get('save')), about(0)],
  ]);
  expect(summary).toMatch(/its stage enrich \(rows\.mjs:10\) was busy \d+% of that time\. It held up parse/);
});
