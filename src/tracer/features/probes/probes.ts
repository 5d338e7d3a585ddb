// The probes that instrumented source calls: their interface, and the global that holds them.

import { runtimeGlobal } from '../../../model/contract/launch.ts';
import type { FindOriginalColumn } from '../../../model/source/columnEdits.ts';
import type { StateProbes } from '../sharedState/stateProbes.ts';
import type { LockProbe } from '../synchronization/lockProbe.ts';
import type { CallbackProbes } from './callbackProbes.ts';
import { disposalProbes } from './disposalProbes.ts';

/** Task id of a thread's top-level code. */
export const rootTask = 1;

/** Called by instrumented source. The names have one letter to keep that source small. A probe that takes a value returns it. */
export interface Probes extends StateProbes, CallbackProbes {
  /** The body of a coroutine starts. @returns its task id */
  e(site: number): number;
  /** As {@link e}, if the next probe follows without measurable time. */
  b(site: number): number;
  /** The body ends. */
  x(task: number): void;
  /** The coroutine is about to end with an exception. */
  c(task: number): void;
  /** It is about to suspend at an `await` of `value`. */
  s<T>(task: number, site: number, value: T): T;
  /** As {@link s}, if `value` is the promise that a called coroutine has just returned. */
  w<T>(task: number, site: number, value: T): T;
  /** It resumes. */
  r<T>(task: number, value: T): T;
  /** As {@link r}, if the next probe follows without measurable time. */
  q<T>(task: number, value: T): T;
  /** It is about to return `value`. */
  t<T>(task: number, value: T): T;
  /** It is about to compute what it returns. @returns how many promises there are, for {@link L} */
  Z(): number;
  /** It has computed `value`, which can be a query. */
  L<T>(site: number, promisesBefore: number, value: T): T;
  /** A generator resumes because its caller requested the next value. */
  y<T>(task: number, value: T): T;
  /** A `for await` loop is about to iterate over `value`. */
  f<T>(task: number, site: number, value: T): T;
  /** A call has returned `value`, which is not awaited. */
  j<T>(site: number, value: T): T;
  /** A call starts whose promises no probe can receive. @returns `site` */
  I(site: number): number;
  /** That call has returned, and its promises are ignored. */
  J<T>(site: number, value: T): T;
  /** The next call may create a promise or an async resource. */
  k<T>(site: number, value: T): T;
  /** The next call combines `members` into one promise, as `Promise.all` does. `mode`: code in `aggregateModes`. */
  p<T>(site: number, mode: number, members: T): T;
  /** The call announced by {@link p} has returned `promise`. */
  a<T>(promise: T): T;
  /** A lock is requested, granted or released. `withObstacles` and `Listeners` add other kinds. */
  readonly l: LockProbe;
  readonly G?: GeneratorProbes;
  /** A synchronous function starts, in a project with `skipFiles`. */
  readonly H?: (site: number) => void;
  /** For the loops that another call can end: see loops/loopProbes.ts. */
  readonly loops?: object;
  /** For the code of libraries: see handoffs/libraryProbes.ts. */
  readonly Q?: object;
  /** Only with `--instances`: see instances/installInstances.ts. */
  readonly n?: object;
  /** Only with `--variables`: see values/valueProbes.ts. */
  readonly V?: object;
  /** For the scheduler, which reads the stacks of instrumented code. */
  readonly originalColumn?: FindOriginalColumn;
  /** Task id of the thread's top-level code, which has no variable for it. */
  readonly m: typeof rootTask;
}

/** Those of a synchronous generator. The task of a plain iterator is 0. `f` precedes a `yield*`, and `t` also the end of the body. */
export interface GeneratorProbes extends Pick<Probes, 's' | 'f' | 'y' | 't' | 'x'> {
  e(site: number, hasBareYield: number): number;
  /** A `catch` or `finally` block starts. */
  r(task: number): void;
}

/** Defines the global through which instrumented source calls the probes. `v` instruments code for `eval`: see loading/bundles.ts. */
export function installProbes(probes: Probes, v: ((code: string) => string) | undefined): void {
  Object.defineProperty(globalThis, runtimeGlobal, { value: Object.freeze({ ...probes, v, D: createDriver(probes), U: disposalProbes }) });
}

type StateMachine = Required<Pick<Iterator<unknown, unknown, unknown>, 'next' | 'throw'>>;

/** `D` wraps the state machine of an async function that was compiled to ES5: see transform/functions.ts. */
function createDriver(probes: Probes): (task: number, machine: StateMachine) => StateMachine {
  return (task, machine) => {
    let hasStarted = false;
    const step = (method: keyof StateMachine, value: unknown): IteratorResult<unknown> => {
      if (hasStarted) probes.r(task, value);
      hasStarted = true;
      let result: IteratorResult<unknown> | undefined;
      try {
        result = machine[method](value);
        if (result.done === true) probes.t(task, result.value);
        return result;
      } finally {
        if (result === undefined) probes.c(task);
        if (result?.done ?? result === undefined) probes.x(task);
      }
    };
    return { next: (value) => step('next', value), throw: (error) => step('throw', error) };
  };
}
