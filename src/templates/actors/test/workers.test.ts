// The same tests for worker threads and for processes.

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { after, describe, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { actor } from '../src/actor.ts';
import { createSystem, type SystemEvent } from '../src/system.ts';
import type { WorkerKind } from '../src/workers/channel.ts';
import { type NotebookMessage, notebook } from './support/notebook.ts';
import { testSystem } from './support/testSystem.ts';

const actors = import.meta.resolve('./support/actors.ts');
/** So long that no answer is late, however slow the machine is. */
const timeoutMs = 60_000;

describe('actors in worker threads', () => testWorkers('thread'));
describe('actors in worker processes', () => testWorkers('process'));

function testWorkers(kind: WorkerKind): void {
  const events: SystemEvent[] = [];
  const system = createSystem({ workers: { count: 2, kind, actors, maxStallMs: timeoutMs }, report: (event) => events.push(event) });
  after(() => system.stop());

  test('messages arrive in their order, however many there are, and the sender waits for a slow actor', async () => {
    const reference = await system.spawn(notebook, { name: 'order', on: 'worker', mailbox: { limit: 10, whenFull: 'wait' } });
    const texts = Array.from({ length: 100 }, (_, number) => String(number));
    const waits = texts.map((text) => reference.tell({ kind: 'note', text }));
    assert.equal(waits.filter((room) => room !== undefined).length, 90);
    await Promise.all(waits);
    assert.deepEqual(await reference.ask({ kind: 'read' }, { timeoutMs }), texts);
  });

  test('an actor finds others by name, wherever they are', async () => {
    const { far, farther, here } = await system.supervise('all', {
      strategy: 'one_for_one',
      children: { far: { actor: notebook, on: 'worker' }, farther: { actor: notebook, on: 'worker' }, here: { actor: notebook } },
    });
    void farther.tell({ kind: 'note', text: 'hello' });
    assert.deepEqual(await far.ask({ kind: 'readOther', other: 'farther', timeoutMs }, { timeoutMs }), ['hello']);
    assert.deepEqual(await here.ask({ kind: 'readOther', other: 'farther', timeoutMs }, { timeoutMs }), ['hello']);
    assert.deepEqual(await far.ask({ kind: 'readOther', other: 'here', timeoutMs }, { timeoutMs }), []);
    assert.deepEqual(await far.ask({ kind: 'readOther', other: 'missing', timeoutMs }, { timeoutMs }), 'stopped');
  });

  test('a child lives in the thread of its parent, but all can reach it, and learn when it has stopped', async () => {
    const parent = await system.spawn(notebook, { name: 'parent', on: 'worker' });
    await parent.ask({ kind: 'startChild', name: 'child' }, { timeoutMs });
    const child = system.find<NotebookMessage>('parent/child');
    void child.tell({ kind: 'note', text: 'hello' });
    assert.deepEqual(await child.ask({ kind: 'read' }, { timeoutMs }), ['hello']);
    const stopped = child.watch();
    await assert.rejects(parent.ask({ kind: 'crash' }, { timeoutMs }), { code: 'crashed' });
    await stopped;
    await assert.rejects(child.ask({ kind: 'read' }, { timeoutMs }), { code: 'stopped' });
  });

  test('a request is not handled after its deadline', async () => {
    const opened = Promise.withResolvers<void>();
    const gate = actor<void, NotebookMessage>({
      start: () => {},
      async receive(_, message) {
        await opened.promise;
        if (message.kind === 'read') message.reply([]);
      },
    });
    await system.spawn(gate, { name: 'gate' });
    const busy = await system.spawn(notebook, { name: 'busy', on: 'worker' });
    void busy.tell({ kind: 'note', text: 'before' });
    assert.equal(await busy.ask({ kind: 'readOther', other: 'gate', timeoutMs: 1 }, { timeoutMs }), 'timeout');
    // It stays busy until the gate opens.
    const isBusy = busy.ask({ kind: 'readOther', other: 'gate', timeoutMs }, { timeoutMs });
    await assert.rejects(busy.ask({ kind: 'crash' }, { timeoutMs: 1 }), { code: 'timeout' });
    // The timer of a request can fire a millisecond before its deadline.
    await setTimeout(2);
    opened.resolve();
    await isBusy;
    assert.deepEqual(await busy.ask({ kind: 'read' }, { timeoutMs }), ['before']);
  });

  test('a message that cannot be cloned fails alone', async () => {
    const reference = await system.spawn(notebook, { name: 'clones', on: 'worker' });
    for (const text of ['before', () => {}, 'after']) void reference.tell({ kind: 'note', text: text as string });
    assert.deepEqual(await reference.ask({ kind: 'read' }, { timeoutMs }), ['before', 'after']);
    assert.deepEqual(events.at(-1), { kind: 'deadLetter', to: 'clones', reason: 'notCloneable' });
    await assert.rejects(reference.ask({ kind: 'answerWithFunction' }, { timeoutMs }), { code: 'notCloneable' });
  });

  test('if a worker dies, requests fail at once, its actors start again, and later messages reach them', async () => {
    const reference = await system.spawn(notebook, { name: 'victim:1', on: 'worker' });
    await assert.rejects(reference.ask({ kind: 'exitProcess' }, { timeoutMs }), { code: 'workerDied' });
    for (const text of ['a', 'b']) void reference.tell({ kind: 'note', text });
    assert.deepEqual(await reference.ask({ kind: 'read' }, { timeoutMs }), ['a', 'b']);
  });

  test('if a worker dies, the senders of messages to its children stop waiting', async () => {
    const asker = await system.spawn(notebook, { name: 'asker', on: 'worker' });
    const parent = await system.spawn(notebook, { name: 'second parent', on: 'worker' });
    await parent.ask({ kind: 'startChild', name: 'child' }, { timeoutMs });
    const child = system.find<NotebookMessage>('second parent/child');
    const hangs = assert.rejects(child.ask({ kind: 'hang' }, { timeoutMs }), { code: 'workerDied' });
    const answer = asker.ask({ kind: 'readOther', other: child.name, timeoutMs }, { timeoutMs });
    const rooms = Array.from({ length: 2500 }, () => child.tell({ kind: 'note', text: 'a' }));
    await setTimeout(100);
    await assert.rejects(parent.ask({ kind: 'exitProcess' }, { timeoutMs }), { code: 'workerDied' });
    await Promise.all(rooms);
    await hangs;
    assert.match(String(await answer), /^(workerDied|stopped)$/);
  });
}

test('worker processes end when their main process is killed', async () => {
  const main = spawn(process.execPath, [fileURLToPath(import.meta.resolve('./support/mainProcess.ts'))], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await once(main.stdout, 'data');
  main.kill('SIGKILL');
  // The worker has the same standard output, which closes only when both have ended.
  await once(main, 'close');
});

test('a worker with an endless loop is killed, and its actors start again', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] });
  const { system } = testSystem(t, { workers: { count: 1, actors, maxStallMs: 100 } });
  const reference = await system.spawn(notebook, { name: 'notes', on: 'worker', restart: { times: 10, withinMs: 5000 } });
  void reference.tell({ kind: 'note', text: 'alive' });
  for (let ping = 0; ping < 5; ping++) {
    assert.deepEqual(await reference.ask({ kind: 'read' }, { timeoutMs }), ['alive']);
    t.mock.timers.tick(50);
  }
  const died = assert.rejects(reference.ask({ kind: 'loopForever' }, { timeoutMs }), { code: 'workerDied' }).then(() => true);
  while (!(await Promise.race([died, setTimeout(10, false)]))) t.mock.timers.tick(50);
  assert.deepEqual(await reference.ask({ kind: 'read' }, { timeoutMs }), []);
});

test('the death of a worker counts as one crash, however many of its actors a supervisor has', async (t) => {
  const { system, events } = testSystem(t, { workers: { count: 1, actors } });
  const child = { actor: notebook, on: 'worker' } as const;
  const { a, b, c } = await system.supervise('all', { strategy: 'one_for_one', children: { a: child, b: child, c: child } });
  await assert.rejects(a.ask({ kind: 'exitProcess' }, { timeoutMs }), { code: 'workerDied' });
  for (const reference of [a, b, c]) assert.deepEqual(await reference.ask({ kind: 'read' }, { timeoutMs }), []);
  assert.deepEqual(
    events.filter(({ kind }) => kind === 'gaveUp'),
    [],
  );
  await assert.rejects(b.ask({ kind: 'exitProcess' }, { timeoutMs }), { code: 'workerDied' });
  await Promise.all([a, b, c].map((reference) => reference.watch()));
  assert.equal(events.filter(({ kind }) => kind === 'gaveUp').length, 1);
});

test('an actor that the module of the workers does not export is refused', async (t) => {
  const { system } = testSystem(t, { workers: { count: 1, actors } });
  const secret = actor({ start: () => {}, receive: () => {} });
  await assert.rejects(system.spawn(secret, { name: 'secret', on: 'worker' }), /actors\.ts doesn't export this actor/);
});
