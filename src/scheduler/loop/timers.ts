// Timers and immediates. Node.js still keeps and runs them, but in virtual time and when the scheduler says so.

import { beforeStart, type StepId } from '../../model/schedule/schedule.ts';
import { checkObject, type Internals } from '../internals.ts';
import { type Latencies, nextStepId, type Operation } from '../operations.ts';
import type { Site } from '../sites.ts';
import type { Steps } from '../steps.ts';
import type { VirtualTime } from '../virtualTime.ts';

interface Timeout {
  readonly _destroyed: boolean;
  readonly _idleStart?: number;
  readonly _idleTimeout?: number;
  /** Of an immediate: the next one in the queue. */
  readonly _idleNext?: Timeout | null;
  hasRef(): boolean;
}

export interface PendingTimer {
  readonly operation: Operation;
  readonly keepsRunning: boolean;
}

// Captured at startup, because the program may replace them.
const { clearImmediate, clearTimeout } = globalThis;

export function operationIdOf(step: StepId): string {
  return step.slice(0, step.indexOf('#'));
}

export class Timers {
  readonly runImmediates: () => void;
  /** Called for each new timeout or interval. */
  onTimeout: ((ms: number, site: Site) => void) | undefined;
  follower: { created(timeout: object, site: Site): void; beforeCallback(resource: object): void } | undefined;
  readonly #internals: Internals;
  readonly #time: VirtualTime;
  readonly #delays: Latencies;
  readonly #steps: Steps;
  readonly #onCreate: () => void;
  readonly #processTimers: (now: number) => number;
  /** The time of Node's timers at virtual time 0. */
  readonly #originMs: number;
  readonly #operations = new WeakMap<object, Operation>();
  /** The fraction of a millisecond at which each timer was created. */
  readonly #fractionsMs = new WeakMap<object, number>();
  #running: { readonly step: Steps['running']; readonly ms: number | undefined } | undefined;
  /** By the id of the operation. Only kept for a replay or a chosen order. */
  #pending: Map<string, Timeout> | undefined;

  constructor(internals: Internals, time: VirtualTime, delays: Latencies, steps: Steps, onCreate: () => void) {
    this.#onCreate = onCreate;
    this.#internals = internals;
    this.#time = time;
    this.#delays = delays;
    this.#steps = steps;
    const { processImmediate, processTimers } = internals.timers.getTimerCallbacks(internals.runTicks);
    this.runImmediates = processImmediate;
    this.#processTimers = processTimers;
    this.#originMs = internals.timersBinding.getLibuvNow();
    // In lockstep, a timer starts at the next whole millisecond, so that it is never early, whatever other timers there are.
    const round = time.isInLockstep ? Math.ceil : Math.floor;
    internals.timersBinding.getLibuvNow = () => this.#originMs + round(time.nowMs);
  }

  onCreate(type: string, resource: object): void {
    if (type === 'Timeout') checkObject('Timeout', resource);
    const operation = this.#steps.startOperation(type);
    this.#operations.set(resource, operation);
    this.#pending?.set(operation.id, resource as Timeout);
    this.#time.pause(this.#delays.pauseBefore(nextStepId(operation) + beforeStart, operation.site));
    if (type === 'Timeout' && !this.#time.isInLockstep) this.#fractionsMs.set(resource, this.#time.nowMs % 1);
    if (type === 'Timeout') this.onTimeout?.((resource as Timeout)._idleTimeout!, operation.site);
    if (type === 'Timeout') this.follower?.created(resource, operation.site);
    this.#onCreate();
  }

  /** Called before each callback of any resource. */
  onCallback(resource: object): void {
    const operation = this.#operations.get(resource);
    if (operation !== undefined) this.#steps.begin(operation, '_idleTimeout' in resource ? 'timer' : 'immediate');
    if (operation === undefined || this.follower === undefined) return;
    this.#running = { step: this.#steps.running, ms: (resource as Timeout)._idleTimeout };
    this.follower.beforeCallback(resource);
  }

  /** The duration of the timeout whose step is running. It is known only with a {@link follower}. */
  get runningMs(): number | undefined {
    return this.#running?.step === this.#steps.running ? this.#running?.ms : undefined;
  }

  get hasImmediates(): boolean {
    return this.#internals.timers.immediateQueue.head !== null;
  }

  /** Immediates that keep the poll from blocking. */
  get hasReferencedImmediates(): boolean {
    return this.#internals.timersBinding.immediateInfo[this.#internals.timers.immediateInfoFields.kRefCount]! > 0;
  }

  get hasReferencedTimers(): boolean {
    return this.#internals.timersBinding.timeoutInfo[0]! > 0;
  }

  /** When the next timer is due; infinite if there is none. Node.js counts whole milliseconds, but a timer doesn't fire early here. */
  get nextDueMs(): number {
    const list = this.#internals.timers.timerListQueue.peek();
    return list === undefined ? Number.POSITIVE_INFINITY : list.expiry - this.#originMs + (this.#fractionsMs.get(list._idlePrev) ?? 0);
  }

  /** The operation of the next timer; undefined if it was started before user code. */
  get nextTimer(): Operation | undefined {
    const list = this.#internals.timers.timerListQueue.peek();
    return list && this.#operations.get(list._idlePrev);
  }

  get nextImmediate(): Operation | undefined {
    const { head } = this.#internals.timers.immediateQueue;
    return head === null ? undefined : this.#operations.get(head);
  }

  /** Runs all timers that are due at `timeMs`. */
  runTimers(timeMs: number): void {
    this.#processTimers(this.#originMs + Math.floor(timeMs));
  }

  /** Runs the timer of this step alone, whether it is due or not. No other timer has the duration 0, or has started at time 0. */
  fire(step: StepId): void {
    this.#internals.timers.insert(this.#pending!.get(operationIdOf(step))!, 0, 0);
    this.#processTimers(0);
  }

  /** In the order of their creation. */
  listTimeouts(): readonly PendingTimer[] {
    for (const [id, { _destroyed }] of this.#pending!) if (_destroyed) this.#pending!.delete(id);
    return [...this.#pending!.values()].filter((each) => '_idleTimeout' in each).flatMap((each) => this.#describe(each));
  }

  /** In the order in which they will run. */
  listImmediates(): readonly PendingTimer[] {
    const found: PendingTimer[] = [];
    for (let at = this.#internals.timers.immediateQueue.head as Timeout | null | undefined; at; at = at._idleNext)
      found.push(...this.#describe(at));
    return found;
  }

  /** Empty for one that was started before user code. */
  #describe(timer: Timeout): readonly PendingTimer[] {
    const operation = this.#operations.get(timer);
    return operation === undefined ? [] : [{ operation, keepsRunning: timer.hasRef() }];
  }

  /** Makes {@link dueMsOf}, {@link fire} and {@link listTimeouts} available. */
  keepPending(): void {
    this.#pending = new Map();
  }

  /** Clears those that {@link keepPending} has kept, because their run is over. */
  clearAll(): void {
    const kept = [...this.#pending!.values()];
    for (const timer of kept) {
      if (!('_idleTimeout' in timer)) clearImmediate(timer as unknown as NodeJS.Immediate);
      // Node.js keeps the empty list of an unreferenced timer, with its old time.
      else if (!timer._destroyed) clearTimeout((timer as unknown as NodeJS.Timeout).ref());
    }
    this.#pending!.clear();
  }

  /** When this step of a timer or immediate can run; undefined if it isn't pending. */
  dueMsOf(step: StepId): number | undefined {
    const timeout = this.#pending?.get(operationIdOf(step));
    if (timeout === undefined || timeout._destroyed || nextStepId(this.#operations.get(timeout)!) !== step) return undefined;
    return timeout._idleStart === undefined ? 0 : timeout._idleStart + Math.trunc(timeout._idleTimeout!) - this.#originMs;
  }
}
