// A comparison counts every request that has started, and calls no run faster that has done less of the work.

import { expect, it } from 'vitest';
import { activityCode, spanCode } from '../../../src/model/codes.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import type { OperationRow } from '../../../src/protocol/comparison.ts';
import { replay } from '../../../src/replay/replay.ts';
import { describeComparison } from '../../../src/report/comparison.ts';
import { columnsFor, type OperationColumn, toneOf } from '../../../src/report/operationTable.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';

const ms = 1e6;
const endings = {
  ok: { outcome: activityCode.succeeded, status: 200 },
  refused: { outcome: activityCode.succeeded, status: 401 },
  error: { outcome: activityCode.failed, status: 500 },
  aborted: { outcome: activityCode.unfinished, status: 0 },
};

type Requests = readonly [count: number, ending: keyof typeof endings | 'open', durationMs: number, name?: string];

interface RunOptions {
  readonly isLive?: boolean;
  readonly code?: number;
  readonly omitted?: { readonly count: number; readonly failed: number };
}

function runOf(groups: readonly Requests[], { isLive = false, code = 0, omitted }: RunOptions = {}) {
  let nowNs = ms;
  let id = 0;
  const segment = segmentOf({}, (records) => {
    for (const [count, ending, durationMs, name = 'GET /report'] of groups) {
      for (let at = 0; at < count; at++) {
        records.activityStart(nowNs, ++id, spanCode.request, name);
        nowNs += durationMs * ms;
        if (ending !== 'open')
          records.activityEnd(nowNs, id, spanCode.request, name, 0, endings[ending].outcome, '', endings[ending].status);
      }
    }
    const counted = observationTypes.omittedRequests;
    if (omitted !== undefined) records.observation(nowNs, counted.code, 0, counted.fields.encode(omitted));
    records.turnEnd(nowNs);
    if (!isLive) records.end(nowNs + ms, code, 0);
  });
  const manifest = isLive ? { ...testManifest, ended: undefined } : { ...testManifest, ended: { atNs: nowNs + ms, code, signal: null } };
  return { trace: replay(manifest, [segment], { live: isLive }), damage: null };
}

function compare(A: ReturnType<typeof runOf>, B: ReturnType<typeof runOf>) {
  const report = describeComparison({ A, B });
  return { ...report, row: report.operations.find(({ name }) => name === 'GET /report')! };
}

function cellOf(row: OperationRow, column: OperationColumn['id']): string | undefined {
  return columnsFor([row])
    .find(({ id }) => id === column)
    ?.textOf(row);
}

const healthy = runOf([
  [20, 'ok', 600],
  [5, 'ok', 20],
]);

it.each(['aborted', 'error', 'open'] as const)('slow requests that are now %s count as failures, and are no gain', (ending) => {
  const { headline, summary, row, hasDiverged } = compare(
    healthy,
    runOf([
      [5, 'ok', 20],
      [20, ending, 10],
    ]),
  );
  expect(headline).toBe('GET /report failed in B (20 of 25), but not in A.');
  expect(row.B).toMatchObject({ count: 25, failed: 20, medianNs: 20 * ms });
  expect([summary, toneOf(row), hasDiverged]).toEqual([null, 'dim', true]);
});

it('names the run with more failures, in both directions, and has only the times of the successes', () => {
  const few = runOf([
    [1, 'error', 1],
    [11, 'ok', 300],
  ]);
  const many = runOf([
    [1, 'ok', 300],
    [11, 'error', 1],
  ]);
  expect(compare(few, many).headline).toBe('GET /report failed more often in B (11 of 12) than in A (1 of 12).');
  expect(compare(many, few).headline).toBe('GET /report failed more often in A (11 of 12) than in B (1 of 12).');
  expect(compare(few, many).row.B!.medianNs).toBe(300 * ms);
});

it('leads with a route that fails more often, although another one has improved more and the exit code is better', () => {
  const before = runOf(
    [
      [9, 'error', 1, 'GET /other'],
      [5, 'ok', 20],
    ],
    { code: 1 },
  );
  const after = runOf([
    [9, 'ok', 1, 'GET /other'],
    [4, 'ok', 20],
    [1, 'error', 1],
  ]);
  expect(compare(before, after).headline).toMatch(/^GET \/report failed in B \(1 of 5\), but not in A\. A ended with exit code 1/);
});

it('leads with the failures of a route that only the later run has', () => {
  const after = runOf([
    [5, 'ok', 20],
    [3, 'error', 1, 'GET /new'],
  ]);
  expect(compare(healthy, after).headline).toBe('GET /new failed in B (3 of 3), and did not run in A.');
});

it('does not call a route faster that now refuses its requests', () => {
  const { summary, row } = compare(healthy, runOf([[25, 'refused', 1]]));
  expect([summary, row.verdict, row.B!.failed]).toEqual([null, 'unlike', 0]);
});

it('has no time for a refused request', () => {
  const after = runOf([
    [15, 'refused', 1],
    [10, 'ok', 80],
  ]);
  const { row } = compare(runOf([[25, 'ok', 80]]), after);
  expect(row).toMatchObject({ verdict: 'same', B: { count: 25, refused: 15, medianNs: 80 * ms } });
  expect(cellOf(row, 'refused')).toBe('0 → 15');
});

it('counts a request that has failed before its routing for the route that fits its path', () => {
  const after = runOf([
    [8, 'ok', 20, 'GET /teams/:team'],
    [8, 'error', 1, 'GET /teams/red'],
    [2, 'ok', 20, 'GET /teams/mine'],
  ]);
  const { headline, operations } = compare(runOf([[16, 'ok', 80, 'GET /teams/:team']]), after);
  expect(headline).toBe('GET /teams/:team (counted with GET /teams/red) failed in B (8 of 16), but not in A.');
  const routes = operations.filter(({ kind }) => kind === 'request');
  expect(routes.map(({ name, verdict }) => `${name} ${verdict}`)).toEqual(['GET /teams/:team unlike', 'GET /teams/mine unpaired']);
});

it.each(['error', 'refused'] as const)('claims no gain for a route if more requests of an unknown route end as %s', (ending) => {
  const after = runOf([
    [8, 'ok', 20],
    [8, ending, 1, 'GET (not found)'],
  ]);
  expect(compare(runOf([[16, 'ok', 80]]), after).row.verdict).toBe('unlike');
});

it('blames chance, and not the number of samples, if an outlier hides a change', () => {
  const after = runOf([
    [5, 'ok', 20],
    [1, 'ok', 200],
  ]);
  expect(cellOf(compare(runOf([[12, 'ok', 80]]), after).row, 'change')).toBe('may be chance');
});

it('calls a route faster if the same share of its requests fails', () => {
  const { headline } = compare(
    runOf([
      [10, 'ok', 600],
      [1, 'error', 1],
    ]),
    runOf([
      [20, 'ok', 20],
      [2, 'error', 1],
    ]),
  );
  expect(headline).toMatch(/^GET \/report is 30 times as fast\./);
});

it.each([
  ['has just started', 1, 'faster'],
  ['hangs', 5000, 'unlike'],
])('counts the open request of a running server, which %s, as no failure', (_, durationMs, verdict) => {
  const { row } = compare(
    healthy,
    runOf(
      [
        [20, 'ok', 20],
        [1, 'open', durationMs],
      ],
      { isLive: true },
    ),
  );
  expect(row).toMatchObject({ verdict, B: { count: 21, failed: 0 } });
});

it('compares the sums of runs that have recorded only a sample of their requests', () => {
  const before = runOf(
    [
      [5, 'error', 1],
      [5, 'ok', 20],
    ],
    { omitted: { count: 990, failed: 0 } },
  );
  const after = runOf(
    [
      [5, 'error', 1],
      [45, 'ok', 20],
    ],
    { omitted: { count: 950, failed: 495 } },
  );
  expect(compare(before, after).headline).toBe('The operations under load failed more often in B (500 of 1,000) than in A (5 of 1,000).');
});

it('has no time for a script that has failed, and does not praise its early end', () => {
  const scriptOf = (timerMs: number, code: number) => {
    const endNs = timerMs * ms;
    const segment = segmentOf({}, (records) => {
      records.string('Timeout');
      records.sourceFile('/app/app.ts', [site('call', 'setTimeout', 1)]);
      records.createdAt(1);
      records.asyncInit(ms, 2, 1, 1);
      records.asyncBefore(endNs - 1000, 2);
      records.asyncAfter(endNs, 2);
      records.end(endNs, code, 0);
    });
    return { trace: replay({ ...testManifest, ended: { atNs: endNs, code, signal: null } }, [segment]), damage: null };
  };
  const { operations, summary } = compare(scriptOf(3000, 0), scriptOf(100, 1));
  expect(operations.find(({ kind }) => kind === 'run')!.B).toMatchObject({ count: 1, failed: 1, medianNs: null });
  expect(summary).toBeNull();
});
