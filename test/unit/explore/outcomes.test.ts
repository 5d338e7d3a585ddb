// The outcomes of a search, and their lines in its report.

import { expect, it } from 'vitest';
import { outcomeOfRun } from '../../../src/explore/outcomeOfRun.ts';
import { Outcomes, printedLines } from '../../../src/explore/outcomes.ts';
import { classifyRun } from '../../../src/explore/run.ts';
import { outcomeLines } from '../../../src/report/outcomeLines.ts';

const runOf = (stdout, { seed = 0, ended = 0, stderr = '' } = {}) =>
  classifyRun({ schedule: { seed, threads: [] }, ended, output: stdout + stderr, streams: { stdout, stderr } }, []);

function outcomesOf(runs, maxKeptRuns) {
  const outcomes = new Outcomes(outcomeOfRun, maxKeptRuns);
  for (const run of runs) outcomes.add(run);
  return outcomes;
}

it('counts equal runs once, puts failures first, and leaves the report of a crash out of the output', () => {
  const crashed = runOf('a\n', { ended: 1, stderr: 'Error: no\n    at x\n' });
  const seen = outcomesOf([runOf('a\n'), crashed, runOf('a\n'), runOf('a\n', { stderr: 'warning\n' })]).list();
  expect(seen.map(({ output, ending, runs }) => [output, ending, runs])).toEqual([
    [['a'], 'failed', 1],
    [['a', 'warning'], 'passed', 1],
    [['a'], 'passed', 2],
  ]);
});

it('keeps only so many runs, and lists their outcomes first', () => {
  const seen = outcomesOf([runOf('b'), runOf('a')], 1).list();
  expect(seen.map(({ output, run }) => [output, run !== null])).toEqual([
    [['b'], true],
    [['a'], false],
  ]);
});

it('takes the output for varying if nearly every run has its own', () => {
  const withOutputs = (count) => outcomesOf(Array.from({ length: 20 }, (_, at) => runOf(`${at % count}\n`)));
  expect([withOutputs(19).isVarying, withOutputs(10).isVarying]).toEqual([true, false]);
  expect(withOutputs(19).listEndings()).toMatchObject([{ output: [], ending: 'passed', runs: 20 }]);
  expect(outcomeLines({ isOutputVarying: true, outcomes: [] })).toEqual([{ text: expect.stringContaining('differs in nearly every run') }]);
});

it('takes the report of a test runner for varying, also in a short search', () => {
  expect(outcomesOf([runOf('✔ adds (2.1ms)\nℹ pass 1\n')]).isVarying).toBe(true);
});

it('takes the output for varying if one order prints two things', () => {
  const outcomes = new Outcomes(outcomeOfRun);
  outcomes.compareWithSameOrder(runOf('1 ms'), 'one');
  outcomes.compareWithSameOrder(runOf('2 ms'), 'other');
  expect(outcomes.isVarying).toBe(false);
  outcomes.compareWithSameOrder(runOf('3 ms'), 'one');
  expect(outcomes.isVarying).toBe(true);
});

it('shows only the lines in which long outputs differ', () => {
  const outcomeWith = (line) => ({ output: ['x'.repeat(400), line, 'end'], ending: 'passed', error: null, runs: 1, schedule: null });
  const texts = outcomeLines({ outcomes: ['a', 'b'].map(outcomeWith) }).map(({ text }) => text);
  expect(texts).toEqual(['Outcomes that were seen:', '1. prints … “a” …, and passes', '2. prints … “b” …, and passes']);
});

it('takes two warnings of Node.js for the same output, although they have different process ids', () => {
  expect(printedLines('a\n(node:41) Warning: b\n')).toEqual(printedLines('a\n(node:4711) Warning: b\n'));
});
