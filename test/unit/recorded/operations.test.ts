// How requests with operations are listed. A stand-in for tRPC runs the operations, and integration/packages has the real frameworks.

import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { flowsOf } from '../../../src/analysis/flows/flows.ts';
import { timeOfFlow } from '../../../src/analysis/flows/flowTime.ts';
import { partsOfFlow } from '../../../src/analysis/flows/flowTree.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { withoutPauses } from '../../../src/analysis/pausable.ts';
import { lengthOfSpan, timeOfRequests } from '../../../src/analysis/workload/requestTime.ts';
import { createDiff } from '../../../src/cli/diff/diffReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { otlpBatches } from '../../../src/interchange/otlp.ts';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { sumOf } from '../../../src/model/sumOf.ts';
import { countServed } from '../../../src/report/activityCounts.ts';
import { errorCaption } from '../../../src/viewmodel/detail/describeErrors.ts';
import { layoutSwimLanes } from '../../../src/viewmodel/own/ownLanes.ts';
import { routesOf } from '../../../src/viewmodel/run/routes.ts';
import { noStalls } from '../../support/anySpeed.ts';
import { storedRun } from '../../support/storedRuns.ts';

const files = {
  'node_modules/@trpc/server/package.json': '{ "name": "@trpc/server", "version": "11.0.0", "main": "dist/initTRPC-a.mjs" }',
  'node_modules/@trpc/server/dist/initTRPC-a.mjs': `
    const callRecursive = (_def) => _def.run().then(() => ({ ok: true }), (error) => ({ ok: false, error }));
    export function createProcedureCaller(_def) {
      return async (opts) => { return await callRecursive(_def); };
    }`,
  'app.mjs': `import { spawn } from 'node:child_process'; import { once } from 'node:events';
    import { createServer } from 'node:http';
    import { DatabaseSync } from 'node:sqlite';
    import { setTimeout as sleep } from 'node:timers/promises';
    import { createProcedureCaller } from '@trpc/server';
    const database = new DatabaseSync(':memory:');
    database.exec('CREATE TABLE items (name TEXT)');
    const procedures = {
      async list() { await sleep(80); database.prepare('SELECT name FROM items').all(); },
      async badge() { await sleep(5); throw new RangeError('no badge'); },
      async account() { throw Object.assign(new Error('no account for ' + 'ada'.toUpperCase()), { code: 'NOT_FOUND' }); },
    };
    const call = (path) => createProcedureCaller({ type: 'query', run: procedures[path] })({ path });
    const server = createServer(async (request, response) => {
      const paths = request.url.split('?')[1].split(',');
      await Promise.all(paths.map(call));
      response.writeHead(paths.includes('account') ? 500 : 200).end();
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    const client = 'for (const paths of process.argv.slice(2)) await fetch(process.argv[1] + paths)';
    const url = 'http://127.0.0.1:' + server.address().port + '/rpc?';
    await once(spawn('env', ['-u', 'NODE_OPTIONS', process.execPath, '-e', client, url, 'list', 'list', 'badge', 'list,badge', 'account']), 'exit');
    server.close();`,
};

const pathOfRun = () => storedRun({ files, args: ['--level=full', 'app.mjs'], thresholds: noStalls });
const traceOf = async () => loadTrace(await pathOfRun()).trace;

it('the routes and the sums have each request once, under the names of its operations', async () => {
  const trace = await traceOf();
  const time = withoutPauses(timeOfRequests(trace));
  const routes = routesOf(trace, time).routes.map(({ name, count, failed }) => `${name} ${count} ${failed}`);
  expect(routes.sort()).toEqual(['batch of query badge, query list 1 1', 'query account 1 1', 'query badge 1 1', 'query list 2 0']);
  expect(countServed(trace)).toEqual([{ kind: 'request', count: 5, failed: 3 }]);
  expect(sumOf(time.parts, ({ ns }) => ns) / time.ns).toBeCloseTo(1);
});

it('the time of a flow has the parts of its operation', async () => {
  const trace = await traceOf();
  const request = flowsOf(trace).findLast((span) => trace.strings[trace.spans.name[span]] === 'query list')!;
  const { parts } = timeOfFlow(trace, partsOfFlow(trace, request));
  expect(parts[0]).toMatchObject({ kind: 'timer' });
  expect(sumOf(parts, ({ ns }) => ns) / lengthOfSpan(trace, request)).toBeCloseTo(1);
});

it('the lane of a request has the name and the failure of its operation', async () => {
  const origin = { numbering: '', isPartial: false, damage: null, isGrowing: false } as const;
  const { rows } = layoutSwimLanes(new TraceIndex(await traceOf()), origin, { ...newViewOptions, swimLanes: 'always' }, undefined);
  const lane = rows.find(({ label }) => label === 'query badge')!;
  expect([lane.result, lane.caption?.text]).toMatchObject([
    { text: '200, failed', isFailure: true },
    'app.mjs:10 threw RangeError: no badge',
  ]);
});

it('a request that has succeeded does not get the error of an operation whose span a live trace lacks yet', async () => {
  const whole = await traceOf();
  const isListed = ([, span]: readonly [number, number]): boolean => whole.strings[whole.spans.name[span]] !== 'query badge';
  const activities = whole.attribution!.activities.map((own) => new Map([...own].filter(isListed)));
  const trace = { ...whole, attribution: { ...whole.attribution!, activities } };
  const request = flowsOf(whole).find((span) => whole.strings[whole.spans.name[span]] === 'query list')!;
  expect(errorCaption(trace, request)).toBe('');
});

it('diff has a row for the requests with one operation, and one for each operation of a batch', async () => {
  const path = await pathOfRun();
  const rows = createDiff(path, path).report.operations.filter(({ kind }) => kind === 'request' || kind === 'operation');
  expect(rows.map(({ kind, name, A }) => `${kind} ${name}: ${A!.count} ${A!.commands} ${A!.failed}`).sort()).toEqual([
    'operation query badge: 1 0 1',
    'operation query list: 1 1 0',
    'request batch of query badge, query list: 1 1 1',
    'request query account: 1 0 1',
    'request query badge: 1 0 1',
    'request query list: 2 1 0',
  ]);
});

it('OTLP keeps the route of the request, and has the work below the operation', async () => {
  const trace = await traceOf();
  const hash = (text: string): string => createHash('sha256').update(text).digest('hex');
  const batches = [...otlpBatches(trace, { fromNs: 0, toNs: Number.POSITIVE_INFINITY }, hash)];
  const spans = batches.flatMap(({ request }) =>
    request.resourceSpans.flatMap(({ scopeSpans }) => scopeSpans.flatMap((scope) => scope.spans)),
  );
  const parentOf = (child) => spans.find(({ spanId }) => spanId === child.parentSpanId)!;
  const call = parentOf(spans.find(({ name }) => name === 'SELECT items'));
  expect([parentOf(call).name, parentOf(parentOf(call)).name]).toEqual(['query list', 'GET /rpc']);
});

it('the message of a mistake of the client is not written if its request fails', async () => {
  const messages = observationsOf(await traceOf(), 'errorMessage').map(({ text }) => text);
  expect(messages).toEqual(['no badge', 'no badge']);
});
