// Gives the scheduler and the variables of the run to child processes and workers that have an environment of their own.

import { dirname } from 'node:path';
import type { WorkerOptions } from 'node:worker_threads';
import { withoutPreload, withPreload } from '../../model/contract/nodeOptions.ts';
import { startedByUserVariable } from '../../model/schedule/contract.ts';
import { refusesScheduler } from '../../model/schedule/unseenPrograms.ts';
import { intercept, interceptNew } from '../../tracer/base/patch.ts';
import type { Internals, Methods } from '../internals.ts';

/** The options of the native calls that start a process. */
export interface Spawned {
  readonly file: string;
  /** The first one is the name of the program. */
  readonly args: readonly string[];
  readonly cwd: string | undefined;
  readonly envPairs: string[];
}

export interface Inheritance {
  /** The path of the built scheduler. */
  readonly scheduler: string;
  /** A child keeps its own value of such a variable, because it may belong to another exploration. */
  readonly variables: NodeJS.ProcessEnv;
}

/** `mayStart` can change `envPairs`. If it returns false, the start fails with EACCES. */
export function beforeSpawn({ binding }: Internals, mayStart: (spawned: Spawned) => boolean): void {
  const watch = (owner: object, refuse: () => unknown): unknown =>
    intercept(owner, 'spawn', (spawn, self, given) => {
      // Newer Node.js versions pass separate arguments instead of options.
      const [file, args, cwd, envPairs] = given;
      const spawned = (typeof file === 'object' ? file : { file, args, cwd, envPairs }) as Spawned;
      const isValid = Array.isArray(spawned.envPairs) && Array.isArray(spawned.args);
      if (!isValid || mayStart(spawned)) return Reflect.apply(spawn, self, given);
      return refuse();
    });
  const error = binding('uv').UV_EACCES;
  watch((binding('process_wrap').Process as Methods).prototype as object, () => error);
  watch(binding('spawn_sync'), () => ({ error, status: null, signal: null, output: null, pid: 0 }));
}

export function commandOf({ file, args }: Spawned): readonly string[] {
  return [file, ...args.slice(1)].map(String);
}

export function environmentOf({ envPairs }: Spawned): NodeJS.ProcessEnv {
  return Object.fromEntries(envPairs.map((pair) => [pair.slice(0, pair.indexOf('=', 1)), pair.slice(pair.indexOf('=', 1) + 1)]));
}

export function passToProcess(spawned: Spawned, inheritance: Inheritance, isStartedByUser: boolean): void {
  // The tracer starts scripts of its own, which are beside the scheduler.
  if (dirname(String(spawned.args[1])) === dirname(inheritance.scheduler)) return;
  const given = environmentOf(spawned);
  const missing = findMissing(given, inheritance);
  const options = given.NODE_OPTIONS ?? '';
  if (refusesScheduler(commandOf(spawned), options)) missing.NODE_OPTIONS = withoutPreload(options, inheritance.scheduler) ?? options;
  if (isStartedByUser) missing[startedByUserVariable] = '1';
  spawned.envPairs.length = 0;
  for (const [name, value] of Object.entries({ ...given, ...missing })) spawned.envPairs.push(`${name}=${value}`);
}

export function passToWorkers(inheritance: Inheritance): void {
  const threads = process.getBuiltinModule('node:worker_threads');
  interceptNew(threads, 'Worker', (Class, [file, options], newTarget) =>
    Reflect.construct(Class, [file, withScheduler(options as WorkerOptions | undefined, inheritance)], newTarget),
  );
}

/** A worker with its own `env` or `execArgv` reads its preloads from its environment, instead of inheriting them. */
export function withScheduler(options: WorkerOptions | undefined, inheritance: Inheritance): WorkerOptions | undefined {
  const env = options?.env ?? process.env;
  if (typeof env !== 'object') return options;
  const missing = findMissing(env, inheritance);
  const inheritsPreloads = !options?.env && !options?.execArgv;
  const isComplete = Object.keys(missing).every((name) => name === 'NODE_OPTIONS' && inheritsPreloads);
  return isComplete ? options : { ...options, env: { ...env, ...missing } };
}

function findMissing(given: NodeJS.ProcessEnv, { scheduler, variables }: Inheritance): NodeJS.ProcessEnv {
  const missing = Object.fromEntries(Object.entries(variables).filter(([name, value]) => value !== undefined && given[name] === undefined));
  const options = String(given.NODE_OPTIONS ?? '');
  const isOfOtherRun = Object.entries(variables).some(([name, value]) => (given[name] ?? value) !== value);
  if (!isOfOtherRun && withoutPreload(options, scheduler) === undefined) missing.NODE_OPTIONS = withPreload(options, scheduler);
  return missing;
}
