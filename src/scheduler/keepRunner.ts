// Keeps the main process of Vitest for further runs of a search, because loading Vitest and Vite is half of a run.
//
// Only the loaded packages are kept. Each run evaluates Vitest's command line again, which reads the configuration, compiles the files,
// starts fresh test processes and prints its report as it did the first time:
//
//   run 1 → nothing left to do → pause: a mark on stdout and stderr → SIGUSR2 from the search → run 2 → …
//
// If a run may have left something behind, the process does not pause, and exits as it always does. The search then starts another one.

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import type { Server } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { isMainThread } from 'node:worker_threads';
import { contentKey } from '../model/contentKey.ts';
import { startedByUserVariable } from '../model/schedule/contract.ts';
import { runnerScript } from '../model/schedule/keptRunner.ts';
import { intercept } from '../tracer/base/patch.ts';
import { beforeSpawn } from './children/passOn.ts';
import type { Internals } from './internals.ts';
import { openSharedLog } from './sharedLog.ts';
import { pause, rememberProcess } from './warm/pause.ts';

/** The id of a process that has run user code, or the fact that such a process has started another one, which could outlive the run. */
type Use = number | 'child';

const usesFileName = 'uses.jsonl';

/** Call it when a thread starts to run user code. */
export function logUses(internals: Internals, folder: string): void {
  const log = openSharedLog<Use>(internals, join(folder, usesFileName));
  log(process.pid);
  beforeSpawn(internals, () => {
    log('child');
    return true;
  });
}

/** Does nothing unless this is the main thread of the Vitest that the search has started. */
export function keepRunner(folder: string): void {
  const commandLine = findCommandLine();
  if (commandLine === undefined) return;

  const restore = rememberProcess();
  const clearTimers = trackTimers();
  const hasServer = watchListening();
  let runs = 1;
  const runAgain = (): void => {
    restore();
    process.once('beforeExit', onIdle);
    void import(`${pathToFileURL(commandLine)}?run=${++runs}`);
  };
  const onIdle = (code: number): void => {
    // Another listener may have more work for this run.
    const isOver = process.listenerCount('beforeExit') === 0;
    if (!isOver || hasServer() || !isUntouched(folder)) return;
    // They would never have fired. With one of them, Vitest ends a process that outlives its run.
    clearTimers();
    pauseRunner(folder, code, runAgain);
  };
  process.once('beforeExit', onIdle);
}

function findCommandLine(): string | undefined {
  const entry = process.argv[1];
  if (!isMainThread || process.env[startedByUserVariable] !== undefined || entry === undefined || !existsSync(entry)) return undefined;
  const script = realpathSync(entry);
  const commandLine = join(dirname(script), 'dist/cli.js');
  return basename(script) === runnerScript && existsSync(commandLine) ? commandLine : undefined;
}

/** Whether the tests have run, and only in processes of their own, unlike a global setup and a pool of threads. */
function isUntouched(folder: string): boolean {
  const path = join(folder, usesFileName);
  if (!existsSync(path)) return false;
  const uses = readFileSync(path, 'utf8').split('\n');
  const harmful: readonly Use[] = [process.pid, 'child'];
  return !harmful.some((use) => uses.includes(JSON.stringify(use)));
}

/** Returns whether a server of the configuration still listens, whose port the next run would need. */
function watchListening(): () => boolean {
  const servers = new Set<Server>();
  intercept<Server>(process.getBuiltinModule('node:net').Server.prototype, 'listen', (listen, server, args) => {
    servers.add(server);
    return Reflect.apply(listen, server, args);
  });
  return () => [...servers].some(({ listening }) => listening);
}

/** Returns the function that clears all timers so far. */
function trackTimers(): () => void {
  const timers = new Set<NodeJS.Timeout>();
  for (const name of ['setTimeout', 'setInterval'])
    intercept(globalThis, name, (start, self, args) => {
      const timer = Reflect.apply(start, self, args) as NodeJS.Timeout;
      timers.add(timer);
      return timer;
    });
  return () => {
    for (const timer of timers) clearTimeout(timer);
    timers.clear();
  };
}

function pauseRunner(folder: string, code: number, resume: () => void): void {
  const keepAlive = setInterval(() => undefined, 2 ** 30);
  const surroundings = contentKey(JSON.stringify([process.cwd(), Object.entries(process.env).sort()]));
  pause(folder, { code, surroundings }, () => {
    clearInterval(keepAlive);
    resume();
  });
}
