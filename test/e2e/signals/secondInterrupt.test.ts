// Imitates a terminal whose signals have a pid, as they may outside of Linux.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it, onTestFinished } from 'vitest';
import { startCommandLine } from '../../../src/host/system/commandLineProcess.ts';
import { commandLine, makeFolder } from '../support/runs.ts';
import { untilAsleep } from '../support/untilAsleep.ts';

// In place of the snapshot, it waits for a file that the test writes after its second signal.
const program = `const { existsSync, writeSync } = require('fs');
require('child_process').ChildProcess.prototype.spawn = () => {
  writeSync(1, 'snapshot\\n');
  do Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20); while (!existsSync('sent'));
  writeSync(1, 'survived\\n');
  throw new Error();
};
void (async () => await require('events').once(require('net').createServer().listen(0, '127.0.0.1'), 'close'))();
setTimeout(() => console.log(String(process.pid)), 1100);`;

it('a signal ends a program with a waiting call during its snapshot, if it is the second Ctrl+C of one sender', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.cjs'), program);
  const { child, cut } = startCommandLine(process.execPath, [commandLine, 'run', '--quiet', 'app.cjs'], cwd, {});
  onTestFinished(cut);
  const [exited, lines] = [once(child, 'exit'), createInterface(child.stdout)[Symbol.asyncIterator]()];
  const pid = Number((await lines.next()).value);
  await untilAsleep(pid);
  process.kill(pid, 'SIGINT');
  expect((await lines.next()).value).toBe('snapshot');
  process.kill(pid, 'SIGINT');
  writeFileSync(join(cwd, 'sent'), '');
  expect((await lines.next()).value).toBeUndefined();
  await exited;
});
