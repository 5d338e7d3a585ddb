// Runs the attempts of jobs, and shows each one its effects, the results of its operations, and the places where its code continues.
//
// A response keeps its bytes, because a client would reconnect and send its command again. Instead, the first code of the user that the
// response reaches gets an error: an `await`, or a reaction, such as those of `catch` and `Promise.allSettled`. That code must run in the
// turn of the response, so a timer never fails.

import { AsyncLocalStorage, createHook } from 'node:async_hooks';
import { type OutsideEffectKind, outsideEffectKinds } from '../../model/schedule/outsideEffects.ts';
import type { InjectableJob, ResponseListener } from '../../model/schedule/retries.ts';
import { intercept } from '../../tracer/base/patch.ts';
import type { NodeSocket, UnderstoodProtocol } from '../effects/socketWrites.ts';
import type { EffectListener, NoticedEffect } from '../effects/watchEffects.ts';
import type { Sites } from '../sites.ts';
import { Attempt, type EndDecision, type Lines } from './attempt.ts';
import { planFailure } from './failingCommands.ts';
import { createError, errorSources } from './injectedErrors.ts';

export type AttemptResult = (PromiseSettledResult<unknown> | { readonly status: 'stalled' }) & { readonly isInterrupted: boolean };

const { then: realThen } = Promise.prototype;
const kindsOfResources = new Map(outsideEffectKinds.flatMap((kind) => errorSources[kind].resources.map((type) => [type, kind])));

export class Attempts implements EffectListener {
  readonly #context = new AsyncLocalStorage<Attempt>();
  readonly #sites: Sites;
  readonly #patched = new WeakSet<PromiseConstructor>();
  /** By async id: the resources that a disturbed attempt has created or has written to. */
  readonly #resources = new Map<number, { readonly attempt: Attempt; readonly kind: OutsideEffectKind }>();
  readonly #findLines = (): Lines => this.#sites.findUserLines();
  #isInSynchronousCall = false;

  /** Create it before the program loads, because a module can keep a function of `node:fs`. */
  constructor(sites: Sites) {
    this.#sites = sites;
    this.#watchResults();
    for (const kind of outsideEffectKinds) this.#watchSynchronousCalls(kind);
  }

  /** Only records the effects of the job. */
  follow({ callUndisturbed }: InjectableJob): unknown {
    const attempt = new Attempt(undefined, false);
    return this.#context.run(attempt, callUndisturbed, (record) => (attempt.recordEffect = record));
  }

  async run({ callHandler, retries }: InjectableJob, mustEnd: EndDecision): Promise<AttemptResult> {
    const attempt = new Attempt(mustEnd, retries.stall !== undefined);
    const stalled = new Promise<{ readonly status: 'stalled' }>((resolve) => (attempt.onStall = () => resolve({ status: 'stalled' })));
    const called = this.#context.run(attempt, callHandler, (record) => (attempt.recordEffect = record));
    const result = await Promise.race([stalled, Promise.allSettled([called]).then(([settled]) => settled)]);
    attempt.end();
    for (const [id, resource] of this.#resources) if (resource.attempt === attempt) this.#resources.delete(id);
    return { ...result, isInterrupted: attempt.isInterrupted };
  }

  isFollowed(): boolean {
    return this.#context.getStore() !== undefined;
  }

  onEffect(effect: NoticedEffect): void {
    const attempt = this.#context.getStore()!;
    if (!attempt.addEffect(effect, this.#findLines) || !attempt.isDisturbed) return;
    // A pool may have opened the connection earlier.
    const handle = (effect.channel as Partial<NodeSocket>)._handle;
    if (handle) this.#resources.set(handle.getAsyncId(), { attempt, kind: 'socket' });
  }

  onCommand(protocol: UnderstoodProtocol, socket: NodeSocket, readBytes: () => Buffer): Buffer | undefined {
    const attempt = this.#context.getStore()!;
    if (attempt.unanswered === undefined || socket.connecting) return undefined;
    const failure = planFailure(protocol, readBytes(), socket);
    return failure !== undefined && attempt.fail(this.#findLines) ? failure() : undefined;
  }

  expectResponse(): ResponseListener | undefined {
    const attempt = this.#context.getStore();
    return attempt?.isDisturbed ? attempt.expectResponse() : undefined;
  }

  addStatement(name: string): void {
    const attempt = this.#context.getStore();
    if (attempt?.isDisturbed) attempt.addStatement(name, this.#findLines());
  }

  failStatement(): boolean {
    const attempt = this.#context.getStore();
    return attempt?.unanswered !== undefined && attempt.fail(this.#findLines);
  }

  suspend(awaited: unknown): unknown {
    const attempt = this.#context.getStore();
    if (!attempt?.mayStall) return awaited;
    const lines = this.#findLines();
    const onValue = (value: unknown): unknown => (attempt.stall(lines) ? never() : value);
    const onError = (error: unknown): unknown => (attempt.isStalled ? never() : Promise.reject(error));
    return realThen.call(Promise.resolve(awaited), onValue, onError);
  }

  resume(): Error | undefined {
    return this.#context.getStore()?.resume(this.#findLines);
  }

  recover(): void {
    this.#context.getStore()?.recover();
  }

  /** Node.js aborts if the first hook for promises is enabled while a reaction runs, so this can't wait for a job. */
  #watchResults(): void {
    const init = (id: number, type: string): void => {
      const kind = kindsOfResources.get(type);
      const attempt = kind && this.#context.getStore();
      if (attempt?.isDisturbed) this.#resources.set(id, { attempt, kind: kind! });
    };
    const before = (id: number): void => {
      const resource = this.#resources.get(id);
      resource?.attempt.addResult(resource.kind);
    };
    createHook({ init, before, trackPromises: false }).enable();
  }

  /** Lets the reactions that the user's code adds within an attempt be interrupted too. */
  watchReactions(promiseClass: PromiseConstructor): void {
    if (this.#patched.has(promiseClass)) return;
    this.#patched.add(promiseClass);
    intercept(promiseClass.prototype, 'then', (then, promise, [onFulfilled, onRejected]) => {
      const attempt = this.#context.getStore();
      const lines = attempt?.isDisturbed ? this.#sites.findLinesOfReaction() : undefined;
      if (lines === undefined) return Reflect.apply(then, promise, [onFulfilled, onRejected]);
      const react = (value: unknown): unknown => {
        if (attempt!.stall(lines)) return never();
        const error = attempt!.resume(() => lines);
        if (error === undefined) return typeof onFulfilled === 'function' ? onFulfilled(value) : value;
        if (typeof onRejected === 'function') return onRejected(error);
        throw error;
      };
      return Reflect.apply(then, promise, [react, onRejected]);
    });
  }

  /** These functions call each other, and only the outermost one has completed its effect. */
  #watchSynchronousCalls(kind: OutsideEffectKind): void {
    const [module, names] = errorSources[kind].synchronous ?? ['', []];
    for (const name of names)
      intercept(process.getBuiltinModule(module)!, name, (call, self, args) => {
        const attempt = this.#context.getStore();
        if (!attempt?.isDisturbed || this.#isInSynchronousCall) return Reflect.apply(call, self, args);
        const earlier = attempt.unanswered;
        const result = this.#callSynchronously(() => Reflect.apply(call, self, args));
        const hasOwnEffect = attempt.unanswered !== earlier;
        if (hasOwnEffect && this.#sites.hasUserCodeOnStack() && attempt.fail(this.#findLines)) throw createError(kind);
        return result;
      });
  }

  #callSynchronously(call: () => unknown): unknown {
    this.#isInSynchronousCall = true;
    try {
      return call();
    } finally {
      this.#isInSynchronousCall = false;
    }
  }
}

function never(): Promise<never> {
  return new Promise(() => {});
}
