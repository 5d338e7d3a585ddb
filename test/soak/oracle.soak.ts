// Compares the times and the order in the traces of generated programs with their own logs, on one core and with random pauses.
//
// ORACLE_RUNS is the number of programs, and SOAK_SEED the seed of the first. It needs Linux, for `taskset` and /proc.

import type { ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { judge, type Verdict } from '../support/oracle/judge.ts';
import { preparePlan, readLog } from '../support/oracle/logs.ts';
import { generatePlan, type Plan } from '../support/oracle/plan.ts';
import { commandLine, type Soak, type SoakResult, watchRun } from './soak.ts';

const runs = Number(process.env.ORACLE_RUNS ?? 200);
const firstSeed = Number(process.env.SOAK_SEED ?? randomInt(1e9));
const maxActors = 8;

export const soak: Soak = async function* (): AsyncGenerator<SoakResult, void> {
  const verdicts: Verdict[] = [];
  for (let seed = firstSeed; seed < firstSeed + runs; seed++) {
    const folder = realpathSync(mkdtempSync(join(tmpdir(), 'oracle-')));
    const verdict = await runPlan(generatePlan(seed, maxActors), folder);
    verdicts.push(verdict);
    if (verdict.problems.length === 0) rmSync(folder, { recursive: true });
    else yield { text: `seed ${seed}, kept in ${folder}: ${verdict.problems.join('; ')}`, hasPassed: false };
  }
  const sum = (field: Exclude<keyof Verdict, 'problems'>): number => verdicts.reduce((total, verdict) => total + verdict[field], 0);
  const counts = `${sum('steps')} steps, ${sum('interrupted')} interrupted sends, ${sum('bounds')} bounds, ${sum('cut')} threads with stated losses`;
  yield { text: `${runs} programs from SOAK_SEED=${firstSeed}: ${counts}`, hasPassed: sum('steps') > 0 };
};

async function runPlan(plan: Plan, folder: string): Promise<Verdict> {
  const trace = join(folder, 'run.ctrace');
  const core = /Cpus_allowed_list:\s*(\d+)/.exec(readFileSync('/proc/self/status', 'utf8'))![1];
  const command = [process.execPath, commandLine, 'run', '--quiet', '--out', trace, ...preparePlan(plan, folder)];
  let pausing: Promise<void> | undefined;
  // The shell discards the stack of a planned error.
  await watchRun('sh', ['-c', 'exec "$@" 2>/dev/null', 'sh', 'taskset', '-c', core, ...command], (launcher) => {
    pausing = pauseAtRandom(launcher, plan, folder);
  });
  await pausing;
  return judge(plan, folder, trace);
}

async function pauseAtRandom(launcher: ChildProcess, { actors }: Plan, folder: string): Promise<void> {
  while (launcher.exitCode === null && launcher.signalCode === null) {
    await sleep(randomInt(60));
    const pid = readLog(folder, randomInt(actors.length)).steps[0]?.pid;
    if (pid === undefined || !signalActor(pid, folder, 'SIGSTOP')) continue;
    await sleep(randomInt(30) === 0 ? 1000 : randomInt(50));
    signalActor(pid, folder, 'SIGCONT');
  }
}

/** The process may have ended, so its arguments must still name the folder of this run. */
function signalActor(pid: number, folder: string, signal: NodeJS.Signals): boolean {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').includes(folder) && process.kill(pid, signal);
  } catch {
    return false;
  }
}
