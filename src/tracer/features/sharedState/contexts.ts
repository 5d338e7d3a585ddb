// Records work that runs with another store of an `AsyncLocalStorage` than the code that handed it over.

import { type ContextStep, contextSteps } from '../../../model/kinds/accessKinds.ts';
import { SafeWeakMap, SafeWeakRef } from '../../base/intrinsics.ts';
import { isObject } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { idOf } from '../../resources/registry.ts';
import { currentAsyncId, storeOf } from '../../tasks/asyncResources.ts';
import { evaluate, nameValue, type Operand, peek } from './operands.ts';
import { QueuedJobs } from './queuedJobs.ts';
import { RecentValues } from './recentValues.ts';

/** `subject`: for `pass`, it receives a {@link Caller}; for `call`, the report of `pass`; otherwise the operand of the jobs.
 * For `queue`, `storage` has the site of the worker function. */
export type ContextReport = [step: number, storage: Operand, subject: unknown];

interface Handover {
  readonly site: number;
  readonly step: ContextStep;
  /** The store of the caller. */
  readonly expected: string | undefined;
  readonly queuedSource?: number;
}

interface Caller {
  readonly store: string;
  /** Of the clock, which is read whenever a task starts or resumes. */
  readonly readings: number;
}

const maxRecordsPerSecond = 20;
const maxJobs = 16;
const maxStorages = 4;
export class Contexts {
  readonly #recorder: Recorder;
  readonly #records: SiteBudgets;
  /** The stores with which each site has passed a callback. Any other store may have been created for the callback. */
  readonly #callers = new RecentValues<true>();
  readonly #storeByJob = new RecentValues<string>();
  readonly #queued = new QueuedJobs();
  /** The last ones that were created, as a ring. */
  readonly #storages: WeakRef<object>[] = [];
  #created = 0;
  readonly #entered = new SafeWeakMap<object, number>();
  readonly #emptyReads: SiteBudgets;
  /** The last callback that may read the store in another file. Its context matters only if it does. */
  #suspect: (Handover & { readonly store: string; readonly asyncId: number }) | undefined;

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
    this.#records = new SiteBudgets(recorder.clock, maxRecordsPerSecond);
    this.#emptyReads = new SiteBudgets(recorder.clock, maxRecordsPerSecond);
  }

  report(site: number, report: ContextReport): void {
    const step = contextSteps[report[0]];
    if (step === 'queue') return this.#reportQueued(site, report);
    const isImplied = report[1].length === 0;
    if (isImplied && this.#created === 0) return;
    const storage = isImplied ? this.#newestStorage : evaluate(report[1]);
    const value = storeOf(storage);
    const store = nameValue(value);
    if (store === '' && value !== undefined) return;
    if (step === 'create' && this.#created >= maxStorages) refuse('details');
    if (step === 'create') this.#storages[this.#created++ % maxStorages] = new SafeWeakRef(storage as object);
    else if (step === 'work') this.#reportWork(site, storage, evaluate(report[2] as Operand), store, isImplied);
    else if (step === 'enter') this.#reportEntry(site, storage as object);
    else if (step === 'read') this.#reportRead(site, storage, store);
    else if (step === 'call') this.#reportCall(site, (report[2] as ContextReport)[2] as Caller, store, isImplied);
    else if (step === 'pass') {
      report[2] = { store, readings: this.#recorder.clock.readings } satisfies Caller;
      this.#callers.set(`${site} ${store}`, true);
    } else this.#reportJobs(site, report, store);
  }

  get #newestStorage(): unknown {
    return this.#created === 0 ? undefined : this.#storages[(this.#created - 1) % maxStorages]!.deref();
  }

  #reportQueued(site: number, report: ContextReport): void {
    for (let index = 0; index < this.#storages.length; index++)
      this.#queued.add(report[1][0] as number, this.#storages[index]!.deref(), evaluate(report[2] as Operand), site);
  }

  #reportWork(site: number, storage: unknown, job: unknown, store: string, isImplied: boolean): void {
    this.#suspect = undefined;
    const queued = this.#queued.find(site, storage, job, store);
    if (queued !== undefined) this.#check({ site, step: 'work', expected: queued.store, queuedSource: queued.site }, store, isImplied);
  }

  #check(handover: Handover, store: string, isImplied: boolean): void {
    if (isImplied) this.#suspect = { ...handover, store, asyncId: currentAsyncId() };
    else this.#compare(handover, store);
  }

  #reportCall(site: number, caller: Caller, store: string, isImplied: boolean): void {
    this.#suspect = undefined;
    // A function that calls its callback at once has chosen the context on purpose.
    const hasWaited = this.#recorder.clock.readings > caller.readings;
    if (!hasWaited || (store !== '' && !this.#callers.get(`${site} ${store}`))) return;
    this.#check({ site, step: 'call', expected: caller.store }, store, isImplied);
  }

  /** Only a trace with all tasks shows for which request a later read is. */
  #reportEntry(site: number, storage: object): void {
    if (!this.#recorder.hasFullDetail) return;
    const id = idOf(storage);
    this.#entered.set(storage, id);
    // A reading of the clock would make a callback that is called at once look as if it had waited.
    this.#recorder.observe('storeEntered', site, { storage: id }, true);
  }

  #reportRead(site: number, storage: unknown, store: string): void {
    const id = store === '' && this.#recorder.hasFullDetail ? this.#entered.get(storage as object) : undefined;
    if (id !== undefined && this.#emptyReads.take(site)) this.#recorder.observe('storeEmpty', site, { storage: id }, true);
    const suspect = this.#suspect;
    if (suspect === undefined || storage !== this.#newestStorage) return;
    this.#suspect = undefined;
    if (suspect.store === store && suspect.asyncId === currentAsyncId()) this.#compare(suspect, store);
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
    if (count > maxJobs) refuse('details');
    for (let index = 0; index < count && index < maxJobs; index++) {
      this.#compare({ site, step: 'batch', expected: this.#storeByJob.get(nameValue(peek(jobs, index))) }, store);
    }
  }

  #compare({ site, step, expected, queuedSource = 0 }: Handover, store: string): void {
    if (expected && expected !== store && this.#records.take(site))
      this.#recorder.observe(store === '' ? 'missingContext' : 'foreignContext', site, { step, queuedSource });
  }
}
