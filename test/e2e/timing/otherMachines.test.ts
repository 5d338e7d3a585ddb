// Where time went, on imitations of machines that are slow, go to sleep, or have no samples of the launcher.

import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { timeByState } from '../../../src/analysis/account/threadStates.ts';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { summarizeTrace } from '../../../src/analysis/summary/summary.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { spanCode } from '../../../src/model/codes.ts';
import { realThresholds } from '../../support/anySpeed.ts';
import { startDirectly } from '../support/directRun.ts';
import { recordSource } from '../support/record.ts';
import { makeFolder, programs } from '../support/runs.ts';

it('without samples of the launcher and without the addon, a call that waits is not on a CPU', async () => {
  const file = join(makeFolder(), 'app.cjs');
  const wait = `require('child_process').execFileSync(process.execPath, ['-e', 'setTimeout(() => {}, 600)'])`;
  writeFileSync(file, `setTimeout(() => ${wait}, 150);`);
  const trace = await startDirectly(process.execPath, file, { level: 'full', writeMode: 'buffered', thresholds: realThresholds }).trace;
  const times = timeByState(trace, 0, 0, Infinity);
  expect(observationsOf(trace, 'syncChild').map(({ name }) => name)).toEqual([expect.stringMatching(/^execFileSync node/)]);
  expect(times.offCpu).toBeGreaterThan(300e6);
  expect(times.blocked).toBe(0);
});

it('only the first call of fetch is recorded as loading', async () => {
  const { trace } = await recordSource('app.mjs', "await fetch('data:,a'); await fetch('data:,b');");
  expect(observationsOf(loadTrace(trace).trace, 'nodeLoading')).toHaveLength(1);
});

it('the samples of a stall show that Node.js loads another part of itself', async () => {
  // While it is loaded, undici asks for its dispatcher. The getter makes that as slow as a slow machine would.
  const source = `const get = new Function('for (const end = Date.now() + 300; Date.now() < end; );');
for (const version of [1, 2]) Object.defineProperty(globalThis, Symbol.for('undici.globalDispatcher.' + version), { get, configurable: true });
setTimeout(() => new Headers(), 20);`;
  const { trace } = await recordSource('app.cjs', source, [], { thresholds: realThresholds });
  expect(observationsOf(loadTrace(trace).trace, 'nodeLoading')).not.toEqual([]);
});

const compiler = ['cc', 'gcc', 'clang'].find((name) => spawnSync(name, ['--version']).status === 0);

it.runIf(process.platform === 'linux' && compiler !== undefined).each(['full', 'watch'])(
  'the sleep of a laptop is a stop, at level %s',
  async (level) => {
    const library = join(makeFolder(), 'sleepingClock.so');
    execFileSync(compiler, ['-shared', '-fPIC', '-o', library, join(programs, 'platforms/sleepingClock.c')]);
    const source = `const pause = () => new Promise((resolve) => setTimeout(resolve, 20));
await pause();
const asleep = pause();
process.env.SLEPT_SECONDS = 3600;
await asleep;
await pause();`;
    const ending = await recordSource('app.mjs', source, ['--level', level], {
      env: { ...process.env, LD_PRELOAD: library },
      thresholds: realThresholds,
    });
    const { trace } = loadTrace(ending.trace);
    const { spans } = trace;
    expect(summarizeTrace(trace).functions.filter(({ readyNs }) => readyNs > 3500e9)).toEqual([]);
    const long = [...spans.kind].filter((_, span) => spans.endNs.at(span) - spans.startNs.at(span) > 3500e9);
    expect(long).toContain(spanCode.stopped);
    expect(long).not.toContain(spanCode.stall);
  },
);
