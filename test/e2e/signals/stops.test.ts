// A signal has the same effect on a traced program as on one that runs alone, and a heap snapshot harms nothing.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { observationsOf } from '../../../src/analysis/observations.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { isFatalFor } from '../../../src/host/launch/fatalSignals.ts';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { valueOrNull } from '../../../src/host/valueOrNull.ts';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { waitTimeoutMs } from '../../support/timeouts.ts';
import { recordSource } from '../support/record.ts';
import { commandLine, makeFolder, programs } from '../support/runs.ts';

const node = process.execPath;

/** Sends the signal when the program is in its state, and returns what has happened after that. */
async function stop(launch, signal, state, hasHandler) {
  const cwd = makeFolder();
  const command = [...launch, join(programs, 'harm/stopped.cjs'), state, hasHandler ? signal : ''];
  const child = spawn('sh', ['-c', 'ulimit -c 0; exec "$@"', 'sh', ...command], { cwd, stdio: ['ignore', 'pipe', 'ignore'] });
  const closed = once(child, 'close');
  const pid = Number(String((await once(child.stdout, 'data'))[0]));
  let output = '';
  child.stdout.on('data', (text) => {
    output += text;
  });
  const status = () => valueOrNull(() => readFileSync(`/proc/${pid}/status`, 'utf8')) ?? 'State:\tZ';
  const until = (pattern) => vi.waitFor(() => expect(status()).toMatch(pattern), { timeout: waitTimeoutMs, interval: 5 });
  if (state !== 'computing') await until(/State:\tS/);
  process.kill(pid, signal);
  // A worker runs on until the main thread has a CPU for the signal, also in Node.js alone. A snapshot would start its reader by then.
  const hasChild = () => Boolean(valueOrNull(() => readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')));
  if (state.endsWith('worker'))
    await vi.waitUntil(() => /State:\t[ZX]/.test(status()) || hasChild(), { timeout: waitTimeoutMs, interval: 5 });
  writeFileSync(join(cwd, 'sent'), '');
  return { ended: await closed, output };
}

const states = ['idle', 'computing', 'sleeping', 'spawning'];
const withOtherCode = [
  ['SIGTERM', 'idle beside a worker', false],
  ['SIGINT', 'idle with async hooks', false],
];
const table = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR2', 'SIGALRM', 'SIGKILL'].flatMap((signal) =>
  states.flatMap((state) => (signal === 'SIGKILL' ? [false] : [false, true]).map((hasHandler) => [signal, state, hasHandler])),
);
const sample = [
  ['SIGINT', 'idle', false],
  ['SIGTERM', 'computing', false],
  ['SIGINT', 'spawning', false],
  ['SIGTERM', 'idle', true],
];

describe.each(nodes)('under Node $version', ({ path }) => {
  it.concurrent.each([...byEffort(sample, path === node ? table : sample), ...withOtherCode])(
    '%s has its usual effect on a program that is %s (handler: %s)',
    async (...row) => {
      const expected = row[2] ? await stop([path], ...row) : { ended: [null, row[0]], output: '' };
      expect(await stop([node, commandLine, 'run', '--quiet', ...(path === node ? [] : ['--node', path])], ...row)).toEqual(expected);
    },
  );
});

it('there is no snapshot if its memory is not free, and the report says so', async () => {
  const source = `const binding = process.binding('fs');
const { readFileUtf8 } = binding;
binding.readFileUtf8 = (path, flags) => (path === '/proc/meminfo' ? 'MemAvailable: 9000 kB' : readFileUtf8(path, flags));
void (async () => await new Promise(() => {}))();`;
  const { trace } = loadTrace((await recordSource('app.cjs', source, ['--level', 'full'], { takesHeapSnapshot: true })).trace);
  expect(observationsOf(trace, 'holder')).toEqual([]);
  expect(createCheckReport(trace, null).leftNotes).toEqual([expect.stringMatching(/needs [\d.]+\sMB more memory than is free/)]);
});

it('a stop has no snapshot while a child runs, which may end only with its parent', async () => {
  const trace = join(makeFolder(), 'run.ctrace');
  await stop([node, commandLine, 'run', '--quiet', '--out', trace], 'SIGTERM', 'idle beside a child', false);
  expect(observationsOf(loadTrace(trace).trace, 'stopSignalled')).toEqual([]);
});

it('the launcher forwards a signal without any wait, unless the program listens for it', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'app.cjs'), "process.on('SIGINT', () => {}).on('SIGHUP', () => {}).stdin.resume(); console.log(process.pid);");
  // With this preload, a timer that the launcher sets for the signal never fires.
  writeFileSync(
    join(cwd, 'frozen.cjs'),
    `const { setTimeout } = globalThis;
process.prependListener('SIGTERM', () => { globalThis.setTimeout = (call) => setTimeout(call, 1e9); setImmediate(() => { globalThis.setTimeout = setTimeout; }); });`,
  );
  const launcher = spawn(node, ['-r', './frozen.cjs', commandLine, 'run', '--quiet', '--out', 'run.ctrace', 'app.cjs'], { cwd });
  onTestFinished(() => void launcher.kill('SIGKILL'));
  const pid = Number(String((await once(launcher.stdout, 'data'))[0]));
  const fatal = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'].filter((signal) => isFatalFor(pid, signal, join(cwd, 'run.ctrace-run')));
  expect(fatal).toEqual(['SIGTERM', 'SIGQUIT']);
  launcher.kill('SIGTERM');
  await expect.poll(() => isRunning(pid)).toBe(false);
});
