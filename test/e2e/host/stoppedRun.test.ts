// Stopping a run ends its processes, and no others.

import { spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { lifelineOf } from '../../../src/host/launch/lifeline.ts';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { recordRuleProgram } from '../../support/recordRuleProgram.ts';
import { makeFolder } from '../support/runs.ts';

it('a stopped run ends its child without an environment, but no other child of its launcher', async () => {
  const idle = ['-e', 'setInterval(() => {}, 1e6)'];
  const other = spawn(process.execPath, idle, { stdio: 'ignore' });
  onTestFinished(() => void other.kill());
  const start = `require('node:child_process').spawn(process.execPath, ${JSON.stringify(idle)}, { env: {}, detached: true })`;
  const [folder, stop] = [makeFolder(), new AbortController()];
  writeFileSync(join(folder, 'app.cjs'), `console.log(String(${start}.pid));`);
  let child = 0;
  const onOutput = (text: string) => {
    child ||= Number(text);
    stop.abort();
  };
  await recordRuleProgram('app.cjs', folder, { folder, lifeline: lifelineOf(stop.signal), onOutput });
  expect([child > 0, isRunning(child), isRunning(other.pid!)]).toEqual([true, false, true]);
});
