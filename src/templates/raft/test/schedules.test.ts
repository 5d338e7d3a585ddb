// Random schedules of requests and faults, in virtual time. The environment variable SEED repeats one schedule and prints what happened.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { explainSchedule, runSchedule } from './simulation/schedule.ts';

const { SEED: seed, SCHEDULES: count = '1000' } = process.env;
const seeds = seed === undefined ? Array.from({ length: Number(count) }, (_, index) => index + 1) : [Number(seed)];

test('under any faults, clients see one copy of the data, and the safety properties of Raft hold', { timeout: 900_000 }, () => {
  for (const each of seeds) {
    const problem = runSchedule(each);
    if (problem !== null) assert.fail(`Seed ${each}: ${problem}\n${explainSchedule(each)}`);
  }
  if (seed !== undefined) console.log(explainSchedule(Number(seed)));
});
