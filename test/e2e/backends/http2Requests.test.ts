// A server of HTTP/2 has requests as one of HTTP/1 has, and a traced client's call leads to each.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { causeOfActivity } from '../../../src/analysis/attribution/caused.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { spanCode } from '../../../src/model/codes.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { describeActivities } from '../../support/describeActivities.ts';
import { printed } from '../../support/scoreFlows.ts';
import { record } from '../support/record.ts';
import { programs } from '../support/runs.ts';

const file = join(programs, 'transports/http2Requests.mjs');
const requests = {
  'GET /:id 200 succeeded': 20,
  'POST /charge 201 succeeded': 19,
  'POST /charge 500 failed': 1,
  'GET /items/:id 200 succeeded': 1,
  'GET /down 503 failed': 1,
  'GET /file 200 succeeded': 1,
  'GET /dropped unfinished': 1,
};
let trace: Trace;

async function recordAt(level: string): Promise<Trace> {
  const ending = await record([`--level=${level}`, file], { node: process.execPath });
  expect(ending.code, ending.stderr).toBe(0);
  return loadTrace(ending.trace).trace;
}

beforeAll(async () => {
  trace = await recordAt('full');
});

it('has a request with its route, status and outcome for each stream but a push, in both APIs', () => {
  expect(describeActivities(trace, 'request')).toEqual(requests);
});

it('has the same requests at level watch', async () => {
  expect(describeActivities(await recordAt('watch'), 'request')).toEqual(requests);
});

it('has one outgoing call for each request, from fetch and from node:http2', () => {
  expect(Array.from(trace.spans.kind).filter((kind) => kind === spanCode.outgoing)).toHaveLength(44);
});

it('gives each request the listeners of its body, and links it to its own caller among concurrent equal calls', () => {
  const orders = new Map(printed(trace, 'order').map(({ order, owner }) => [owner!.span, order]));
  const got = printed(trace, 'got');
  expect(got.map(({ owner }) => owner?.basis)).toEqual(Array(20).fill('recorded'));
  expect(got.map(({ owner }) => orders.get(causeOfActivity(trace, owner!.span)))).toEqual(got.map(({ order }) => order));
});

it('records the line that sends a status of 500 or above', () => {
  const lines = readFileSync(file, 'utf8').split('\n');
  const sent = observationsOf(trace, 'failureSent').map(({ source }) => lines[trace.sources.line[source] - 1]);
  expect(sent).toEqual(lines.filter((line) => line.endsWith('// responds')));
});
