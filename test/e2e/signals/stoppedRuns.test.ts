// A run that is stopped ends by the signal of the stop, also if its heap snapshot outlasts the grace period.

import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, it } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { startCommandLine } from '../../../src/host/system/commandLineProcess.ts';
import { graceMs } from '../../../src/host/system/gracePeriod.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { longStopDelay, preload } from '../support/longLimits.ts';
import { commandLine, makeFolder } from '../support/runs.ts';
import { untilAsleep } from '../support/untilAsleep.ts';

// The launcher's clock runs only while the snapshot is held, and never faster than real time. So the snapshot outlasts the grace period by
// the same time on every machine.
const launcherClock = preload(`import { existsSync, rmSync } from 'node:fs';
let nowMs = 0;
performance.now = () => nowMs;
setInterval(() => {
  if (!existsSync('held')) return;
  nowMs += 50;
  if (nowMs > ${graceMs + 300}) rmSync('held');
}, 50).unref();`);
// The snapshot reaches its reader only after the grace period, and the reader must run all that time.
const waits = `const { prototype } = require('child_process').ChildProcess;
const { existsSync, writeFileSync } = require('fs');
const { spawn } = prototype;
prototype.spawn = function (options) {
  spawn.call(this, options);
  writeFileSync('held', '');
  const { write } = this.stdin;
  this.stdin.write = function (chunk) {
    while (existsSync('held')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
    return write.call(this, chunk);
  };
};
void (async () => await require('events').once(require('net').createServer().listen(0, '127.0.0.1'), 'close'))();
setTimeout(() => console.log(String(process.pid)), 1100);`;
// It ends only after its child, as npm does.
const launches = `require('child_process').fork('waits.cjs').on('exit', () => process.exit(143));
process.on('SIGTERM', () => {});`;

it.runIf(process.platform !== 'win32').concurrent.for([
  ['Stop Program', ['launches.cjs'], null, { code: 143, signal: null }],
  ['Ctrl+C for a cluster', ['--start', 'node waits.cjs; true'], 'SIGINT', { code: null, signal: 'SIGINT' }],
] as const)('%s waits for a slow heap snapshot', async ([, args, signal, ended], { onTestFinished }) => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'waits.cjs'), waits);
  writeFileSync(join(cwd, 'launches.cjs'), launches);
  const command = [launcherClock, longStopDelay, commandLine, 'run', '--quiet', '--out', 'run.ctrace', ...args];
  const { child, cut } = startCommandLine(process.execPath, command, cwd, {});
  onTestFinished(cut);
  child.stderr!.resume();
  // In a cluster, the line starts with the name of the node.
  const [line] = await once(createInterface(child.stdout!), 'line');
  await untilAsleep(Number(/\d+$/.exec(line)));
  if (signal === null) cut();
  else child.kill(signal);
  await once(child, 'exit');
  const { trace } = loadTrace(join(cwd, 'run.ctrace'));
  expect(trace.header.ended).toMatchObject(ended);
  expect(observationsOf(trace, 'heapSnapshot').map(({ outcome }) => outcome)).toEqual(['taken']);
});
