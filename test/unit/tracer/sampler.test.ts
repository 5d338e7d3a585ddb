// Which calls the sampler of level `watch` records, with a clock and an event loop that the test moves.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { writeManifest } from '../../../src/host/runFolder/runFolder.ts';
import { attempt } from '../../../src/model/attempt.ts';
import { noLimits } from '../../../src/model/contract/launch.ts';
import { tickNs } from '../../../src/model/contract/levels.ts';
import { unknownAwaited } from '../../../src/model/wire/records.ts';
import { Clock } from '../../../src/tracer/base/clock.ts';
import { AwaitedCalls } from '../../../src/tracer/features/watch/awaitedCalls.ts';
import { RecentSteps } from '../../../src/tracer/features/watch/recentSteps.ts';
import { Sampler } from '../../../src/tracer/features/watch/sampler.ts';
import * as stepKinds from '../../../src/tracer/features/watch/stepKinds.ts';
import { Turns } from '../../../src/tracer/features/watch/turns.ts';
import { Recorder } from '../../../src/tracer/recording/recorder.ts';
import { LostTime } from '../../../src/tracer/tasks/lostTime.ts';
import { StallDetector } from '../../../src/tracer/tasks/stallDetector.ts';
import { makeFolder } from '../../e2e/support/runs.ts';
import { testManifest } from '../../support/recordStream.ts';
import { byEffort } from '../../support/thorough.ts';
import { readLines } from './recordLines.ts';

function startThread() {
  const state = { ns: 0, readings: 0, tickAtNs: Infinity };
  const clock = new Clock(0n);
  clock.time = 0;
  clock.read = () => {
    state.readings++;
    clock.time = state.ns;
    return state.ns;
  };
  const folder = makeFolder();
  writeManifest(folder, testManifest);
  const recorder = new Recorder({ folder, runId: testManifest.runId, pid: 1, startNs: 0, threadId: 0 }, clock, noLimits);
  recorder.start('{}');
  const requestTick = () => {
    state.tickAtNs = state.ns + tickNs;
  };
  const turns = new Turns(recorder, new StallDetector(recorder, Infinity, new LostTime(recorder, undefined)), {
    countTurns: () => () => 0,
    startTicks: () => requestTick,
  });
  turns.start(false);
  const sampler = new Sampler(recorder, turns, new AwaitedCalls());
  sampler.start();
  recorder.sampler = sampler;
  const pass = (ns: number) => {
    state.ns += ns;
    if (state.ns < state.tickAtNs) return;
    state.tickAtNs = Infinity;
    turns.tickCount[0]++;
  };
  const call = () => {
    const task = sampler.enter(1);
    sampler.add(stepKinds.suspend, task);
    return task;
  };
  const finish = (task: number) => {
    sampler.resume(task);
    sampler.add(stepKinds.exit, task);
  };
  const lines = () => {
    recorder.end(0);
    return readLines(readFileSync(join(folder, '1-0-0.segment')));
  };
  /** By task: its records, with their times. */
  const recorded = () => {
    const tasks = new Map<number, [name: string, timeNs: number][]>();
    let last = 1;
    for (const { name, timeNs, fields } of lines()) {
      if (name === 'skipTasks') last += Number(fields[0]);
      if (name === 'enter') tasks.set(++last, [[name, timeNs!]]);
      if (['suspend', 'resume', 'exit'].includes(name)) tasks.get(Number(fields[0]))!.push([name, timeNs!]);
    }
    return tasks;
  };
  return { state, recorder, sampler, pass, turn: () => turns.count[0]++, call, finish, lines, recorded };
}

it('records the one long call among a million short ones, and reads the clock for few of them', () => {
  const { state, pass, turn, call, finish, recorded } = startThread();
  const long = call();
  for (let round = 0; round < 20_000; round++) {
    const short = Array.from({ length: 50 }, call);
    pass(100_000);
    turn();
    short.forEach(finish);
  }
  finish(long);
  expect([...recorded()]).toEqual([
    [
      long,
      [
        ['enter', 0],
        ['suspend', 0],
        ['resume', 2e9],
        ['exit', 2e9],
      ],
    ],
  ]);
  expect(state.readings).toBeLessThan(50_000);
});

it('notices that a call has computed for long in a busy turn, so that this time is not part of its wait', () => {
  const { sampler, pass, call, finish, recorded } = startThread();
  for (let round = 0; round < 100; round++) finish(call());
  const task = sampler.enter(1);
  pass(500e6);
  sampler.add(stepKinds.suspend, task);
  expect(recorded().get(task)).toEqual([
    ['enter', 0],
    ['suspend', 500e6],
  ]);
});

it('records each of 20,000 calls that wait at the same time', () => {
  const { pass, turn, call, finish, recorded } = startThread();
  const tasks = Array.from({ length: 20_000 }, call);
  pass(1e9);
  turn();
  tasks.forEach(finish);
  const all = [...recorded().values()];
  expect([all.length, new Set(all.map(String))]).toEqual([20_000, new Set(['enter,0,suspend,0,resume,1000000000,exit,1000000000'])]);
});

it('does not take a wait for a call that has just ended for one for the call before, wherever the steps are written', () => {
  const { sampler, call, lines } = startThread();
  const caller = sampler.enter(1);
  call();
  sampler.add(stepKinds.exit, sampler.enter(1));
  sampler.write();
  sampler.add(stepKinds.suspendOnCall, caller);
  expect(lines().findLast(({ name }) => name === 'suspend')!.fields).toEqual([caller, 0, unknownAwaited]);
});

it('lets a call start if the stack is too full to write the older steps, and writes them later', () => {
  const { recorder, pass, turn, call, recorded } = startThread();
  const old = call();
  pass(2 * tickNs);
  turn();
  vi.spyOn(recorder, 'begin').mockImplementationOnce(() => {
    throw new RangeError('full');
  });
  const young = call();
  expect([...recorded().keys()]).toEqual([old, young]);
});

const action = fc.oneof(
  fc.record({ calls: fc.constantFrom(1, 2, 40, 5000) }),
  fc.record({ ends: fc.constantFrom(1, 2, 40, 5000), from: fc.nat() }),
  fc.record({ ns: fc.constantFrom(1e3, 1e6, 4e6, 9e6, 30e6), turns: fc.boolean() }),
  fc.constant({ mark: true }),
);

it('property: a call is recorded whole or not at all, always if it outlives two ticks, and no time is off by more than a tick', async () => {
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 30, size: 'max' }), (actions) => {
      const { state, recorder, pass, turn, call, finish, recorded } = startThread();
      const truth = new Map<number, { startNs: number; endNs?: number }>();
      const open: number[] = [];
      for (const each of actions) {
        if ('calls' in each) for (let at = 0; at < each.calls; at++) truth.set(open[open.push(call()) - 1], { startNs: state.ns });
        else if ('ends' in each)
          for (const task of open.splice(each.from % (open.length + 1), each.ends)) {
            finish(task);
            truth.get(task)!.endNs = state.ns;
          }
        else if ('ns' in each) pass(each.ns);
        else recorder.note('');
        if ('turns' in each && each.turns) turn();
      }
      const tasks = recorded();
      const isNear = ([, timeNs]: [string, number], trueNs: number) => timeNs <= trueNs && trueNs - timeNs <= tickNs;
      const wrong = [...truth].filter(([task, { startNs, endNs }]) => {
        const own = tasks.get(task);
        if (own === undefined) return endNs === undefined || endNs - startNs >= 2 * tickNs;
        const last = own.at(-1)!;
        return !isNear(own[0], startNs) || last[0] !== (endNs === undefined ? 'suspend' : 'exit') || !isNear(last, endNs ?? startNs);
      });
      expect(wrong.slice(0, 3)).toEqual([]);
    }),
    { numRuns: byEffort(15, 40) },
  );
});

it('lets calls start while the stack is too full to write their steps, and writes them later', () => {
  const { recorder, call, pass, recorded } = startThread();
  call();
  pass(1e6);
  const begin = vi.spyOn(recorder, 'begin').mockImplementation(() => {
    throw new RangeError('Maximum call stack size exceeded');
  });
  for (let count = 1; count < 4000; count++) call();
  expect(begin).toHaveBeenCalled();
  begin.mockRestore();
  expect(recorded().size).toBe(4000);
});

it('lets calls start while the stack is too full to compile the method that makes room', () => {
  const { call, recorded } = startThread();
  const makeRoom = vi.spyOn(RecentSteps.prototype, 'makeRoom').mockImplementation(() => {
    throw new RangeError();
  });
  for (let count = 0; count < 200; count++) attempt(call);
  expect(makeRoom).toHaveBeenCalled();
  makeRoom.mockRestore();
  expect(recorded().size).toBe(200);
});

const stepMethods = Object.entries(Object.getOwnPropertyDescriptors(RecentSteps.prototype)).flatMap(([name, { value }]) =>
  typeof value === 'function' && name !== 'constructor' ? [name] : [],
);

function expectNextCallToKeepItsId({ pass, turn, call, finish, recorded }: ReturnType<typeof startThread>): void {
  const task = call();
  pass(1e9);
  turn();
  finish(task);
  const names = [...recorded()].map(([id, records]) => [id, ...records.map(([name]) => name)]);
  expect(names.at(-1)).toEqual([task, 'enter', 'suspend', 'resume', 'exit']);
}

it.each(stepMethods)('a stack overflow in "%s", while a call starts, does not shift the ids of later calls', (name) => {
  const thread = startThread();
  const spy = vi.spyOn(RecentSteps.prototype, name as 'add').mockImplementation(() => {
    throw new RangeError();
  });
  attempt(() => thread.sampler.enter(1));
  spy.mockRestore();
  expectNextCallToKeepItsId(thread);
});

it('nor does an overflow in the last "enter" record of a closer look, which has used up an id', () => {
  const thread = startThread();
  thread.recorder.begin().at(thread.recorder.clock).enterNow(1);
  thread.sampler.start();
  expectNextCallToKeepItsId(thread);
});
