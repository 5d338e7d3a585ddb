// The real paths of concurrent requests, and their work on other threads and in other processes.

import { beforeAll, expect, it } from 'vitest';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import type { ActivityRow } from '../../../src/protocol/activityTable.ts';
import type { TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { programFiles, traceOfRun } from '../../support/storedRuns.ts';

let source: TimelineSource;
let table: readonly ActivityRow[];
beforeAll(async () => {
  source = sourceOfTrace(await traceOfRun({ files: programFiles('outgoing', 'jobs.mjs'), args: ['--level=full', 'jobs.mjs'] }));
  table = (await source.activities({ kind: null, onlyFailed: false, filter: '', sort: 'status', isDescending: false }, 0, 20)).rows;
});

it('a request and an outgoing call have their own path, and a pipelined request does not get that of another', () => {
  expect(table.map(({ cells }) => `${cells.status.text} ${cells.name.text.replace(/127.0.0.1:\d+/, 'HOST')}`)).toEqual([
    ...[0, 1, 2].flatMap((id) => [`20${id} GET HOST/orders/${id}`, `20${id} GET /orders/${id}`]),
    '203 GET /pipelined/3',
    '204 GET /pipelined/:id',
  ]);
});

it.each([0, 1, 2])('the lanes of call %i lead into its request, and on to its jobs in two workers and a child process', async (id) => {
  const { rows } = await source.rows({ ...defaultRowOptions, subject: { kind: 'span', index: table[2 * id].span } });
  const labels = rows.flatMap(({ item, label }) => (item && /^job\d|orders/.test(label) ? [label] : []));
  expect(labels).toEqual([`→ GET /orders/${id}`, `GET /orders/${id}`, `job${id}`, `job${id}`, `job${id}`]);
  const { messages } = await source.tile({ fromNs: 0, toNs: 1e12, firstRow: 0, endRow: rows.length, nsPerPixel: 1e9 });
  // The request, its response, and three jobs with their answers.
  expect(messages.message).toHaveLength(8);
});
