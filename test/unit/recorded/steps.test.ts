// The steps of small programs: their order, queues and effects, as the picture and the command `steps` have them.

import { describe, expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { queuePath } from '../../../src/layout/steps/stepPicture.ts';
import { runCliHere } from '../../e2e/support/runCliHere.ts';
import { sourceOfTrace } from '../../support/sourceOfTrace.ts';
import { storedPathOf } from '../../support/storedRuleTraces.ts';
import { storedRun } from '../../support/storedRuns.ts';

const queues = `async function greet(name) {
  console.log('hello', name);
  await null;
  console.log('bye', name);
}
require('node:fs').stat('.', () => {
  console.log('<stat>\\nof a folder');
  setTimeout(() => console.log('timer'));
  setImmediate(() => console.log('immediate'));
});
Promise.resolve().then(() => console.log('then'));
process.nextTick(() => console.log('tick'));
greet('ann');
console.log('end');`;

const gate = `const { stat } = require('node:fs/promises');
const start = Promise.withResolvers();
async function runner(name, warmsUp) {
  if (warmsUp) await stat('.');
  await start.promise;
  console.log(name, 'starts');
  setImmediate(() => console.log(name, 'runs'));
  setTimeout(() => console.log(name, 'rests'), 5);
  await null;
  console.log(name, 'waves');
}
for (const name of ['ann', 'bob']) runner(name, false);
for (const name of ['cy', 'di']) runner(name, true);
setTimeout(start.resolve, 300);`;

const counter = `import { setTimeout as sleep } from 'node:timers/promises';
let total = 0;
async function add(amount) {
  const before = total;
  await sleep(amount);
  total = before + amount;
}
async function idle() { await sleep(5); }
await Promise.all([add(200), add(400), idle()]);`;

const loop = `for (let round = 0; round < 40; round++) console.log(await round);
async function wait() { await null; }
await Promise.all(Array.from({ length: 50 }, () => wait()));`;

const ring = `import { setTimeout as sleep } from 'node:timers/promises';
class Gate {
  isShut = false;
  async acquire() {
    if (this.isShut) await new Promise(() => {});
    this.isShut = true;
  }
  release() { this.isShut = false; }
}
const gates = [new Gate(), new Gate(), new Gate()];
async function pass(own, next) {
  await gates[own].acquire();
  for (let round = 0; round < 30; round++) await sleep(1);
  await gates[next].acquire();
  gates[next].release();
  gates[own].release();
}
await Promise.all([0, 1, 2].map((at) => pass(at, (at + 1) % 3)));`;

/** The second of three calls of `open` does this. */
const opening = (mishap) => `async function open(id) {
  await null;
  if (id === 2) ${mishap};
}
async function main() {
  for (const id of [1, 2, 3]) await open(id);
}
await main();`;

const ledger = `import { DatabaseSync } from 'node:sqlite';
import { stat } from 'node:fs/promises';
const db = new DatabaseSync(':memory:');
async function enter() {
  await null;
  db.exec('CREATE TABLE entries (amount)');
}
async function measure() {
  await null;
  const folder = '.';
  return stat(folder);
}
await Promise.all([enter(), measure()]);`;

const pathOf = (name, text, ...options) => storedRun({ files: { [name]: text }, args: [...options, name] });
const printSteps = (...args) => runCliHere(import.meta.dirname, 'steps', ...args);

async function open(path, options = {}) {
  const source = sourceOfTrace(loadTrace(await path).trace);
  const { swimLanes } = await source.rows({ ...newViewOptions, axis: 'logical', ...options });
  return { source, ...swimLanes.picture };
}

async function stepsOfFirstFinding(path) {
  const { source } = await open(path);
  const [{ subject }] = (await source.runStory()).findings;
  return open(path, { axis: 'auto', subject });
}

describe('the picture', () => {
  it('is the first sight of a run whose steps are crowded, unless a stored view has no axis', async () => {
    const path = await pathOf('main.cjs', queues);
    expect((await open(path, { axis: 'auto' })).steps.length).toBeGreaterThan(0);
    expect((await open(path, { axis: undefined })).steps).toBeUndefined();
  });

  it('has no step for the timer of a sleep, but names it, and keeps the duration of the wait', async () => {
    const { steps, waits } = await open(pathOf('main.mjs', counter));
    expect(new Set(steps.map(queuePath))).toEqual(new Set(['script', 'timers → microtasks']));
    expect(waits.findLast(({ name }) => name.startsWith('add'))).toMatchObject({
      target: 'await sleep()',
      duration: expect.stringMatching(/^[345]\d\d ms$/),
    });
  });

  it('knows who is ready in which queue when the script ends', async () => {
    const { steps, waits } = await open(pathOf('main.cjs', queues));
    const { toNs } = steps.findLast(({ queue }) => queue === 'script');
    const ready = waits.filter(({ readyNs }) => readyNs <= toNs).sort((a, b) => a.readyNs - b.readyNs);
    expect(ready.map(({ queue, location }) => `${queue}:${location.line}`)).toEqual(['microtasks:11', 'nextTick:12', 'microtasks:3']);
  });

  it('has the output of a worker once, although the main thread passes it on, and counts equal effects', async () => {
    const program = `const { Worker, isMainThread } = require('node:worker_threads');
      if (isMainThread) new Worker(__filename).on('exit', () => console.log('one'));
      else for (const text of ['one', 'one', 'two\\nlines']) console.log(text);`;
    const { steps } = await open(pathOf('main.cjs', program));
    expect(steps.flatMap(({ effects }) => effects)).toEqual(['“one” ×2', '“two lines”', '“one”']);
  });

  it('has only the calls of a race, with their reads and writes', async () => {
    const { steps } = await stepsOfFirstFinding(await pathOf('main.mjs', counter));
    expect(steps.map(({ row, effects, isMarked }) => `${row} ${effects}${isMarked ? '!' : ''}`)).toEqual([
      '1 reads total!',
      '2 reads total!',
      '1 writes total!',
      '2 writes total!',
    ]);
  });

  it('has the values of the variables that calls share', async () => {
    const { steps } = await open(pathOf('main.mjs', counter, '--variables'));
    expect(steps.flatMap(({ effects }) => effects.filter((text) => text.includes('total')))).toEqual([
      'reads total: 0',
      'reads total: 0',
      'writes total: 200',
      'writes total: 400',
    ]);
  });

  it('has the locks of a deadlock, and its waits stay open', async () => {
    const { steps, waits } = await open(storedPathOf('deadlock/example.ts'));
    const verbs = steps.flatMap(({ effects }) => effects.flatMap((text) => text.match(/^(?:wants|gets|releases)/) ?? []));
    expect([verbs, waits.filter(({ isOpen, target }) => isOpen && /acquire/.test(target)).length]).toEqual([
      ['wants', 'wants', 'gets', 'wants', 'gets', 'wants'],
      2,
    ]);
  });

  it('marks the reads and writes of a race also if they have values', async () => {
    const { steps } = await stepsOfFirstFinding(await pathOf('main.mjs', counter, '--variables'));
    expect(steps.map(({ isMarked }) => isMarked)).toEqual([true, true, true, true]);
  });

  it.each(['example', 'promises'])('marks the steps of deadlock/%s that take a lock or start to wait for ever', async (name) => {
    const { steps } = await stepsOfFirstFinding(storedPathOf(`deadlock/${name}.ts`));
    const isLast = (step) => step === steps.findLast(({ row }) => row === step.row);
    expect(steps.map(({ isMarked }) => isMarked)).toEqual(steps.map((step) => isLast(step) || /gets/.test(step.effects)));
  });

  it('has only who gets and wants which lock of a deadlock, and its cycle, within the width of a panel', async () => {
    const { steps, cycle, width } = await stepsOfFirstFinding(await pathOf('main.mjs', ring));
    const wordsOf = (lane) => steps.filter(({ row }) => row === lane).flatMap(({ effects }) => effects);
    const links = cycle.map(({ fromRow, toRow }) => `${wordsOf(fromRow).join(', ')} < ${wordsOf(toRow)[0]}`);
    expect(links).toEqual([
      'gets lock 1, wants lock 2 < gets lock 2',
      'gets lock 2, wants lock 3 < gets lock 3',
      'gets lock 3, wants lock 1 < gets lock 1',
    ]);
    expect(cycle.map(({ text }) => text)).toEqual(cycle.map(({ toRow }) => `for ${steps.find(({ row }) => row === toRow).name}`));
    expect(width).toBeLessThan(800);
  });

  it.each([
    ['has failed', "throw new Error('jammed')", 'throws Error at main.mjs:3', 0],
    ['still waits', 'await new Promise(() => {})', 'awaits', 3],
  ])('has the call that %s with its callers, and no other call', async (_, mishap, words, stuckWaits) => {
    const { steps, waits } = await stepsOfFirstFinding(await pathOf('main.mjs', opening(mishap)));
    expect([...new Set(steps.map(({ name }) => name))].slice(1)).toEqual(['main', 'open #2']);
    expect(steps.filter(({ isMarked }) => isMarked).map(({ name, effects }) => `${name} ${effects}`)).toEqual([`open #2 ${words}`]);
    expect([waits.filter(({ isStuck }) => isStuck).length, steps.flatMap(({ output }) => output)]).toEqual([stuckWaits, []]);
  });

  it.each([
    ['uncaught-exception/example.ts', [/^throws/]],
    ['deadlock/nestedLimit.ts', [/^gets limit$/, /^wants limit$/]],
    ['overlapping-writes/example.ts', [/awaits/, /awaits/, /returns/, /returns/]],
  ])('has the steps that tell the finding of %s', async (name, words) => {
    const { steps } = await stepsOfFirstFinding(storedPathOf(name));
    expect(steps.map(({ effects }) => effects.join())).toEqual(words.map((each) => expect.stringMatching(each)));
  });

  it('names the statement of a step instead of its ending, and has the line of a return of a promise', async () => {
    const { steps } = await open(pathOf('main.mjs', ledger));
    const lastOf = (call) => steps.findLast(({ name }) => name === call);
    expect(lastOf('enter')).toMatchObject({ effects: ['CREATE entries'], isPlain: false });
    expect(steps.filter(({ name }) => name === 'measure').map(({ location }) => location.line)).toContain(11);
  });

  it('keeps the top-level code on the stack from its step to its wait, while its calls run', async () => {
    const { steps, waits } = await open(pathOf('main.mjs', counter));
    const [first] = steps;
    const wait = waits.find(({ row }) => row === first.row);
    expect(wait.fromX).toBeGreaterThan(first.toX + 50);
    expect(first.onStackToX).toBeCloseTo(wait.fromX, -0.5);
  });

  it('names a message in the step that sends it, and ends its arrow at the step that receives it', async () => {
    const { steps, arrows } = await open(storedPathOf('chatty-messages/corrected.ts'));
    const stepAt = (row, x) => steps.find((step) => step.row === row && step.fromX <= x && x <= step.toX);
    expect(
      arrows.map(({ fromRow, fromX, toRow, toX }) => [stepAt(fromRow, fromX).effects.at(-1).split(' ')[0], stepAt(toRow, toX).name]),
    ).toEqual([
      ['sends', expect.stringContaining('parentPort')],
      ['sends', expect.stringContaining('addUp')],
    ]);
  });
});

describe('the order of two steps', () => {
  it.each([
    ['then', 'bye ann', 'That queue keeps its order'],
    ['tick', 'then', 'the tick B comes before A'],
    ['bye ann', 'timer', 'before the next callback'],
    ['immediate', 'timer', 'immediates before the timers'],
  ])('"%s" and "%s" is fixed by a queue', async (first, second, reason) => {
    const { source, steps } = await open(pathOf('main.cjs', queues));
    const select = (line) => ({ kind: 'slice', index: steps.find(({ output }) => output.includes(line)).slices[0] });
    expect(await source.order(select(second), select(first))).toMatchObject({
      verdict: 'A queue runs B first',
      explanation: expect.stringContaining(reason),
    });
  });

  it.each(['starts', 'waves', 'runs', 'rests'])(
    'that print "%s" is fixed only if their calls came to the gate in a fixed order',
    async (verb) => {
      const { source, steps } = await open(pathOf('main.cjs', gate));
      const select = (name) => ({ kind: 'slice', index: steps.find(({ output }) => output.includes(`${name} ${verb}`)).slices[0] });
      expect((await source.order(select('ann'), select('bob'))).verdict).toBe('A queue runs A first');
      expect((await source.order(select('cy'), select('di'))).verdict).toMatch(/^[AB] ran first in this run$/);
    },
  );

  it('is not fixed by the microtask queue if two timers have led to them', async () => {
    const { source, steps } = await open(pathOf('main.mjs', counter));
    const writes = steps
      .filter(({ effects }) => effects.includes('writes total'))
      .map(({ slices }) => ({ kind: 'slice', index: slices[0] }));
    expect((await source.order(...writes)).verdict).toBe('A ran first in this run');
  });
});

describe('the command', () => {
  it('prints the output of each step with its queue, also that of a callback without a line', async () => {
    const { steps } = JSON.parse((await printSteps(await pathOf('main.cjs', queues), '--json')).stdout);
    expect(steps.flatMap(({ queue, output }) => output.map((line) => `${queue}: ${line}`))).toEqual([
      'script: hello ann',
      'script: end',
      'nextTick: tick',
      'microtasks: then',
      'microtasks: bye ann',
      'io: <stat>',
      'io: of a folder',
      'immediates: immediate',
      'timers: timer',
    ]);
    expect(steps.at(-1)).toMatchObject({
      task: expect.stringMatching(/^t\d+$/),
      thread: expect.stringMatching(/^l\d+$/),
      source: { line: 8 },
    });
  });

  it('prints a column for each call of a finding', async () => {
    const [head, ...rows] = (await printSteps(await pathOf('main.mjs', counter), '--finding', '1')).stdout.trimEnd().split('\n');
    const columns = [head.indexOf('add'), head.lastIndexOf('add')];
    expect(rows.map((row) => columns.indexOf(row.search(/reads|writes/)))).toEqual([0, 1, 0, 1]);
  });

  it('prints the steps of a finding that do not matter to it only on request, and in JSON', async () => {
    const path = await pathOf('main.mjs', ring);
    const print = async (...options) => (await printSteps(path, '--finding', '1', ...options)).stdout;
    expect([/awaits/.test(await print()), /awaits/.test(await print('--all'))]).toEqual([false, true]);
    expect(JSON.parse(await print('--json')).steps.length).toBeGreaterThan(90);
  });

  it('folds a loop unless all steps are wanted, and says where a large run goes on', async () => {
    const path = await pathOf('main.mjs', loop);
    const { stdout, stderr } = await printSteps(path);
    expect([stdout.includes('“20”'), stdout.includes('steps repeat those above')]).toEqual([false, true]);
    expect((await printSteps(path, '--all')).stdout).toContain('“20”');
    const rest = await printSteps(path, '--from', /go on with --from (\S+s)/.exec(stderr)[1]);
    expect([rest.stdout.includes('“0”'), rest.stdout.includes('wait')]).toEqual([false, true]);
  });

  it('exports an SVG in which output stays text, and which has values only on request', async () => {
    expect((await printSteps(await pathOf('main.cjs', queues), '--svg')).stdout).toContain('“&#60;stat&#62; of a folder”</text>');
    const path = await pathOf('main.mjs', counter, '--variables');
    expect((await printSteps(path, '--svg')).stdout).not.toContain('total: 400');
    expect((await printSteps(path, '--svg', '--variables')).stdout).toContain('total: 400');
  });

  it.each([
    [['--finding', '9'], '--finding 9: the trace has only 2 findings'],
    [['--from', '99s'], 'expected steps of your code'],
    [['--json', '--svg'], 'expected one format'],
  ])('refuses %j', async (options, error) => {
    expect(await printSteps(await pathOf('main.mjs', counter), ...options)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(error),
    });
  });
});
