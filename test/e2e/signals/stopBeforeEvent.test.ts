// A stop that is followed at once by an event ends the program before the callback of that event, although a snapshot was due.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { commandLine, makeFolder } from '../support/runs.ts';

const program = `const { writeSync } = require('node:fs');
process.stdin.on('data', () => writeSync(1, 'went on'));
(async () => await new Promise(() => {}))();
setTimeout(() => writeSync(1, String(process.pid)), 100);`;

it('no callback runs after SIGTERM, even if its event gets ready before the snapshot can start', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.cjs'), program);
  const child = spawn(process.execPath, [commandLine, 'run', '--quiet', '--level', 'full', 'app.cjs'], { cwd });
  onTestFinished(() => void child.kill());
  const pid = Number(String((await once(child.stdout, 'data'))[0]));
  let output = '';
  child.stdout.on('data', (text) => (output += text));
  const status = () => readFileSync(`/proc/${pid}/status`, 'utf8');
  // The tracer catches SIGURG, whose number is 23, together with the stops.
  await expect.poll(() => (BigInt(`0x${/SigCgt:\s(\w+)/.exec(status())![1]}`) >> 22n) & 1n).toBe(1n);
  await expect.poll(status).toMatch(/State:\sS/);
  process.kill(pid, 'SIGTERM');
  // This arrives while the handler of the signal holds the thread.
  child.stdin.on('error', () => {}).write('x');
  expect([await once(child, 'close'), output]).toEqual([[null, 'SIGTERM'], '']);
});
