// Starts a program, and reports on it while it runs.

import { once } from 'node:events';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { type CheckReport, createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { lifelineOf } from '../../../src/host/launch/lifeline.ts';
import { readRunUntilNow } from '../../../src/host/runFolder/present.ts';
import { startCommandLine } from '../../../src/host/system/commandLineProcess.ts';
import { loadTrace, replayRun } from '../../../src/host/traces/loadTrace.ts';
import { OpenTrace } from '../../../src/viewmodel/openTrace.ts';
import { recordRuleProgram, variablesOf } from '../../support/recordRuleProgram.ts';
import { commandLine, makeFolder, programs } from './runs.ts';

export const patiently = { timeout: 90_000, interval: 400 };

export function start(program: string) {
  const cwd = makeFolder();
  const { child, cut } = startCommandLine(
    process.execPath,
    // The snapshot of a stop is expensive, and stoppedRuns.test.ts has its tests.
    [commandLine, 'run', '--quiet', '--no-heap-snapshot', '--out', 'run.ctrace', program],
    cwd,
    variablesOf(program),
  );
  for (const stream of [child.stdout, child.stderr]) stream!.resume();
  const closed = once(child, 'close');
  onTestFinished(async () => {
    cut();
    await closed;
  });
  return { child, cwd, closed, ...watch(cwd) };
}

/** Like `start`, with the launcher in this process. */
export function startRunning(name: string, variables: Record<string, string> = {}) {
  const [cwd, stopping] = [makeFolder(), new AbortController()];
  const ended = recordRuleProgram(name, cwd, {
    folder: join(programs, 'running'),
    environment: { ...process.env, ...variables },
    takesHeapSnapshot: false,
    lifeline: lifelineOf(stopping.signal),
  });
  const end = async (): Promise<string> => {
    stopping.abort();
    return ended;
  };
  onTestFinished(async () => void (await end()));
  const stop = async () => new OpenTrace(loadTrace(await end()).trace, { numbering: '', isPartial: false, damage: null });
  return { ...watch(cwd), stop };
}

function watch(cwd: string) {
  const folder = join(cwd, 'run.ctrace-run');
  return { folder, report: (): CheckReport => createCheckReport(replayRun(folder, readRunUntilNow(folder)), null) };
}

export const withoutTimes = (text: string): string => text.replaceAll(/[\d.]+ m?s\b/g, '…');
export const waits = ({ waiting = [] }: CheckReport, isIdle: boolean): readonly string[] =>
  waiting.flatMap(({ message, mayBeIdle }) => (mayBeIdle === isIdle ? [withoutTimes(message)] : [])).sort();
