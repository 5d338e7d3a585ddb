// Runs the command line for `record`, and stops its program. Its lifeline also does that if the caller ends or is killed.

import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { startWithLifeline } from '../../host/system/commandLineProcess.ts';
import { runnerVariables, withVariables } from '../../host/system/environment.ts';
import type { ScriptGuard } from '../../host/system/guards.ts';
import { launchVariable } from '../../model/contract/launch.ts';
import { installationIn } from '../installation.ts';
import type * as api from './api.ts';

interface LauncherEnding extends Pick<api.Recording, 'exitCode' | 'stdout' | 'stderr'> {
  /** Whether `timeoutMs` has run out before `signal` was aborted. */
  readonly isOverdue: boolean;
}

/** How long the last output of a launcher that has exited may take to arrive. */
const lastOutputMs = 250;

/** Resolves when the output has ended. `guard` waits for the launcher too. Rejects with the Node.js system error if that can't start. */
export async function runLauncher(
  out: string,
  command: readonly string[],
  options: api.RecordOptions,
  guard: ScriptGuard | undefined,
): Promise<LauncherEnding> {
  const { commandLine } = installationIn(__dirname);
  const args = [commandLine, 'run', '--quiet', '--level=full', `--out=${out}`, ...(options.variables ? ['--variables'] : []), ...command];
  const env = launcherEnvironment(options.env ?? process.env);
  const { child, cut } = startWithLifeline(process.execPath, args, { cwd: options.cwd, env, input: 'pipe', held: guard?.pipe ?? null });
  const stop = watchForStop(options);
  try {
    void stop.requested.then(cut);
    const exited = once(child, 'exit');
    const closed = new Promise((done) => child.once('close', done));
    const stdout = collect(child.stdout);
    const stderr = collect(child.stderr);
    child.stdin?.end();
    await exited;

    // The launcher has ended what the program has left. Only on Linux does it find every process, so another may keep the output open.
    await Promise.race([closed, stop.requested.then(waitForLastOutput)]);
    return { exitCode: child.exitCode, stdout: stdout.join(''), stderr: stderr.join(''), isOverdue: stop.isOverdue() };
  } finally {
    stop.release();
    for (const stream of child.stdio) stream?.destroy();
  }
}

/** Without what the caller has for its own children: the variables of its test runner, its coverage, and its tracer. */
function launcherEnvironment(given: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const own = Object.fromEntries(Object.entries(given).filter(([name]) => !runnerVariables.test(name)));
  // `spawn` would add NODE_V8_COVERAGE again if it were missing. A tracer leaves a child alone that has a launch variable of another run.
  return withVariables(own, { NODE_V8_COVERAGE: undefined, [launchVariable]: '{}' });
}

function watchForStop({ timeoutMs, signal }: api.RecordOptions): { requested: Promise<void>; isOverdue(): boolean; release(): void } {
  let isOverdue = false;
  let release = (): void => {};
  const requested = new Promise<void>((request) => {
    const stop = (isByTimer: boolean): void => {
      isOverdue = isByTimer;
      release();
      request();
    };
    const abort = (): void => stop(false);
    const timer = timeoutMs === undefined ? undefined : setTimeout(() => stop(true), timeoutMs).unref();
    signal?.addEventListener('abort', abort);
    release = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', abort);
    };
  });
  return { requested, isOverdue: () => isOverdue, release };
}

function collect(stream: Readable | null): readonly string[] {
  const parts: string[] = [];
  stream?.setEncoding('utf8').on('data', (text: string) => parts.push(text));
  return parts;
}

/** On a busy machine, the timer can be due before the streams were read. An immediate follows those reads. */
function waitForLastOutput(): Promise<void> {
  return new Promise((done) => setTimeout(() => setImmediate(done), lastOutputMs).unref());
}
