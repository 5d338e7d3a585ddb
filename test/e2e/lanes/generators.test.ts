// Generators that a driver resumes are tasks, and plain iterators are not.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { blocksOf, yieldEndedIn } from '../../../src/analysis/blocks/blocks.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { taskCode } from '../../../src/model/codes.ts';
import { keywordOfWait, waitsOf } from '../../../src/model/trace/taskHistory.ts';
import { outcomes } from '../../../src/model/vocabulary.ts';
import { untimedFindings } from '../../support/anySpeed.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { record, recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder } from '../support/runs.ts';

async function open(file, options = {}, level = 'full') {
  const { trace } = loadTrace((await record(['--level', level, ...file.split(' ')], { node: process.execPath, ...options })).trace);
  expect(checkTrace(trace)).toEqual([]);
  const nameOf = (task) => trace.strings[trace.tasks.name[task]];
  const generators = Array.from({ length: trace.tasks.count }, (_, task) => task).filter(
    (task) => trace.tasks.kind[task] === taskCode.generator,
  );
  const findings = untimedFindings(trace).map(({ rule, location }) => `${rule} ${location.line}`);
  return { trace, nameOf, generators, findings, named: (name) => generators.filter((task) => nameOf(task) === name) };
}

describe('the forms of generators', () => {
  let run: Awaited<ReturnType<typeof open>>;
  beforeAll(async () => {
    run = await open('generators/forms.mjs');
  });

  it('only coroutines are tasks, each with its outcome, and none has a finding', () => {
    expect(run.generators.map((task) => `${run.nameOf(task)} ${outcomes[run.trace.tasks.outcome[task]]}`)).toEqual([
      'ping fulfilled',
      'pong fulfilled',
      'rest fulfilled',
      'closed cancelled',
      'failed rejected',
      'recovered fulfilled',
      'abandoned pending',
      'checkout fulfilled',
    ]);
    expect(run.findings).toEqual([]);
  });

  it('a round robin has a slice for each turn', () => {
    const { slices } = run.trace;
    const turns = Array.from({ length: slices.count }, (_, slice) => run.nameOf(slices.task[slice]));
    expect(turns.filter((name) => ['ping', 'pong', 'rest'].includes(name)).join(' ')).toBe('ping pong rest ping rest pong ping');
  });

  it.each([
    ['pong', 'rest'],
    ['checkout', 'load'],
  ])('%s waits for its call of %s', (caller, callee) => {
    const { waits, tasks } = run.trace;
    const [wait] = waitsOf(run.trace, run.named(caller)[0]);
    const call = waits.awaited[wait];
    expect([run.nameOf(tasks.parent[call]), keywordOfWait(run.trace, wait), run.nameOf(call)]).toEqual([caller, 'yield', callee]);
    expect(waits.wokenBy[wait]).toBe(tasks.settleEvent[call]);
  });
});

describe('under a scheduler', () => {
  let run: Awaited<ReturnType<typeof open>>;
  beforeAll(async () => {
    run = await open('generators/faults.mjs');
    expect(run.named('cook')).toHaveLength(2);
  });

  it('the rules find the lost update and the hang, but not the idle loop', () => {
    expect(run.findings.sort()).toEqual(['never-settled 11', 'read-await-write 20']);
  });

  it('the holder of a lock wakes the next one', () => {
    const { waits, events } = run.trace;
    const [first, second] = run.named('cook');
    expect(events.task[waits.wokenBy[waitsOf(run.trace, second)[0]]]).toBe(first);
  });

  it('a callback is known to have run for the yield that it ends', () => {
    const ended = Array.from(blocksOf(run.trace)[0], (block) => yieldEndedIn(run.trace, block)).filter((wait) => wait >= 0);
    expect(ended.at(-1)).toBe(run.trace.tasks.lastWait[run.named('cook')[1]]);
  });

  it.each(['full', 'watch'])('level %s has the deadlock', async (level) => {
    expect((await open('generators/faults.mjs deadlock', {}, level)).findings).toContain('deadlock 6');
  });
});

it('under a library, only the generator that a promise still stands for hangs', async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules'));
  writeFileSync(
    join(cwd, 'node_modules/fibers.js'),
    `function step(task, end) {
  const { done, value } = task.next(null);
  if (done || value === 'fail') end();
  else if (value !== 'never') step(value(), () => step(task, end));
}
exports.run = (body) => new Promise((resolve) => step(body(), resolve));
exports.fork = (body) => step(body(), () => {});
exports.first = (body) => body().next().value;`,
  );
  writeFileSync(
    join(cwd, 'app.cjs'),
    `const { run, fork, first } = require('fibers');
function* stuck() { yield 'never'; }
function* dropped() { yield 'fail'; }
first(function* plain() { yield 1; });
fork(function* idle() { yield 'never'; });
run(function* main() { yield* [dropped]; yield* [stuck]; }).then(console.log);
run(function* failed() { yield 'fail'; });
const lock = { acquire: () => 'never', release() {} };
function* orphan() { for (const answer of [[].values.bind([]), 'never']) { lock.acquire = () => answer; yield lock.acquire(); } lock.release(); }
fork(function* parent() { fork(orphan); });`,
  );
  const { trace, generators, nameOf, findings } = await open('app.cjs', { cwd });
  expect(generators.map(nameOf)).toEqual(['idle', 'main', 'dropped', 'stuck', 'failed', 'parent', 'orphan']);
  expect(findings).toEqual(['never-settled 2']);
  expect(generators.map((task) => outcomes[trace.tasks.outcome[task]]).slice(2, 5)).toEqual(['unknown', 'pending', 'unknown']);
});

it('why follows the result of a yield into the generator that has returned it', async () => {
  const source = `function* price(count) { yield; return count * 7; }
function* order() {
  const total = yield* price(3);
  console.log(total);
}
for (const task = order(); !task.next(0).done; );`;
  const { cwd, trace } = await recordSource('app.mjs', source, ['--variables']);
  expect((await runCliHere(cwd, 'why', trace, 'app.mjs:4')).stdout).toContain('computed at app.mjs:1 from count = 3');
});
