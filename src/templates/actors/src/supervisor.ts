// A supervisor starts its children, and restarts them when they crash. The order is exactly that of Erlang/OTP.
// Like an actor, it handles one event at a time. Its children can be supervisors.

import { exited, mark, signal, starting, trace } from './annotations.ts';
import type { Clock } from './clock.ts';
import { toError } from './errors.ts';
import type { End, ExitReason, Life } from './life.ts';
import type { RestartLimit, RestartType } from './options.ts';
import { RestartCounter } from './restartCounter.ts';
import type { Strategy } from './specs.ts';

export interface Child {
  readonly name: string;
  readonly restartType: RestartType;
  /** Begins a life. Rejects if the start fails. */
  start(): Promise<Life>;
  /** Called after the last life. `start` can still begin another one, if a sibling crashes. */
  close(): void;
}

export interface SupervisorOptions {
  readonly name: string;
  readonly strategy: Strategy;
  readonly restart: RestartLimit;
  readonly clock: Clock;
  readonly report: (event: SupervisorEvent) => void;
}

export type SupervisorEvent =
  | { readonly kind: 'started' | 'stopped' | 'gaveUp'; readonly name: string }
  | { readonly kind: 'crashed'; readonly name: string; readonly error: Error };

/** A life, or a restart that is planned. */
type ChildState = Life | { cancel: () => void } | undefined;

/** Starts a supervisor and its children. If one can't be started, stops the others again and rejects. */
export async function startSupervisor(children: readonly Child[], options: SupervisorOptions): Promise<Life> {
  const supervisor = new Supervisor(children, options);
  await supervisor.start();
  return supervisor;
}

class Supervisor implements Life {
  readonly exited: Promise<ExitReason>;
  readonly #resolveExited: (reason: ExitReason) => void;
  readonly #options: SupervisorOptions;
  /** In the order of their start. */
  #children: Child[];
  readonly #restarts: RestartCounter;
  readonly #states = new Map<Child, ChildState>();
  #isStopping = false;
  #lastTurn: Promise<void> = Promise.resolve();

  constructor(children: readonly Child[], options: SupervisorOptions) {
    const { promise, resolve } = Promise.withResolvers<ExitReason>();
    this.exited = promise;
    this.#resolveExited = resolve;
    this.#children = [...children];
    this.#options = options;
    this.#restarts = new RestartCounter(options.restart, options.clock);
  }

  start(): Promise<void> {
    return this.#inTurn(async () => {
      const failure = await this.#startAll(this.#children);
      if (failure === undefined) return;
      await this.#end('afterMessage');
      throw failure.error;
    });
  }

  readonly stop = (end: End): Promise<void> => {
    this.#isStopping = true;
    return this.#inTurn(() => this.#end(end));
  };

  /** Runs the handlers of events one after the other. */
  #inTurn(handle: () => Promise<void>): Promise<void> {
    const turn = this.#lastTurn.then(handle);
    this.#lastTurn = turn.catch(() => {});
    return turn;
  }

  async #childExited(child: Child, life: Life, reason: ExitReason): Promise<void> {
    // The supervisor may have stopped or replaced the child since.
    if (this.#isStopping || this.#states.get(child) !== life) return;
    this.#states.set(child, undefined);
    const isRestarted = child.restartType === 'permanent' || (child.restartType === 'transient' && reason.kind === 'crashed');
    if (isRestarted) return this.#restart(child, reason);
    if (child.restartType === 'temporary') this.#forget(child);
    else child.close();
  }

  async #restart(child: Child, reason: ExitReason): Promise<void> {
    const delayMs = this.#restarts.next(child.name, reason);
    if (delayMs === undefined) {
      mark('gives up: too many restarts', this.#options.name);
      this.#options.report({ kind: 'gaveUp', name: this.#options.name });
      return this.#end('afterMessage');
    }
    await this.#stopAll(this.#affectedBy(child), 'afterMessage');
    if (delayMs > 0) this.#plan(child, delayMs, () => this.#startAffected(child));
    else await this.#startAffected(child);
  }

  async #startAffected(child: Child): Promise<void> {
    if (this.#isStopping) return;
    const failure = await this.#startAll(this.#affectedBy(child));
    if (failure === undefined) return;
    const error = toError(failure.error);
    this.#options.report({ kind: 'crashed', name: failure.child.name, error });
    // The next attempt counts as another restart.
    this.#plan(failure.child, 0, () => this.#restart(failure.child, { kind: 'crashed', error }));
  }

  /** Handles other events until then, so that the child doesn't hold up its siblings. Any stop of the child cancels the plan. */
  #plan(child: Child, delayMs: number, restart: () => Promise<void>): void {
    const plan = { cancel: () => {} };
    this.#states.set(child, plan);
    const run = () =>
      void this.#inTurn(async () => {
        if (!this.#isStopping && this.#states.get(child) === plan) await restart();
      });
    if (delayMs > 0) plan.cancel = this.#options.clock.after(delayMs, run);
    else run();
  }

  /** Which children a restart concerns, in the order of their start. */
  #affectedBy(child: Child): Child[] {
    switch (this.#options.strategy) {
      case 'one_for_one':
        return [child];
      case 'one_for_all':
        return this.#children;
      case 'rest_for_one':
        return this.#children.slice(this.#children.indexOf(child));
    }
  }

  /** Stops the last one first. Temporary children are not started again. */
  async #stopAll(children: readonly Child[], end: End): Promise<void> {
    for (const child of children.toReversed()) {
      const state = this.#states.get(child);
      this.#states.set(child, undefined);
      if (state !== undefined && 'cancel' in state) state.cancel();
      else if (state !== undefined) {
        signal(this.#options.name, child.name, 'stop');
        await state.stop(end);
        this.#options.report({ kind: 'stopped', name: child.name });
      }
      if (child.restartType === 'temporary') this.#forget(child);
    }
  }

  /** Returns the first child that can't be started. Those after it are not started, either. */
  async #startAll(children: readonly Child[]): Promise<{ child: Child; error: unknown } | undefined> {
    for (const child of children) {
      try {
        starting(this.#options.name, child.name);
        const life = await child.start();
        this.#states.set(child, life);
        void life.exited.then((reason) => {
          exited(this.#options.name, child.name, reason);
          if (reason.kind === 'crashed') this.#options.report({ kind: 'crashed', name: child.name, error: reason.error });
          void this.#inTurn(() => this.#childExited(child, life, reason));
        });
        signal(child.name, this.#options.name, 'started');
        this.#options.report({ kind: 'started', name: child.name });
      } catch (error) {
        if (trace.hasSubscribers) exited(this.#options.name, child.name, { kind: 'crashed', error: toError(error) });
        return { child, error };
      }
    }
    return undefined;
  }

  #forget(child: Child): void {
    this.#children = this.#children.filter((other) => other !== child);
    child.close();
  }

  async #end(end: End): Promise<void> {
    this.#isStopping = true;
    await this.#stopAll(this.#children, end);
    this.#resolveExited({ kind: 'shutdown' });
  }
}
