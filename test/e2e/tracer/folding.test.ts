// At level `auto`, a busy thread only counts the calls that never wait, and records one again as soon as it does anything else.

import { describe, expect, it } from 'vitest';
import { compareTraces } from '../../../src/analysis/diff/compareTraces.ts';
import { summarize } from '../../../src/analysis/summary/summary.ts';
import { totalsOfTrace } from '../../../src/analysis/summary/totalsOfTrace.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { untimedFindings } from '../../support/anySpeed.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { exportLinesOf } from '../support/runs.ts';

/** An interpreter of nested lists. Each unusual leaf comes after many usual ones. */
const source = (rounds) => `import { setTimeout as sleep } from 'node:timers/promises';
const library = new Function('return async (value) => await Promise.resolve(value).then((same) => same)')();
const never = new Function('return () => new Promise(() => {})')();
async function leaf(value) {
  if (value === 'wait') await sleep(5);
  if (value === 'hang') await never();
  if (value === 'fail') throw new Error('no number');
  if (value === 'print') console.log('printed');
  if (value === 'slow') for (const end = performance.now() + 30; performance.now() < end; );
  return value === 0 ? 0 : 1;
}
async function evaluate(node) {
  if (!Array.isArray(node)) return leaf(await library(node));
  let sum = 0;
  for (const child of node) sum += await evaluate(child);
  return sum;
}
let total = 0;
for (const unusual of ['wait', 'fail', 'print', 'slow', 'hang']) {
  for (let round = 0; round < ${rounds}; round++) total += await evaluate([1, [0, 2], 3]);
  console.log(total);
  try { total += await evaluate([1, [0, unusual], 3]); } catch (error) { console.log(error.message); }
}`;

async function recordAt(level, rounds = 400) {
  const run = await recordSource('main.mjs', source(rounds), ['--level', level]);
  const { trace } = loadTrace(run.trace);
  const functions = summarize(totalsOfTrace(trace)).functions.filter(({ kind }) => kind === 'async function');
  return { ...run, loaded: trace, byName: Object.fromEntries(functions.map((row) => [row.name, row])) };
}

const [auto, full] = [await recordAt('auto'), await recordAt('full')];

describe('folding', () => {
  it('leaves the program as it is, and writes a valid trace of fewer records', () => {
    expect([auto.stdout, auto.code]).toEqual([full.stdout, full.code]);
    expect(checkTrace(auto.loaded)).toEqual([]);
    expect(auto.loaded.header.records).toBeLessThan(full.loaded.header.records * 0.8);
  });

  it('keeps the numbers of calls, failures and pending calls exact', () => {
    const countsOf = ({ byName }) => ['evaluate', 'leaf'].map((name) => [byName[name].tasks, byName[name].rejected, byName[name].pending]);
    expect(countsOf(auto)).toEqual(countsOf(full));
    expect([auto.byName.leaf.folded > 0, full.byName.leaf.folded]).toEqual([true, undefined]);
  });

  it('records the call that waits with its cause, and the one that prints', () => {
    const lines = exportLinesOf(auto.trace, 'task', 'wait', 'event');
    const nameOf = (id) => lines.find((line) => line.type === 'task' && line.id === id).name;
    const waits = lines.filter((line) => line.type === 'wait' && line.source?.line === 5);
    expect(waits.map((wait) => [nameOf(wait.task), wait.wokenBy !== null])).toEqual([['leaf', true]]);
    expect(nameOf(lines.find((line) => line.type === 'event' && line.name === 'printed').task)).toBe('leaf');
  });

  it('finds the call that hangs, as level full does', () => {
    const placesOf = ({ loaded }) => untimedFindings(loaded).map(({ rule, location }) => `${rule} ${location?.line}`);
    expect(placesOf(auto)).toEqual(placesOf(full));
    expect(placesOf(auto)).toContainEqual(expect.stringMatching(/ 6$/));
  });

  it('gives the time of a slow call to a recorded call', () => {
    expect(auto.byName.leaf.runningNs + auto.byName.evaluate.runningNs).toBeGreaterThanOrEqual(30e6);
  });

  it('says what was folded in the summary, the export and a comparison', async () => {
    expect((await runCliHere(auto.cwd, 'info', auto.trace)).stdout).toContain('of these calls never waited');
    expect(exportLinesOf(auto.trace, 'lane').find(({ name }) => name === 'leaf').foldedCalls).toBe(auto.byName.leaf.folded);
    const { missing } = compareTraces({ trace: auto.loaded, damage: null }, { trace: full.loaded, damage: null });
    expect(JSON.stringify(missing)).toContain('only counted');
  });

  it('keeps every call of a small program', async () => {
    expect((await recordAt('auto', 60)).byName.leaf.folded).toBeUndefined();
  });
});
