// An installation without the native addon: what it says about a stopped program is true.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { criticalPath } from '../../../src/analysis/path/criticalPath.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { longWaitNs } from '../../../src/analysis/waitGraph/overdue.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { exportNdjson } from '../../../src/interchange/ndjson.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { byEffort, onlyThorough } from '../../support/thorough.ts';
import { makeFolder } from '../support/runs.ts';
import { installWithoutAddon } from '../support/withoutAddon.ts';

/** The timer is open long enough to be blamed. `stop` has the program killed from outside a second later. */
const start = `import { writeSync } from 'node:fs';
  const pause = (ms) => new Promise((resume) => setTimeout(resume, ms));
  const stop = () => writeSync(1, String(process.pid));\n`;

async function recordUntilKilled(source: string, level: string): Promise<Trace> {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.mjs'), start + source);
  const args = [installWithoutAddon(), 'run', '--quiet', '--level', level, '--out', 'a.ctrace', 'app.mjs'];
  const child = spawn(process.execPath, args, { cwd, stdio: ['ignore', 'pipe', 'inherit'] });
  const [pid] = await once(child.stdout, 'data');
  // Shorter waits are not reported, and a later end changes nothing.
  await setTimeout(longWaitNs / 1e6);
  process.kill(Number(pid), 'SIGKILL');
  await once(child, 'close');
  return loadTrace(join(cwd, 'a.ctrace')).trace;
}

const messagesOf = (trace: Trace): readonly string[] => collectFindings(trace).map(({ message }) => translateText(message));

const loops = [
  ['after an await', 'async function main() { await pause(200); stop(); for (;;); } await main();'],
  ...onlyThorough(
    ['in a timer', 'setTimeout(() => {}, 1e6); setTimeout(() => { stop(); for (;;); }, 200);'],
    ['at the top level', 'setInterval(() => {}, 100); stop(); for (;;);'],
    // It asks to be stopped only after many rounds, because a busy machine may hardly run it afterwards.
    [
      'of awaits',
      `async function main() {
        await pause(200);
        for (let [round, dueMs] = [0, Date.now() + 3000]; ; round++) {
          await 0;
          for (let i = 0; i < 1e5; i++);
          if (round > 5000 && Date.now() > dueMs) [dueMs] = [Infinity, stop()];
        }
      }
      await main();`,
    ],
  ),
];
const levels = byEffort(['full'], ['full', 'watch']);

it.each(levels.flatMap((level) => loops.map(([name, source]) => ({ name, source, level }))))(
  'an endless loop $name is reported as a blocked event loop, and not as a wait, at level $level',
  async ({ name, source, level }) => {
    const trace = await recordUntilKilled(source, level);
    // Only the records of awaits show a line.
    const message =
      name === 'of awaits' && level === 'full'
        ? /^main kept timers and I\/O from running for .* this line ran again without yielding to the event loop\.$/
        : /^The event loop had not run for .* when the process was stopped\.$/;
    expect(messagesOf(trace)).toEqual([expect.stringMatching(message)]);
    // That loop has records, so its path goes on. No wait explains the time of the others.
    if (name === 'of awaits') return;
    const loop = Array.from(exportNdjson(trace), (line) => JSON.parse(line)).findLast(({ kind }) => kind === 'gap');
    expect(Math.max(0, ...Array.from(criticalPath(trace), ({ endNs }) => endNs))).toBeLessThanOrEqual(Math.ceil(loop.startNs + 0.5));
  },
);

it.each(onlyThorough('full'))('a loop in a worker is not blamed on its timer, at level %s', async (level) => {
  const trace = await recordUntilKilled(
    `import { isMainThread, Worker } from 'node:worker_threads';
    async function work() { await pause(600); stop(); for (;;); }
    if (isMainThread) new Worker(import.meta.filename); else await work();`,
    level,
  );
  expect(messagesOf(trace)).toEqual([expect.stringContaining('kept open by a worker')]);
  expect(trace.header.gaps).toEqual([expect.stringMatching(/^Thread 1 .* may have been blocked/)]);
});

it.each(onlyThorough('full'))('a program that waits has lost nothing, and its timer is reported, at level %s', async (level) => {
  const trace = await recordUntilKilled('async function main() { stop(); await pause(1e6); } await main();', level);
  expect([messagesOf(trace), trace.header.gaps]).toEqual([[expect.stringContaining('kept open by a timeout')], []]);
});
