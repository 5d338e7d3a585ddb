// The cause among steps that arrive together, because another process decides when.

import { expect, it } from 'vitest';
import { explainFailure } from '../../../src/explore/explainFailure.ts';
import { planOf, Shrinker } from '../../../src/explore/shrink.ts';

const usualMs = { output: 1, end: 20, exit: 20 };
const site = (api, line) => [api, { api, call: { file: 'a.js', line }, userCode: { file: 'a.js', line }, isBackground: false }];
const sites = Object.fromEntries(Object.keys(usualMs).map(site));

async function findOrder(run) {
  const failing = await run(planOf(0, [{ thread: 'main', id: 'output.1#0', ms: 30 }]));
  const shrinker = new Shrinker(failing, await run(planOf(0, [])), run, () => false);
  await shrinker.shrink();
  return explainFailure(shrinker.changed, shrinker.unchanged, shrinker.samples).order?.map(({ lineage }) => lineage);
}

it.each([
  ['the first', (at) => at.end < at.output, ['end', 'output']],
  ['the second', (at) => at.exit < at.output, ['exit', 'output']],
  ['either', (at) => Math.min(at.end, at.exit) < at.output, ['exit', 'output']],
  ['neither', (at) => at.output > 20, undefined],
])('names the right order if %s of two steps decides', async (_, fails, order) => {
  const run = async ({ delays: { main: delays = {} } }) => {
    const times = Object.entries(usualMs).map(([name, ms]) => [name, ms + (delays[`${name}.1#0`] ?? 0)]);
    const steps = times.map(([lineage, atMs]) => ({ id: `${lineage}.1#0`, lineage, kind: 'data', atMs, dateMs: atMs }));
    const threads = [{ name: 'main', sites, delays, steps: steps.sort((a, b) => a.atMs - b.atMs) }];
    return { schedule: { seed: 0, threads }, failure: fails(Object.fromEntries(times)) ? { error: '', signature: '' } : null };
  };
  expect(await findOrder(run)).toEqual(order);
});

it('makes a step late through its cause, if only Node.js decides when it runs', async () => {
  const run = async ({ delays: { main: delays = {} } }) => {
    const step = (name, kind, atMs, cause?) => ({ id: `${name}.1#0`, lineage: name, kind, atMs, dateMs: atMs, cause });
    const [output, end, exit] = Object.entries({ output: 1, end: 0, exit: 20 }).map(([name, ms]) =>
      step(name, 'data', ms + (delays[`${name}.1#0`] ?? 0)),
    );
    const steps = [output, end, { ...step('close', 'close', end.atMs + 20, end.id), id: 'end.1#1' }, exit];
    const threads = [{ name: 'main', sites, delays, steps: steps.sort((a, b) => a.atMs - b.atMs) }];
    return { schedule: { seed: 0, threads }, failure: exit.atMs < output.atMs ? { error: '', signature: '' } : null };
  };
  expect(await findOrder(run)).toEqual(['exit', 'output']);
});

it('blames no turn of a loop that only fires at about the time of a deadline', async () => {
  const run = async ({ delays: { main: delays = {} } }) => {
    const outputMs = 1 + (delays['output.1#0'] ?? 0);
    const turns = [10, 20, 40].map((atMs, turn) => ({ id: `end.${turn}#0`, lineage: `turn ${turn}`, kind: 'timer', atMs, dateMs: atMs }));
    const steps = [{ id: 'output.1#0', lineage: 'output', kind: 'data', atMs: outputMs, dateMs: outputMs }, ...turns];
    const threads = [{ name: 'main', sites, delays, steps: steps.sort((a, b) => a.atMs - b.atMs) }];
    return { schedule: { seed: 0, threads }, failure: outputMs > 20 ? { error: '', signature: '' } : null };
  };
  expect(await findOrder(run)).toBeUndefined();
});

it('names the order although another process has joined its first chunks in some runs', async () => {
  let count = 0;
  const run = async ({ delays: { main: delays = {} } }) => {
    const isJoined = ++count % 4 === 0;
    const times = Object.entries({ output: 1, exit: 20 }).map(([name, ms]) => [name, ms + (delays[`${name}.1#0`] ?? 0)]);
    const later = times.map(([name, atMs]) => ({
      id: `${name}.1#0`,
      lineage: isJoined && name === 'exit' ? 'other' : name,
      kind: 'data',
      atMs,
      dateMs: atMs,
    }));
    const first = { id: 'end.1#0', lineage: 'end', kind: 'data', atMs: 0, dateMs: 0, data: [isJoined ? 20 : 10, 0] };
    const threads = [{ name: 'main', sites, delays, steps: [first, ...later.sort((a, b) => a.atMs - b.atMs)] }];
    return { schedule: { seed: 0, threads }, failure: times[1][1] < times[0][1] ? { error: '', signature: '' } : null };
  };
  expect(await findOrder(run)).toEqual(['exit', 'output']);
});
