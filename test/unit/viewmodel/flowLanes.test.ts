// The rows of an unfolded flow: their names, their lines, and their bookmarks.

import { expect, it } from 'vitest';
import { itemKey, repeatKey, sendKey } from '../../../src/layout/rows/rowKey.ts';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { bookmarkRows, findRows } from '../../../src/viewmodel/bookmarks.ts';
import { pickAt, selectionOfRow } from '../../../webview/input/pick.ts';
import { emptyTile } from '../../../webview/panels/legend/sampleTiles.ts';
import { traceOfFlows } from '../../support/drawnFlows.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';

const attempt = { takes: [1], ms: 10, fields: { handler: 'new Worker(async …)' } };
const trace = traceOfFlows(
  [{ request: 'POST /orders', atMs: 10, sends: [1] }],
  [
    { ...attempt, atMs: 100, error: 'declined', outcome: 'retried' },
    { ...attempt, atMs: 200, attempt: 2 },
  ],
);
const request = { kind: 'span', index: 0 } as const;
const source = sourceOfTrace(trace);
const { rows } = await source.rows({ ...newViewOptions, toggled: [itemKey(request)] });
const rowOf = (label: string) => rows.find((row) => row.label === label)!;

it('the attempts of an anonymous handler have their numbers, and the name of their job', async () => {
  expect(rows.map(({ label }) => label)).toEqual(expect.arrayContaining(['job pay/charge', 'attempt 1', 'attempt 2']));
  expect((await source.detail(rowOf('attempt 2').item!)).title).toBe('pay/charge');
});

it('a successful attempt leads to the line of its handler', async () => {
  expect((await source.detail(rowOf('attempt 2').item!)).source).toMatchObject({ line: 2 });
});

it('a click on the time in the queue selects the message of the job', async () => {
  const row = rowOf('job pay/charge');
  const scale = { fromNs: 0, nsPerPixel: 1e6, width: 400, height: 400, scrollTop: 0, rows, folds: [] };
  const picked = pickAt(emptyTile, scale, 50, row.y + row.barTop + row.barHeight - 1)!;
  expect(picked).toEqual(selectionOfRow(row));
  expect(await source.detail(picked)).toMatchObject({ title: 'pay/charge', kind: 'broker message' });
});

it('a bookmark of rows has the unfolded requests, calls and sends', () => {
  const toggled = [itemKey(request), repeatKey({ kind: 'task', index: 1 }), sendKey(0), repeatKey({ kind: 'send', index: 0 })];
  const stored = JSON.parse(JSON.stringify(bookmarkRows(trace, { ...newViewOptions, toggled })));
  expect(findRows(trace, stored).toggled).toEqual(toggled);
});
