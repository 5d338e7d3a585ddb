// The reduced search has exactly the outcomes of the full one, on programs that are only simulated.

import fc from 'fast-check';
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
const task = fc.record({ isAsleep: fc.boolean(), steps: fc.array(fc.array(action, { maxLength: 2 }), { minLength: 1, maxLength: 2 }) });
const programs = fc.array(task, { minLength: 3, maxLength: 4 });

/** Variables are the owners 1 to 3, the states of the tasks follow, and the output is a part of the world. */
function run(program, { prefix, avoided }) {
  const values = [0, 0, 0];
  const states = program.map(({ isAsleep }, at) => (isAsleep && at > 1 ? 'asleep' : 'pending'));
  const done = program.map(() => 0);
  const choices = [];
  const output = [];
  for (;;) {
    const pending = program.flatMap(({ steps }, at) => (states[at] === 'pending' && done[at] < steps.length ? `${at}.${done[at]}` : []));
    if (pending.length === 0) return { choices, outcome: `${output} | ${values}` };
    const chosen = prefix[choices.length] ?? pending.find((name) => !avoided.includes(name)) ?? pending[0];
    const own = Number.parseInt(chosen, 10);
    const footprint = { reads: [[4 + own, 1]], writes: [], extent: 'listed' };
    const read = (at) => footprint.reads.push([1 + at, 1]) && values[at];
    for (const { kind, from, to, ifZero } of program[own].steps[done[own]++]) {
      if (ifZero !== undefined && read(ifZero) !== 0) continue;
      if (kind === 'exit') return { choices: [...choices, { pending, chosen, owners: 9 }], outcome: `${output} | exit of ${own}` };
      if (kind === 'unknown') footprint.extent = 'unknown';
      if (kind === 'unknown') values[to] = values[from] + 7;
      if (kind === 'copy' || kind === 'set') values[to] = kind === 'copy' ? read(from) + 1 : own;
      if (kind === 'copy' || kind === 'set') footprint.writes.push([1 + to, 1]);
      if (kind === 'print') output.push(`${own}:${read(from)}`);
      if (kind === 'print') footprint.writes.push([0, 1]);
      if (kind === 'wake' || kind === 'cancel') footprint.writes.push([4 + to, 1]);
      if (kind === 'wake' && states[to] === 'asleep') states[to] = 'pending';
      if (kind === 'cancel') states[to] = 'canceled';
    }
    choices.push({ pending, chosen, owners: 9, footprint });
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

it('has exactly the outcomes of all orders', () =>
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

it('notices that the same choices have led to other callbacks', () => {
  const tree = new OrderTree();
  const first = tree.next();
  tree.add(first, run(tasksThat('set', 0), first.plan).choices);
  const second = tree.next();
  tree.add(second, run([...tasksThat('set', 0), { steps: [[]] }], second.plan).choices);
  expect(tree.hasDiverged).toBe(true);
});
