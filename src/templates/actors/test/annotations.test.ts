// What Trace Concurrency learns about actors. Here only the main thread listens, so the worker gets envelopes without being traced.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { trace } from '../src/annotations.ts';
import { type NotebookMessage, notebook } from './support/notebook.ts';
import { testSystem } from './support/testSystem.ts';

const patience = { timeoutMs: 60_000 };

/** The sends and marks of the test. */
function listen(context: TestContext): string[] {
  const lines: string[] = [];
  function add(value: unknown): void {
    const { node, to, name, mark, dropped } = value as Record<string, string | undefined>;
    if (name ?? mark ?? dropped) lines.push(name ? `${node} → ${to}: ${name}` : `${node}: ${mark ?? 'dropped'}`);
  }
  trace.subscribe(add);
  context.after(() => trace.unsubscribe(add));
  return lines;
}

test('each message names its sender, and an actor in a worker gets it unchanged', async (context) => {
  const lines = listen(context);
  const { system } = testSystem(context, { workers: { count: 1, actors: import.meta.resolve('./support/actors.ts'), maxStallMs: 60_000 } });
  const here = await system.spawn(notebook, { name: 'here' });
  await system.spawn(notebook, { name: 'far', on: 'worker' });
  await here.tell({ kind: 'noteInOther', other: 'far', text: 'hello' });
  await here.ask({ kind: 'read' }, patience);
  assert.deepEqual(await here.ask({ kind: 'readOther', other: 'far', ...patience }, patience), ['hello']);
  assert.deepEqual(
    lines.filter((line) => line.startsWith('here')),
    ['here → outside: started', 'here → far: note', 'here → outside: read reply', 'here → far: read', 'here → outside: readOther reply'],
  );
});

test('a request to nobody is dropped, and its sender marks the failure', async (context) => {
  const lines = listen(context);
  const { system } = testSystem(context);
  await assert.rejects(system.find<NotebookMessage>('nobody').ask({ kind: 'read' }), { code: 'stopped' });
  assert.deepEqual(lines, ['outside → nobody: read', 'nobody: dropped', 'outside: read failed: stopped']);
});
