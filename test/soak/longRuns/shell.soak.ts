// Records a minute of HTTP load. The shell must come back within two seconds after the program has ended. Needs a quiet machine.

import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commandLine, type SoakResult, watchRun, workloads } from '../soak.ts';

const seconds = process.env.SOAK_SECONDS ?? '60';
const maxWaitMs = 2000;
const msPerTick = 10;

/** CPU time of all threads of a process, without its children; 0 if /proc does not have it. */
function cpuMsOf(pid: number): number {
  try {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1)!.split(' ');
    return (Number(fields[11]) + Number(fields[12])) * msPerTick;
  } catch {
    return 0;
  }
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-soak-'));
  const trace = join(folder, 'run.ctrace');
  const args = [commandLine, 'run', '--out', trace, join(workloads, 'httpLoad.mjs'), seconds];
  let endedMs = Number.NaN;
  let cpuMs = 0;
  let timer: NodeJS.Timeout | undefined;
  try {
    const { stdout, code } = await watchRun(process.execPath, args, (launcher) => {
      launcher.stdout!.once('data', () => {
        endedMs = performance.now();
        const beforeMs = cpuMsOf(launcher.pid!);
        timer = setInterval(() => {
          cpuMs = Math.max(cpuMs, cpuMsOf(launcher.pid!) - beforeMs);
        }, msPerTick);
      });
    });
    const waitMs = performance.now() - endedMs;
    yield { text: `${stdout.trim()} requests in ${seconds} s, ${(statSync(trace).size / 1e6).toFixed(0)} MB`, hasPassed: code === 0 };
    yield {
      text: `shell back after ${waitMs.toFixed(0)} ms of ${maxWaitMs} ms, with ${cpuMs} ms of CPU time`,
      hasPassed: waitMs <= maxWaitMs,
    };
  } finally {
    clearInterval(timer);
    rmSync(folder, { recursive: true, force: true });
  }
}
