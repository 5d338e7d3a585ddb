// Generated programs log the clock around each step and keep vector clocks. Their traces must agree with them, at any speed.

import { realpathSync } from 'node:fs';
import { expect, it } from 'vitest';
import { judge } from '../../support/oracle/judge.ts';
import { preparePlan } from '../../support/oracle/logs.ts';
import { endings, generatePlan } from '../../support/oracle/plan.ts';
import { record } from '../support/record.ts';
import { makeFolder } from '../support/runs.ts';

/** Chosen so that few actors cover everything. The soak test `oracle` has random seeds. */
const plans = [1, 8, 35, 83].map((seed) => ({ seed, plan: generatePlan(seed, 5) }));

it('the programs have each link, each way to end and both levels', () => {
  const features = plans.flatMap(({ plan: { level, links, actors } }) => [
    level,
    ...links.map(({ kind }) => kind),
    ...actors.filter(({ script }) => script.length > 0).map(({ kind, ending }) => `${kind} ${ending}`),
  ]);
  const ends = Object.entries(endings).flatMap(([kind, own]) => own.map((ending) => `${kind} ${ending}`));
  expect(new Set(features)).toEqual(new Set(['full', 'watch', 'worker', 'ipc', 'port', 'tcp', ...ends]));
});

it.each(plans)('the trace of program $seed has its steps, their times and their order', async ({ plan }) => {
  const folder = realpathSync(makeFolder());
  const { trace } = await record(preparePlan(plan, folder), { node: process.execPath });
  expect(judge(plan, folder, trace).problems).toEqual([]);
});
