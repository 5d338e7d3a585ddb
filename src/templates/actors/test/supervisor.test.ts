// Tests of supervisors: the order of restarts, their limit, and stops in the middle.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { actor } from '../src/actor.ts';
import { systemClock } from '../src/clock.ts';
import { RestartCounter } from '../src/restartCounter.ts';
import { idle } from './support/idle.ts';
import { ManualClock } from './support/manualClock.ts';
import { notebook } from './support/notebook.ts';
import { runScenario } from './support/scenario.ts';
import { testSystem } from './support/testSystem.ts';

test('a supervisor allows exactly as many restarts as its limit says', () => {
  const counter = new RestartCounter({ times: 2, withinMs: Infinity }, systemClock);
  const crash = () => counter.next('child', { kind: 'crashed', error: new Error('crash') });
  assert.deepEqual([crash(), crash(), crash()], [0, 0, undefined]);
});

test('actors are stopped and started in the order of Erlang/OTP', async () => {
  const lines = readFileSync(new URL('./otp/restarts.txt', import.meta.url), 'utf8')
    .trim()
    .split(/\r?\n/);
  for (const line of lines.filter((text) => !text.startsWith('#'))) {
    const [rule, children, events] = line.split(' | ') as [string, string, string];
    assert.equal(`${rule} | ${children} | ${events} | ${await runScenario(rule, children, events)}`, line);
  }
});

test('an actor that crashes again and again is restarted ever later, and then given up', async (t) => {
  const clock = new ManualClock();
  const startedAt: number[] = [];
  const broken = actor<void, 'crash'>({
    start: ({ self }) => {
      startedAt.push(clock.now());
      void self.tell('crash');
    },
    receive: () => {
      throw new Error('The configuration is wrong.');
    },
  });
  const { system } = testSystem(t, { clock });
  const reference = await system.spawn(broken, { name: 'broken', restart: { times: 3, withinMs: 5000, backoffMs: 100 } });
  await idle();
  for (let step = 0; step < 20; step++) await clock.advance(50);
  assert.deepEqual(startedAt, [0, 100, 300, 700]);
  await reference.watch();
});

test('while a child waits for its restart, its siblings restart without delay', async (t) => {
  const clock = new ManualClock();
  const { system } = testSystem(t, { clock });
  const { a, b } = await system.supervise('pair', {
    strategy: 'one_for_one',
    restart: { times: 5, withinMs: 60_000, backoffMs: 1000 },
    children: { a: { actor: notebook }, b: { actor: notebook } },
  });
  const started = [clock.now(), clock.now()];
  const restart = async (index: number, reference: typeof a) => {
    await assert.rejects(reference.ask({ kind: 'crash' }), { code: 'crashed' });
    await reference.ask({ kind: 'read' }, { timeoutMs: Infinity });
    started[index] = clock.now();
  };
  const restarts = [restart(0, a)];
  await idle();
  await clock.advance(500);
  restarts.push(restart(1, b));
  await idle();
  for (let step = 0; step < 10; step++) await clock.advance(500);
  await Promise.all(restarts);
  assert.deepEqual(started, [1000, 1500]);
});

test('crashes that are further apart than the period are restarted without limit', async (t) => {
  const clock = new ManualClock();
  const { system } = testSystem(t, { clock });
  const reference = await system.spawn(notebook, { name: 'notes', restart: { times: 1, withinMs: 1000 } });
  for (let crash = 0; crash < 5; crash++) {
    await assert.rejects(reference.ask({ kind: 'crash' }), { code: 'crashed' });
    await clock.advance(1001);
  }
  assert.deepEqual(await reference.ask({ kind: 'read' }), []);
});

test('a stop in the middle of a restart ends it: nothing starts afterwards', async (t) => {
  const clock = new ManualClock();
  const { system, events } = testSystem(t, { clock });
  const gate = Promise.withResolvers<void>();
  let starts = 0;
  const slow = actor({
    start: () => (++starts <= 2 ? undefined : gate.promise),
    receive: () => {
      throw new Error('crash');
    },
  });
  const starting = await system.spawn(slow, { name: 'starting' });
  const waiting = await system.spawn(slow, { name: 'waiting', restart: { times: 1, withinMs: 5000, backoffMs: 1000 } });
  void starting.tell('crash');
  void waiting.tell('crash');
  await idle();
  const stopped = system.stop();
  await idle();
  gate.resolve();
  await stopped;
  await clock.advance(5000);
  const log = events
    .filter(({ kind }) => kind !== 'crashed')
    .map((event) => ('name' in event ? `${event.name} ${event.kind}` : event.kind));
  assert.deepEqual(log, ['starting started', 'waiting started', 'starting started', 'starting stopped']);
});

test('if an actor cannot start, those before it are stopped again', async (t) => {
  const log: string[] = [];
  const child = (name: string, fails: boolean) =>
    actor({
      start: () => {
        if (fails) throw new Error(`No ${name}.`);
        log.push(`+${name}`);
      },
      receive: () => {},
      stop: () => void log.push(`-${name}`),
    });
  const { system } = testSystem(t);
  const children = {
    a: { actor: child('a', false) },
    b: { actor: child('b', false) },
    c: { actor: child('c', true) },
    d: { actor: child('d', false) },
  };
  await assert.rejects(system.supervise('all', { strategy: 'one_for_one', children }), /No c/);
  assert.equal(log.join(' '), '+a +b -b -a');
});

test('an actor cannot have a name that could belong to the child of another', async (t) => {
  const { system } = testSystem(t);
  await assert.rejects(system.spawn(notebook, { name: 'room/1' }), /"room\/1" can't be the name/);
  await assert.rejects(system.supervise('rooms', { strategy: 'one_for_one', children: { '': { actor: notebook } } }), /"" can't be/);
});

test('a second actor of the same name is refused, and the first one stays', async (t) => {
  const { system } = testSystem(t);
  const first = await system.spawn(notebook, { name: 'notes' });
  void first.tell({ kind: 'note', text: 'a' });
  await assert.rejects(system.spawn(notebook, { name: 'notes' }), /already an actor with the name "notes"/);
  assert.deepEqual(await first.ask({ kind: 'read' }), ['a']);
});
