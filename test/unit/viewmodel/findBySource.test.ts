// From a line of source code to the tasks and waits that were recorded there.

import { describe, expect, it } from 'vitest';
import type { Trace } from '../../../src/model/trace/trace.ts';
import type { SourceMatches } from '../../../src/protocol/timelineSource.ts';
import { replay } from '../../../src/replay/replay.ts';
import { findBySource } from '../../../src/viewmodel/findBySource.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { traceFromText } from '../../support/traceFromText.ts';

/** Function `f` is on line 1 of /app/app.ts and awaits on line 2; `g` is on line 11 and awaits on line 12. */
const trace = traceFromText('A: enter(f) await(f) enter(f) await(f) enter(g) await(g) resume(f) exit(f) exit');
const files = ['/app/app.ts'];
const kindsOf = ({ selections }: SourceMatches): readonly string[] => selections.map(({ kind }) => kind);

describe('findBySource', () => {
  it('returns the tasks of the function that starts on the line, in order of time', () => {
    const { scope, total, selections } = findBySource(trace, { files, line: 1, body: null }, 10);
    expect([scope, total]).toEqual(['line', 2]);
    expect(selections.map(({ index }: { index: number }) => trace.strings[trace.tasks.name[index]])).toEqual(['f', 'f']);
    const starts = selections.map(({ index }: { index: number }) => trace.tasks.createdNs.at(index));
    expect(starts).toEqual(starts.toSorted((a, b) => a - b));
  });

  it('returns the waits that began on the line', () => {
    const found = findBySource(trace, { files, line: 2, body: { firstLine: 1, lastLine: 5 } }, 10);
    expect([found.scope, kindsOf(found)]).toEqual(['line', ['wait', 'wait']]);
  });

  it('returns the tasks of the enclosing function when nothing was recorded on the line', () => {
    const found = findBySource(trace, { files, line: 14, body: { firstLine: 11, lastLine: 20 } }, 10);
    expect([found.scope, found.total, kindsOf(found)]).toEqual(['body', 1, ['task']]);
  });

  it('returns nothing for another file or a line outside every function', () => {
    expect(findBySource(trace, { files: ['/app/other.ts'], line: 1, body: null }, 10).total).toBe(0);
    expect(findBySource(trace, { files, line: 5, body: null }, 10).total).toBe(0);
  });

  it('returns the total count and only the first matches', () => {
    const found = findBySource(trace, { files, line: 1, body: null }, 1);
    expect([found.total, found.selections.length]).toEqual([2, 1]);
  });

  it.each([
    ['file:///my%20app/a.ts', '/my app/a.ts'],
    ['C:\\app\\a.ts', 'c:/app/a.ts'],
    ['file:///C:/app/a.ts', 'c:\\app\\a.ts'],
  ])('finds the traced file %s by the path %s', (traced, path) => {
    const named: Trace = replay(testManifest, [
      segmentOf({}, (records) => {
        records.sourceFile(traced, [site('async function', 'f', 1)]);
        records.promise(0);
        records.enter(1000, 1);
      }),
    ]);
    expect(findBySource(named, { files: [path], line: 1, body: null }, 10).total).toBe(1);
  });
});

describe('createTimelineSource, for a finding', () => {
  it('shows the finding as the first fact of its evidence, and of no other task', async () => {
    const source = sourceOfTrace(
      traceFromText('A: enter(f) await(f) resume(f) exit(f) enter(f) await(f) exit', { atNs: 1e6, code: 0, signal: null }),
    );
    const [finding] = await source.findings();
    const { facts } = await source.detail(finding.evidence[0]);
    expect(facts[0]).toEqual({ name: 'finding', value: [{ text: 'f never settled: it was still waiting when the program ended.' }] });
    const namesOf = async (index: number): Promise<readonly string[]> =>
      (await source.detail({ kind: 'task', index })).facts.map(({ name }) => name);
    const all = await Promise.all([0, 1, 2].map(namesOf));
    expect(all.filter((names) => names.includes('finding'))).toHaveLength(1);
  });
});
