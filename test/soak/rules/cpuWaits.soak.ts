// Compares the share in which busy workers have waited for a CPU with the figure that the kernel gives to each of them.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { timeByState } from '../../../src/analysis/account/threadStates.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { commandLine, type Soak, type SoakResult, watchRun } from '../soak.ts';

const maxError = 0.05;

const program = `import { readFileSync, writeSync } from 'node:fs';
import { isMainThread, threadId, Worker } from 'node:worker_threads';
const read = () => [Number(process.hrtime.bigint()), Number(readFileSync('/proc/thread-self/schedstat', 'utf8').split(' ')[1])];
if (isMainThread) for (let at = 0; at < Number(process.argv[2]); at++) new Worker(import.meta.filename);
else {
  performance.mark('begin ' + threadId);
  const before = read();
  for (const end = performance.now() + 3000; performance.now() < end; );
  const after = read();
  performance.mark('end ' + threadId);
  writeSync(1, JSON.stringify([threadId, (after[1] - before[1]) / (after[0] - before[0])]) + '\\n');
}`;

export const soak: Soak = async function* () {
  if (process.platform !== 'linux') return;
  const folder = mkdtempSync(join(tmpdir(), 'cpuWaits-'));
  try {
    writeFileSync(join(folder, 'app.mjs'), program);
    for (const level of ['full', 'watch']) for (const workers of [1, 2, 8]) yield await compare(folder, level, workers);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};

async function compare(folder: string, level: string, workers: number): Promise<SoakResult> {
  const out = join(folder, `${level}-${workers}.ctrace`);
  const args = [commandLine, 'run', '--quiet', '--level', level, '--out', out, join(folder, 'app.mjs'), String(workers)];
  const lines = (await watchRun(process.execPath, args)).stdout.trim().split('\n');
  const { trace } = loadTrace(out);
  const timeOf = (mark: string) => trace.events.timeNs.at([...trace.events.name].indexOf(trace.strings.indexOf(mark)));
  const shares = lines.map((line) => {
    const [id, kernel] = JSON.parse(line);
    const [thread, fromNs, toNs] = [trace.threads.findIndex(({ threadId }) => threadId === id), timeOf(`begin ${id}`), timeOf(`end ${id}`)];
    return { kernel, error: Math.abs(timeByState(trace, thread, fromNs, toNs).cpuWait / (toNs - fromNs) - kernel) };
  });
  const [worst] = shares.sort((a, b) => b.error - a.error);
  return {
    text: `${workers} at level ${level}: the kernel says ${(worst.kernel * 100).toFixed(1)}%, and the error is ${(worst.error * 100).toFixed(1)} points`,
    hasPassed: shares.length === workers && shares.every(({ error }) => error <= maxError),
  };
}
