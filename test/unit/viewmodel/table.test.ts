// The table of requests, tests, outgoing calls and commands, and the own lanes of a command and of a paused call.

import { describe, expect, it } from 'vitest';
import { defaultRowOptions, type RowOptions } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { activityOutcomes, codeOf, spanKinds } from '../../../src/model/vocabulary.ts';
import type { ActivityQuery, TableColumn } from '../../../src/protocol/activityTable.ts';
import type { TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { replay } from '../../../src/replay/replay.ts';
import { ActivityTable } from '../../../src/viewmodel/table/activityTable.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const all: ActivityQuery = { kind: null, onlyFailed: false, filter: '', sort: 'start', isDescending: false };

async function cellsOf(source: TimelineSource, query: Partial<ActivityQuery>, columns: readonly TableColumn[] = ['name'], first = 0) {
  const { rows } = await source.activities({ ...all, ...query }, first, 10);
  return rows.map(({ cells }) => columns.map((column) => cells[column].text).join(' | '));
}

async function lanesOf(source: TimelineSource, subject: RowOptions['subject']): Promise<readonly string[]> {
  const { rows } = await source.rows({ ...defaultRowOptions, subject });
  return rows.map(({ kind, level, label, facts, note }) =>
    kind === 'thread' ? label : [' '.repeat(level) + label, !/s$/.test(facts) && facts, note].filter(Boolean).join(' | '),
  );
}

describe('the table', () => {
  const activities = [
    ['test', 'case 12', 1, 'succeeded'],
    ['request', 'GET /a', 30, 'failed'],
    ['test', 'case 2', 20, 'succeeded'],
    ['callback', 'not listed', 1, 'succeeded'],
  ] as const;
  const segment = segmentOf({}, (records) =>
    activities.forEach(([kind, name, ms, outcome], at) => {
      records.activityStart(at * 100e6, at + 1, codeOf(spanKinds, kind), name);
      records.activityEnd(at * 100e6 + ms * 1e6, at + 1, codeOf(spanKinds, kind), name, 0, codeOf(activityOutcomes, outcome), '', 0);
    }),
  );
  const source = sourceOfTrace(replay(testManifest, [segment]));

  it('lists the rows that a live trace has gained since the last page', () => {
    const table = new ActivityTable();
    const earlier = segmentOf({}, (records) => records.activityStart(0, 1, codeOf(spanKinds, 'test'), 'case 12'));
    const totals = [earlier, segment].map((each) => table.page(new TraceIndex(replay(testManifest, [each])), all, 0, 10).total);
    expect(totals).toEqual([1, 3]);
  });

  it.each<[Partial<ActivityQuery>, string[]]>([
    [{}, ['case 12', 'GET /a', 'case 2']],
    [{ sort: 'name' }, ['case 2', 'case 12', 'GET /a']],
    [{ sort: 'duration', isDescending: true }, ['GET /a', 'case 2', 'case 12']],
    [{ kind: 'test' }, ['case 12', 'case 2']],
    [{ onlyFailed: true }, ['GET /a']],
    [{ filter: 'CASE passed > 10 ms' }, ['case 2']],
  ])('answers the query %j', async (query, names) => {
    expect(await cellsOf(source, query)).toEqual(names);
  });

  it('returns a later page', async () => {
    expect(await cellsOf(source, {}, ['name'], 2)).toEqual(['case 2']);
  });

  it('says why a filter is invalid', async () => {
    expect((await source.activities({ ...all, filter: '> 3 apples' }, 0, 10)).note).toMatch(/^Invalid duration/);
  });
});

describe('a command', () => {
  const source = sourceOfTrace(storedTrace('shared-transaction/example.ts'));

  it('has its call, line, connection and transaction', async () => {
    expect(await cellsOf(source, { filter: 'example.ts:9' }, ['name', 'call', 'line', 'connection', 'transaction'])).toEqual([
      'Postgres ROLLBACK | book #1 | example.ts:9 | C1 | T1',
      'Postgres COMMIT | book #2 | example.ts:9 | C1 | ',
    ]);
  });

  it('is zoomed to with its transaction', async () => {
    const { rows } = await source.activities({ ...all, filter: 'T1' }, 0, 10);
    expect(await source.activityOf({ kind: 'span', index: rows[2].span })).toMatchObject({ fromNs: rows[0].fromNs, toNs: rows[4].toNs });
  });

  it('is shown below its call and above the rest of its transaction, also in a shared view', async () => {
    const [{ span }] = (await source.activities({ ...all, filter: 'rollback' }, 0, 1)).rows;
    const { subject } = await source.findRows(await source.bookmarkRows({ ...defaultRowOptions, subject: { kind: 'span', index: span } }));
    expect((await lanesOf(source, subject)).slice(1, 5)).toEqual([
      'book #1',
      ' Postgres ROLLBACK',
      'Same transaction | 4',
      'Postgres BEGIN',
    ]);
  });
});

const crowd = 'enter(other) await(other) '.repeat(30);

async function lanesAtStop(drawing: string): Promise<readonly string[]> {
  const trace = traceFromText(`A: ${drawing}`);
  const paused = Array.from(trace.tasks.name).findLastIndex((name) => trace.strings[name] === 'f');
  return (await lanesOf(sourceOfTrace(trace), { kind: 'task', index: paused })).slice(1);
}

it('a stop has a swim-lane for each call in progress, whatever its function', async () => {
  const lanes = await lanesAtStop('enter(done) exit(done) enter(other) await(other) enter(main) enter(f) await(f) await(main,f) resume(f)');
  expect(lanes).toEqual([' other', ' main', '  f']);
});

it('among many calls, the paused one is below the call that awaits it, and above the others of its function with their lines', async () => {
  const lanes = await lanesAtStop(`enter(f) exit(f) enter(f) await(f) ${crowd}enter(main) enter(f) await(f) await(main,f) resume(f)`);
  expect(lanes.slice(0, 5)).toEqual([
    'main',
    'f #3 | paused',
    'Other calls | 1 | 1 waiting at app.ts:2',
    'f #2 | line 2',
    expect.stringContaining('Also in progress | 30'),
  ]);
});

it('a call that has only started the paused one is not among its callers', async () => {
  expect((await lanesAtStop(`${crowd}enter(main) enter(f) await(f) await(main) resume(f)`))[0]).toBe('f | paused');
});

it('no call of a run that has ended is said to be paused', async () => {
  const trace = traceFromText(`A: ${crowd}enter(f) await(f) resume(f)`, { atNs: 1e9, code: null, signal: 'SIGKILL' });
  const last = Array.from(trace.tasks.name).findIndex((name) => trace.strings[name] === 'f');
  expect((await lanesOf(sourceOfTrace(trace), { kind: 'task', index: last }))[1]).toBe('f');
});
