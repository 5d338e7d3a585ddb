// A minimal implementation of the probes that knows which task runs, and a way to run a program with it.

import { runtimeGlobal } from '../../../src/model/contract/launch.ts';
import { disposalProbes } from '../../../src/tracer/features/probes/disposalProbes.ts';

export interface TaskModel {
  /** The functions that instrumented code calls. */
  readonly runtime: Readonly<Record<string, unknown>>;
  /** The task that runs according to the probes; 0 during a reaction or a callback. */
  current(): number;
  /** Adds a mistake if another task runs according to the probes. */
  same(task: number): void;
  readonly mistakes: string[];
}

/** The first slice of a task runs inside its caller, which continues after the first suspension. Later slices have no caller. */
export function createTaskModel(): TaskModel {
  const callers: number[] = [0, 0];
  const mistakes: string[] = [];
  let current = 1;
  const leave = (task: number): void => {
    current = callers[task];
    callers[task] = 0;
  };
  const suspend = (task: number, _site: number, value: unknown): unknown => {
    if (current !== task) mistakes.push(`task ${task} suspended while ${current} ran`);
    leave(task);
    return value;
  };
  const resume = (task: number, value: unknown): unknown => {
    current = task;
    return value;
  };
  const enter = (): number => {
    callers.push(current);
    current = callers.length - 1;
    return current;
  };
  const runtime = {
    m: 1,
    U: disposalProbes,
    e: enter,
    b: enter,
    // When the body does not catch a rejection, no other probe comes before this one.
    x: leave,
    c: (): void => {},
    s: suspend,
    w: suspend,
    f: suspend,
    r: resume,
    q: resume,
    y: resume,
    t: (_task: number, value: unknown): unknown => value,
    Z: (): number => 0,
    L: <T>(_site: number, _promisesBefore: number, value: T): T => value,
    I: (site: number): number => site,
    J: (_site: number, value: unknown): unknown => value,
    j: (_site: number, value: unknown): unknown => value,
    E: (_site: number, _step: number, error: unknown): unknown => error,
    k: (_site: number, value: unknown): unknown => value,
    p: (_site: number, _mode: number, value: unknown): unknown => value,
    a: (value: unknown): unknown => value,
  };
  const same = (task: number): void => {
    if (current !== task) mistakes.push(`task ${task} runs, but the current task is ${current}`);
  };
  return { runtime, current: () => current, same, mistakes };
}

const maxLogLines = 2000;

/** Runs a source that defines `main`. Returns what it logs until all of its tasks have ended. */
export async function runProgram(source: string, model: TaskModel | null): Promise<readonly string[]> {
  const out: string[] = [];
  const log = (value: unknown): void => {
    if (out.push(String(value)) > maxLogLines) throw new Error('too many lines: the program does not end');
  };
  const later = (value: unknown): Promise<unknown> => Promise.resolve(value).then((same) => same);
  const tick = (value: unknown): Promise<unknown> => new Promise((resolve) => setImmediate(resolve, value));
  // biome-ignore lint/suspicious/noThenProperty: awaiting a foreign thenable is one of the cases
  const thenable = (value: unknown): object => ({ then: (resolve: (value: unknown) => void) => resolve(value) });
  const failure = (): Promise<never> => later(0).then(() => Promise.reject(new Error('rejected')));
  const resource = (): object => ({ [Symbol.asyncDispose]: async () => log('disposed') });
  async function* inner(): AsyncGenerator<number> {
    yield 1;
    await null;
  }
  const names = {
    ...{ log, later, tick, thenable, failure, resource, inner },
    at: (next: () => number): boolean => next() === 1,
    caught: (error: unknown): void => log(error instanceof Error ? error.message : error),
    current: model?.current ?? (() => 0),
    same: model?.same ?? ((): void => {}),
    [runtimeGlobal]: model?.runtime,
  };
  const ignore = (): void => {};
  process.on('unhandledRejection', ignore);
  const main = new Function(...Object.keys(names), `${source}\nreturn main();`) as (...values: readonly unknown[]) => Promise<unknown>;
  await main(...Object.values(names)).then(log, names.caught);
  for (let turn = 0; turn < 20; turn++) await tick(0);
  process.off('unhandledRejection', ignore);
  return out;
}
