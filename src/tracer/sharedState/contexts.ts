// Records work that runs with another store of an `AsyncLocalStorage` than the code that handed it over.

import { contextSteps } from '../../model/kinds/accessKinds.ts';
import { codeOf } from '../../model/vocabulary.ts';
import type { Recorder } from '../recorder.ts';
import { currentAsyncId, storeOf } from '../tasks/asyncResources.ts';
import { evaluate, isObject, nameValue, type Operand, peek } from './operands.ts';
import { RecentValues } from './recentValues.ts';
import { SiteBudgets } from './siteBudgets.ts';

/** `subject`: for `pass`, it receives a {@link Caller}; for `call`, the report of `pass`; otherwise the operand of the jobs. */
export type ContextReport = [step: number, storage: Operand, subject: unknown];

interface Caller {
  readonly store: string;
  readonly timeNs: number;
}

const maxRecordsPerSecond = 20;
const maxJobs = 16;
const callStep = codeOf(contextSteps, 'call');
// Captured at startup, because the program may replace them.
const Reference = WeakRef;
const { deref } = WeakRef.prototype;
const { apply } = Reflect;

export class Contexts {
  readonly #recorder: Recorder;
  readonly #records: SiteBudgets;
  /** The stores with which each site has passed a callback. Any other store may have been created for the callback. */
  readonly #callers = new RecentValues<true>();
  readonly #storeByJob = new RecentValues<string>();
  #newest: WeakRef<object> | undefined;
  /** The last callback that may read the store in another file. Its context matters only if it does. */
  #suspect: { readonly site: number; readonly expected: string; readonly store: string; readonly asyncId: number } | undefined;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
    this.#records = new SiteBudgets(recorder.clock, maxRecordsPerSecond);
  }

  report(site: number, report: ContextReport): void {
    const step = contextSteps[report[0]];
    const isImplied = report[1].length === 0;
    if (isImplied && this.#newest === undefined) return;
    const storage = isImplied ? this.#newestStorage : evaluate(report[1]);
    const value = storeOf(storage);
    const store = nameValue(value);
    if (store === '' && value !== undefined) return;
    if (step === 'create') this.#newest = new Reference(storage as object);
    else if (step === 'read') this.#reportRead(storage, store);
    else if (step === 'call') this.#reportCall(site, (report[2] as ContextReport)[2] as Caller, store, isImplied);
    else if (step === 'pass') {
      report[2] = { store, timeNs: this.#recorder.clock.time } satisfies Caller;
      this.#callers.set(`${site} ${store}`, true);
    } else this.#reportJobs(site, report, store);
  }

  get #newestStorage(): unknown {
    return this.#newest && apply(deref, this.#newest, []);
  }

  #reportCall(site: number, caller: Caller, store: string, isImplied: boolean): void {
    this.#suspect = undefined;
    // A function that calls its callback at once has chosen the context on purpose.
    const hasWaited = this.#recorder.clock.time > caller.timeNs;
    if (!hasWaited || (store !== '' && !this.#callers.get(`${site} ${store}`))) return;
    if (isImplied) this.#suspect = { site, expected: caller.store, store, asyncId: currentAsyncId() };
    else this.#compare(site, callStep, caller.store, store);
  }

  #reportRead(storage: unknown, store: string): void {
    const suspect = this.#suspect;
    if (suspect === undefined || storage !== this.#newestStorage) return;
    this.#suspect = undefined;
    if (suspect.store === store && suspect.asyncId === currentAsyncId()) this.#compare(suspect.site, callStep, suspect.expected, store);
  }

  #reportJobs(site: number, report: ContextReport, store: string): void {
    const jobs = evaluate(report[2] as Operand);
    const count = peek(jobs, 'length');
    if (typeof count !== 'number') return;
    if (contextSteps[report[0]] === 'enqueue') {
      const job = peek(jobs, count - 1);
      if (isObject(job)) this.#storeByJob.set(nameValue(job), store);
      return;
    }
    for (let index = 0; index < count && index < maxJobs; index++) {
      this.#compare(site, report[0], this.#storeByJob.get(nameValue(peek(jobs, index))), store);
    }
  }

  #compare(site: number, step: number, expected: unknown, store: string): void {
    if (expected && expected !== store && this.#records.take(site))
      this.#recorder.observe(store === '' ? 'missingContext' : 'foreignContext', site, { step: contextSteps[step]! });
  }
}
