// Passes identity and time on to child processes and workers, and counts the time of synchronous waits for them.

import { getEnvironmentData, isMainThread, setEnvironmentData } from 'node:worker_threads';
import { intercept, type Method } from '../../tracer/base/patch.ts';
import type { Internals, Methods } from '../internals.ts';
import type { LoopParts } from '../loop/phases.ts';
import { realMs } from '../virtualTime.ts';
import type { Resources } from './resources.ts';

/** What a scheduled thread passes to the processes and workers that it starts. */
export interface Parent {
  /** The thread and the operation that started the child. */
  readonly origin: string;
  /** How far the parent's clock is ahead of real time. */
  readonly aheadMs: number;
}

const parentVariable = 'TRACE_CONCURRENCY_PARENT';

export function takeParent(): Parent | undefined {
  const text = isMainThread ? process.env[parentVariable] : getEnvironmentData(parentVariable);
  if (isMainThread) delete process.env[parentVariable];
  return typeof text === 'string' ? (JSON.parse(text) as Parent) : undefined;
}

export function informChildren({ binding }: Internals, resources: Resources, describe: (operation: string) => Parent): void {
  resources.onCreate((_resource, { type, operation }) => {
    // The constructor copies the environment data afterwards.
    if (type === 'WORKER') setEnvironmentData(parentVariable, JSON.stringify(describe(operation.id)));
  });
  intercept((binding('process_wrap').Process as Methods).prototype as object, 'spawn', (spawn, handle, args) => {
    // Newer Node.js versions pass separate arguments instead of options: file, args, cwd, environment, …
    const pairs = typeof args[0] === 'object' ? (args[0] as Methods).envPairs : args[3];
    if (Array.isArray(pairs)) pairs.push(`${parentVariable}=${JSON.stringify(describe(resources.get(handle)?.operation.id ?? ''))}`);
    return Reflect.apply(spawn, handle, args);
  });
}

/** @param recordedMs - in a replay: when the wait has returned */
export function countSynchronousWaits({ binding }: Internals, { time, steps }: LoopParts, recordedMs: () => number | undefined): void {
  const measure = (wait: Method, self: object, args: unknown[]): unknown => {
    const startMs = realMs();
    const result = Reflect.apply(wait, self, args);
    time.advanceTo(recordedMs() ?? time.nowMs + (result === 'timed-out' ? Math.max(0, Number(args[3])) : realMs() - startMs));
    steps.logReturn();
    return result;
  };
  intercept(binding('spawn_sync'), 'spawn', measure);
  intercept(Atomics, 'wait', measure);
}
