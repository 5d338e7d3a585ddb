// The stored traces of the programs in test/programs/rules have exactly the findings that their comments announce, of all rules.

import { readdirSync, readFileSync, statSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { root } from '../../e2e/support/runs.ts';
import { corpus, judge } from '../../support/ruleCorpus.ts';
import { storedFolder, storedPathOf, storedProject, storedTrace } from '../../support/storedRuleTraces.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { changesByMerging, unrelatedKinds } from '../../support/unrelatedRuns.ts';

const others = byEffort(['with a gap, at level watch, without an end'] as const, unrelatedKinds);
/** Each has more than 40,000 records, which a merge replays twice. Smaller programs have findings of the same rules. */
const mergedInSoakOnly = byEffort(
  [
    'chatty-messages/example.ts',
    'event-loop-blocked/finiteStarvation.ts',
    'unbounded-concurrency/corrected.ts',
    'unbounded-concurrency/queuedInPool.mjs',
  ],
  [],
);

it.each(corpus)('the stored trace of %s has exactly the findings that its comments announce', (program) => {
  expect(judge(program, collectFindings(storedTrace(program)))).toMatchObject({ missed: [], unexpected: [] });
});

const merged = corpus.filter((program) => !mergedInSoakOnly.some((name) => name === program));
const sizeOf = (program: string): number => statSync(storedPathOf(program)).size;
/** The first tier merges the example of each rule, or else its smallest trace. */
const rank = (program: string): number => (program.includes('/example.') ? 0 : sizeOf(program));

for (const programs of Map.groupBy(merged, dirname).values()) {
  it.each(programs.toSorted((a, b) => rank(a) - rank(b)))(
    '%s keeps its findings after a merge with an unrelated run @variant %#',
    (program) => {
      const trace = storedTrace(program);
      const changes = changesByMerging(readRecordedRun(storedPathOf(program)), trace, others, ['first', ...onlyThorough('last')]);
      expect(changes).toEqual([]);
    },
  );
}

it('each stored trace belongs to a program, and names no real machine', () => {
  const stored = readdirSync(storedFolder, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ctrace'));
  expect(stored.map((name) => join(storedFolder, name)).sort()).toEqual(corpus.map(storedPathOf).sort());
  const realPaths = [root, homedir(), tmpdir()].filter((path) => path.length > 1 && !storedProject.startsWith(path));
  for (const path of corpus.map(storedPathOf)) {
    expect(readRecordedRun(path).manifest).toMatchObject({ cwd: `${storedProject}/run`, machine: { hostname: 'example' } });
    const text = readFileSync(path, 'latin1');
    expect(
      realPaths.filter((real) => text.includes(`${real}/`)),
      path,
    ).toEqual([]);
  }
});
