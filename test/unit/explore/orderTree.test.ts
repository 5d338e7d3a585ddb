// The reduced search has exactly the outcomes of the full one, on programs that are only simulated.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { OrderTree } from '../../../src/explore/orders/orderTree.ts';
import { byEffort } from '../../support/thorough.ts';

const variable = fc.nat(2);
/** `ifZero` is skipped unless that variable is 0, so what a step uses depends on the order. */
const action = fc.record(
  {
    kind: fc.constantFrom('copy', 'copy', 'set', 'set', 'print', 'wake', 'cancel', 'exit', 'unknown'),
    from: variable,
    to: variable,
    ifZero: variable,
  },
  { requiredKeys: ['kind', 'from', 'to'] },
);
/** The last step of a task that `joins` arrives at a join, whose continuation has the `afterJoin` of the first task. */
const task = fc.record({
  isAsleep: fc.boolean(),
  joins: fc.boolean(),
  afterJoin: fc.array(action, { maxLength: 2 }),
  steps: fc.array(fc.array(action, { maxLength: 2 }), { minLength: 1, maxLength: 2 }),
});
const programs = fc.array(task, { minLength: 3, maxLength: 4 });

/** Variables are the owners 1 to 3, the states of the tasks follow, and the output is a part of the world. */
function run(program, { prefix, avoided }) {
  const values = [0, 0, 0];
  const states = program.map(({ isAsleep }, at) => (isAsleep && at > 1 ? 'asleep' : 'pending'));
  const done = program.map(() => 0);
  const choices = [];
  const output = [];
  const listPending = () =>
    program.flatMap(({ steps }, at) => (states[at] === 'pending' && done[at] < steps.length ? `${at}.${done[at]}` : []));
  for (;;) {
    const pending = listPending();
    if (pending.length === 0) return { choices, outcome: `${output} | ${values}` };
    const chosen = prefix[choices.length] ?? pending.find((name) => !avoided.includes(name)) ?? pending[0];
    const own = Number.parseInt(chosen, 10);
    const act = (actions, footprint, actor) => {
      const read = (at) => footprint.reads.push([1 + at, 1]) && values[at];
      for (const { kind, from, to, ifZero } of actions) {
        if (ifZero !== undefined && read(ifZero) !== 0) continue;
        if (kind === 'exit') return undefined;
        if (kind === 'unknown') footprint.extent = 'unknown';
        if (kind === 'unknown') values[to] = values[from] + 7;
        if (kind === 'copy' || kind === 'set') values[to] = kind === 'copy' ? read(from) + 1 : actor;
        if (kind === 'copy' || kind === 'set') footprint.writes.push([1 + to, 1]);
        if (kind === 'print') output.push(`${actor}:${read(from)}`);
        if (kind === 'print') footprint.writes.push([0, 1]);
        if (kind === 'wake' || kind === 'cancel') footprint.writes.push([4 + to, 1]);
        if (kind === 'wake' && states[to] === 'asleep') states[to] = 'pending';
        if (kind === 'cancel') states[to] = 'canceled';
      }
      return footprint;
    };
    const arriveLast = (uses) => {
      const before = listPending();
      const continuation = act(program[0].afterJoin, { reads: [], writes: [], extent: 'listed' }, 9);
      if (continuation === undefined) return undefined;
      const parts = { own: uses, continuation, started: listPending().filter((name) => !before.includes(name)) };
      const extent = uses.extent === 'listed' ? continuation.extent : 'unknown';
      const all = (kind) => [...uses[kind], ...continuation[kind]];
      const hasCanceled = before.some((name) => !listPending().includes(name));
      if (hasCanceled) return { reads: all('reads'), writes: [...all('writes'), [8, 0]], extent };
      return { reads: all('reads'), writes: all('writes'), extent, arrival: { join: 8, parts } };
    };
    let footprint = act(program[own].steps[done[own]++], { reads: [[4 + own, 1]], writes: [], extent: 'listed' }, own);
    const actor = footprint === undefined ? own : 'the join';
    if (footprint !== undefined && program[own].joins && done[own] === program[own].steps.length) {
      const isLast = program.every(({ joins, steps }, at) => !joins || done[at] === steps.length);
      footprint.reads.push([8, 0]);
      footprint = isLast ? arriveLast(footprint) : { ...footprint, arrival: { join: 8 } };
    }
    choices.push({ pending, chosen, owners: 9, footprint });
    if (footprint === undefined) return { choices, outcome: `${output} | exit of ${actor}` };
  }
}

function fullOutcomes(program, prefix = []) {
  const { choices, outcome } = run(program, { prefix, avoided: [] });
  const next = choices[prefix.length];
  return next === undefined ? [outcome] : next.pending.flatMap((name) => fullOutcomes(program, [...prefix, name]));
}

/** Several attempts are in progress at a time, and the last one ends first. */
function search(program, jobs) {
  const tree = new OrderTree();
  const outcomes = [];
  for (let started = [tree.next()]; started.length > 0; started = Array.from({ length: jobs }, () => tree.next()).filter(Boolean))
    for (const attempt of started.reverse()) {
      const { choices, outcome } = run(program, attempt.plan);
      outcomes.push(outcome);
      tree.add(attempt, choices);
    }
  expect(tree.hasDiverged).toBe(false);
  return outcomes;
}

/** The first task writes variable 0 only before the second has set variable 1, and only then conflicts with the last. */
const hiddenWrite = [
  [[{ kind: 'copy', from: 0, to: 0, ifZero: 1 }]],
  [[], [{ kind: 'set', from: 0, to: 1 }]],
  [[]],
  [[{ kind: 'set', from: 0, to: 0 }]],
].map((steps) => ({ isAsleep: false, steps }));

it('has exactly the outcomes of all orders @variant', () =>
  fc.assert(
    fc.property(programs, fc.integer({ min: 1, max: 3 }), (program, jobs) => {
      expect(new Set(search(program, jobs))).toEqual(new Set(fullOutcomes(program)));
    }),
    { numRuns: byEffort(400, 40_000), examples: [[hiddenWrite, 1]] },
  ));

const tasksThat = (kind, to) => [0, 1, 2].map((at) => ({ isAsleep: false, steps: [[], [{ kind, from: at, to: to ?? at }]] }));

it('tries independent steps once, and each order of the steps that conflict once', () => {
  expect(fullOutcomes(tasksThat('copy'))).toHaveLength(90);
  expect(search(tasksThat('copy'), 1)).toHaveLength(1);
  expect(search(tasksThat('set', 0), 1)).toHaveLength(6);
});

it('tries the arrivals at a join once, although its continuation reads what they have written', () => {
  const afterJoin = [0, 1, 2].map((from) => ({ kind: 'print', from, to: 0 }));
  const program = tasksThat('copy').map((each) => ({ ...each, joins: true, afterJoin }));
  expect(search(program, 1)).toHaveLength(1);
});

it('continues from its saved state with exactly the orders that are left, also those that were running', () => {
  const program = tasksThat('set', 0);
  const outcomes = [];
  let tree = new OrderTree();
  while (!tree.isExhausted) {
    const attempt = tree.next();
    const { choices } = run(program, attempt.plan);
    outcomes.push(
      choices
        .map(({ chosen }) => chosen)
        .filter((name) => name.endsWith('1'))
        .join(),
    );
    tree.add(attempt, choices);
    tree.next();
    tree = new OrderTree(JSON.parse(JSON.stringify(tree.state)));
  }
  expect([outcomes.length, new Set(outcomes).size]).toEqual([6, 6]);
});

it('notices that the same choices have led to other callbacks', () => {
  const tree = new OrderTree();
  const first = tree.next();
  tree.add(first, run(tasksThat('set', 0), first.plan).choices);
  const second = tree.next();
  tree.add(second, run([...tasksThat('set', 0), { steps: [[]] }], second.plan).choices);
  expect(tree.hasDiverged).toBe(true);
});
