// The contract of `explore --retry` between the launcher, the scheduler and the tracer.
//
// The first job of each kind in each test is chosen. An injection disturbs it in a way that any queue can: an attempt ends after one of
// its effects, or the handler runs again after it has succeeded. The scheduler decides that, and the tracer shows it the jobs, their
// commands and calls, and their awaits.

import type { OutsideEffect } from './outsideEffects.ts';

/**
 * The position is the code in files, so only append.
 * - `chosen`: it is the first job of its kind in its test.
 * - `onlyOnce`: as `chosen`, but its library would never run it again.
 * - `lost`: an `await` is about to throw, although its effect has taken place.
 * - `again`: the handler has succeeded, and will run once more.
 * - `failed`: the call of an effect, or a later call, is about to fail.
 * - `stalled`: the worker abandons the job after an effect.
 */
export const injectionSteps = ['chosen', 'onlyOnce', 'lost', 'again', 'failed', 'stalled'] as const;
export type InjectionStep = (typeof injectionSteps)[number];
/** The steps that end an attempt after an effect. */
export type Interruption = Extract<InjectionStep, 'lost' | 'failed' | 'stalled'>;

export interface Injection {
  /** The kind of job, which is the name of its activity. */
  readonly job: string;
  /** Empty outside of tests. */
  readonly test: string;
  /** A hash of the effect after which the attempt ends and of its callers, which is the same in all runs. Empty to run again after a success. */
  readonly effect: string;
}

/**
 * - `sweep`: all injections in turn, for one kind of job or for all. No attempt ends after the `spared` effects.
 * - `single`: one injection. As in a sweep, the handler is called again without a back-off, so the library sees one slow attempt.
 * - `confirm`: one injection, after which the library itself runs the job again.
 */
export type RetryPlan =
  | { readonly kind: 'undisturbed' }
  | { readonly kind: 'sweep'; readonly job?: string | undefined; readonly spared?: readonly string[] }
  | ({ readonly kind: 'single' | 'confirm' } & Injection);

/** What the settings of a job and its library allow. */
export interface Retries {
  /** Whether its limits allow another attempt after an error. */
  readonly hasAttemptsLeft: boolean;
  /** Whether the library gives up after this error of the handler, although the job has attempts left. */
  readonly refusesRetry?: (error: unknown) => Promise<boolean>;
  /** Set if neither a broken connection nor a lost lock makes the library run the job again once its handler has succeeded. */
  readonly isSuccessFinal?: boolean;
  /** Set if the library delivers a stalled job again. Returns what the handler must throw, so that the worker abandons its job. */
  readonly stall?: (() => Error) | undefined;
}

/** Records an effect for one attempt. Returns false if it is the tracer's own. */
export type EffectRecorder = (effect: OutsideEffect) => boolean;

/** A job whose handler is about to be called. */
export interface InjectableJob {
  readonly kind: string;
  readonly retries: Retries;
  /** The class `Promise` of the realm in which the library runs. */
  readonly promiseClass: PromiseConstructor;
  /** Each call is an attempt of its own in the trace. `onStart` is called just before the handler. */
  callHandler(onStart: (record: EffectRecorder) => void): Promise<unknown>;
  /** As {@link callHandler}, but only once, and it returns or throws just what the handler does. */
  callUndisturbed(onStart: (record: EffectRecorder) => void): unknown;
  record(step: InjectionStep, test: string, effect?: string): void;
}

/**
 * Is called whenever a part of a response has arrived, or with `isMissing` once none will. `effect`: the name of the effect, if one may
 * have taken place.
 */
export type ResponseListener = (effect?: string, isMissing?: boolean) => void;

export interface Injector {
  /** Returns what the library gets in place of the result of the handler. Undefined if the job stays undisturbed. */
  disturb(job: InjectableJob): Promise<unknown> | undefined;
  /** Calls the handler of a job that stays undisturbed, and records its effects. */
  follow(job: InjectableJob): unknown;
  /** The running code starts a command, a call or a send. Undefined unless that code works for a disturbed job. */
  expectResponse(): ResponseListener | undefined;
  /** A statement of SQLite has committed a change. */
  addStatement(name: string): void;
  /** A statement of SQLite that may change data is about to run. Returns whether it must fail instead. */
  failStatement(): boolean;
  /** An `await` of the user is about to suspend. Returns what it awaits instead, which never settles if the job stalls. */
  suspend(awaited: unknown): unknown;
  /** An `await` of the user has got its value. Returns the error that it must throw instead. */
  resume(): Error | undefined;
  /** A `catch` or `finally` block starts, so an `await` may have failed by itself. */
  recover(): void;
  startTest(name: string): void;
}

/** The scheduler keeps its {@link Injector} under this key of `performance`. */
export const injectorKey: unique symbol = Symbol.for('trace-concurrency.injector');
