// Three tasks compute, and one makes a blocking call: the thread model decides who else has to wait.
// A task is a user-level thread. The operating system sees only kernel threads, which are worker threads in Node.js.

import { blockFor, blockUntil, createDelays } from '../faults.ts';
import { type History, historyOf, only, type Run, record } from '../history.ts';
import { atMost, blockStallsAll, blockStallsOnlyCaller, exactlyOnce } from '../laws.ts';
import { timeoutMs } from '../threads.ts';
import type { Introduction, Variant } from '../variant.ts';

export interface Model extends Introduction {
  /** Tasks to kernel threads. */
  readonly ratio: string;
  readonly kernelThreads: number;
  readonly moduleUrl: string;
  /** Calls `runStep` for all steps of all tasks. It can switch tasks only between steps. */
  schedule(run: Run): Promise<void>;
}

export const taskCount = 3;
export const stepCount = 3;

export function runStep(run: Run, model: Model, task: number, step: number): void {
  const job = task * stepCount + step;
  record(run, 'start', task, job);
  if (task === 0 && step === 1) callBlocking(run, model, task, job);
  else compute((run.isStory ? 25 : 2) + createDelays(run, job)() / 2);
  record(run, 'finish', task, job);
}

export function compute(durationMs: number): void {
  const endMs = performance.now() + durationMs;
  while (performance.now() < endMs);
}

function callBlocking(run: Run, model: Model, task: number, job: number): void {
  record(run, 'block', task, job);
  blockFor(run.isStory ? 300 : 30);
  // On a busy machine, the call lasts until the other kernel threads have had their turn.
  // If the model stalls them, it returns well before the watchdog ends the thread, and the law reports the stall.
  if (model.kernelThreads > 1) blockUntil(run, (history) => countUnaffected(history) === taskCount - 1, timeoutMs / 2);
  record(run, 'unblock', task, job);
}

/** Counts the tasks that finish their last step before the blocking call returns. */
export function countUnaffected(history: History): number {
  const end = history.findIndex(({ kind }) => kind === 'unblock');
  const before = end < 0 ? history : history.slice(0, end);
  return only(before, 'finish').filter(({ item }) => item % stepCount === stepCount - 1).length;
}

export function modelVariant(model: Model): Variant {
  const stalls = model.kernelThreads === 1;
  return {
    ...model,
    topic: 'models',
    sentences: { start: 'task {actor} runs', block: 'task {actor} blocks', unblock: 'task {actor} resumes' },
    laws: () => [exactlyOnce(taskCount * stepCount), atMost(model.kernelThreads), stalls ? blockStallsAll : blockStallsOnlyCaller],
    async execute(run) {
      await model.schedule(run);
      const measured = taskCount - countUnaffected(historyOf(run));
      return [{ quantity: 'tasks stalled by one blocking call', measured, expected: stalls ? `all = ${taskCount}` : 'the caller = 1' }];
    },
  };
}
