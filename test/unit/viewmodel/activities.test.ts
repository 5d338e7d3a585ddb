// Activities such as tests, from their records to rows, search results and findings.

import { describe, expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { defaultRowOptions, layoutRows } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { type ActivityOutcome, activityOutcomes, codeOf, gapReasons, spanKinds } from '../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../src/replay/replay.ts';
import { locateSelection } from '../../../src/viewmodel/locate.ts';
import { Search } from '../../../src/viewmodel/search/search.ts';
import { segmentOf, testManifest } from '../../support/recordStream.ts';

const testKind = codeOf(spanKinds, 'test');
const stepNs = 1000;

/** A step is `ID NAME` for a start, `ID NAME OUTCOME` for an end, or `pause`. The program is killed after the last one. */
function indexOf(...steps: readonly string[]): TraceIndex {
  const write = (records: RecordWriter): void =>
    steps.forEach((step, at) => {
      const [id, name, outcome] = step.split(' ');
      if (step === 'pause') records.gapStart(at * stepNs, codeOf(gapReasons, 'paused'));
      else if (outcome === undefined) records.activityStart(at * stepNs, Number(id), testKind, name);
      else records.activityEnd(at * stepNs, Number(id), testKind, name, 0, codeOf(activityOutcomes, outcome as ActivityOutcome), '', 0);
    });
  const ended = { atNs: steps.length * stepNs, code: null, signal: 'SIGINT' };
  return new TraceIndex(replay({ ...testManifest, ended }, [segmentOf({}, write)]));
}

const rowsOf = (index: TraceIndex): readonly string[] =>
  layoutRows(index, defaultRowOptions).rows.flatMap(({ kind, label, facts }) => (kind === 'activity' ? [`${label} ${facts}`.trim()] : []));
const findingsOf = ({ trace }: Pick<TraceIndex, 'trace'>): readonly string[] =>
  collectFindings(trace).map(({ severity, name }) => `${severity} ${name}`);

describe('activities', () => {
  it('have a lane for each final name, with more rows where they overlap', () => {
    const index = indexOf('1 adds', '2 other', '1 adds succeeded', '2 adds failed', '3 removes', '3 removes succeeded');
    expect(rowsOf(index)).toEqual(['adds 1 of 2 failed', '', 'removes passed']);
  });

  it('are found once by name, at their time and row', () => {
    const index = indexOf('1 adds', '1 adds succeeded', '2 removes', '2 removes failed');
    const layout = layoutRows(index, defaultRowOptions);
    const positions = new Search(index, 'removes')
      .list(index, 10)
      .matches.map(({ selection }) => locateSelection(index, layout, selection));
    expect(positions.map(({ fromNs, toNs, row }) => [fromNs / stepNs, toNs / stepNs, layout.rows[row].label])).toEqual([[2, 3, 'removes']]);
  });
});

describe('a test', () => {
  it('is a finding if it still runs when the program is killed', () => {
    expect(findingsOf(indexOf('1 hangs'))).toEqual(['warning hangs']);
  });

  it('is no longer an error when its last run has passed, unless the runner reports a failure', () => {
    const { trace } = indexOf('1 adds failed', '2 adds', '2 adds succeeded');
    expect(findingsOf({ trace })).toEqual(['information adds']);
    expect(findingsOf({ trace: { ...trace, header: { ...trace.header, ended: { code: 1, signal: null } } } })).toEqual(['error adds']);
    expect(findingsOf(indexOf('1 adds succeeded', '2 adds', '2 adds failed'))).toEqual(['error adds']);
  });

  it('is no finding if it may have ended in a gap', () => {
    expect(findingsOf(indexOf('1 adds', 'pause'))).toEqual([]);
  });

  it('is a finding if it fails and its start is missing', () => {
    expect(findingsOf(indexOf('7 adds failed'))).toEqual(['error adds']);
  });
});
