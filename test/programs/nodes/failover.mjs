// Starts the leader b after the leader a has been killed. Each gets a last message that it never reads.
import { spawn } from 'node:child_process';
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';

const [node] = process.argv.slice(2);
if (node === undefined) {
  await lead('a');
  await lead('b');
} else {
  await once(process.stdin, 'data');
  const state = { role: 'leader', distance: node === 'a' ? 1 : Number.POSITIVE_INFINITY, store: 'redis://ada:hunter@store' };
  channel('trace-concurrency').publish({ node, state });
  process.stdout.write('{"type":"led"}\n');
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
}

async function lead(name) {
  const child = spawn(process.execPath, [import.meta.filename, name], { stdio: ['pipe', 'pipe', 'inherit'] });
  child.stdin.write('{"type":"lead"}\n');
  await once(child.stdout, 'data');
  child.stdin.write('{"type":"late"}\n');
  child.kill('SIGKILL');
  await once(child, 'exit');
}
