// Promises that the output of a child process is complete before close, and that its exit code and signal arrive.
import assert from 'node:assert/strict';
import { exec, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { promisify } from 'node:util';
import { assertBytes, check, inOrder, never, pattern } from './parts/checks.mjs';

function expectEvents(name, child, events) {
  const step = inOrder(name, events);
  for (const event of events) child.on(event, () => step(event));
  return child;
}

check('all output comes before close', async () => {
  const child = expectEvents('events of a child', spawn('cat'), ['spawn', 'exit', 'close']);
  const chunks = [];
  child.stdout.on('data', (chunk) => chunks.push(chunk));
  child.stdin.end(pattern(300_000));
  assert.deepEqual(await once(child, 'close'), [0, null]);
  assertBytes(Buffer.concat(chunks), pattern(300_000));
});

check('a failure has its code and both outputs', () =>
  assert.rejects(promisify(exec)('echo a; echo b >&2; echo c; exit 3'), { code: 3, stdout: 'a\nc\n', stderr: 'b\n' }));

check('a killed child reports the signal', async () => {
  const child = spawn('cat');
  child.stdin.write('x');
  await once(child.stdout, 'data');
  assert.ok(child.kill('SIGKILL'));
  assert.deepEqual(await once(child, 'close'), [null, 'SIGKILL']);
  assert.ok(!child.kill());
});

check('a timeout kills a child', async () => {
  assert.deepEqual(await once(spawn('cat', { timeout: 10 }), 'close'), [null, 'SIGTERM']);
});

expectEvents('events of a missing program', spawn('/no/such/program'), ['error', 'close']).on('spawn', never('nothing was spawned'));

check('no callback runs during spawnSync', () => {
  const immediate = setImmediate(never('an immediate ran during spawnSync'));
  assert.equal(spawnSync('cat', { input: 'text', encoding: 'utf8' }).stdout, 'text');
  clearImmediate(immediate);
});
