// Records work that runs with another store of an `AsyncLocalStorage` than the code that handed it over.

import { contextSteps } from '../../model/kinds/accessKinds.ts';
import { observationKinds } from '../../model/kinds/observationKinds.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { storeOf } from '../asyncResources.ts';
import type { Recorder } from '../recorder.ts';
import { evaluate, isObject, nameValue, type Operand, peek } from './operands.ts';
import { RecentValues } from './recentValues.ts';
import { SiteBudgets } from './siteBudgets.ts';

/** `subject`: for `pass`, it receives a {@link Caller}; for `call`, the report of `pass`; otherwise the operand of the jobs. */
export type ContextReport = [step: number, storage: Operand, subject: unknown];

interface Caller {
  readonly store: string;
  readonly timeNs: number;
}

const missing = codeOf(observationKinds, 'missingContext');
const foreign = codeOf(observationKinds, 'foreignContext');
const maxRecordsPerSecond = 20;
const maxJobs = 16;

export class Contexts {
  readonly #recorder: Recorder;
  readonly #records: SiteBudgets;
  /** The stores with which each site has passed a callback. Any other store may have been created for the callback. */
  readonly #callers = new RecentValues<true>();
  readonly #storeByJob = new RecentValues<string>();

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
    this.#records = new SiteBudgets(recorder.clock, maxRecordsPerSecond);
  }

  report(site: number, report: ContextReport): void {
    const step = contextSteps[report[0]];
    const value = storeOf(evaluate(report[1]));
    const store = nameValue(value);
    if (store === '' && value !== undefined) return;
    if (step === 'pass') {
      report[2] = { store, timeNs: this.#recorder.clock.time } satisfies Caller;
      this.#callers.set(`${site} ${store}`, true);
    } else if (step === 'call') {
      const caller = (report[2] as ContextReport)[2] as Caller;
      // A function that calls its callback at once has chosen the context on purpose.
      const hasWaited = this.#recorder.clock.time > caller.timeNs;
      if (hasWaited && (store === '' || this.#callers.get(`${site} ${store}`))) this.#compare(site, report[0], caller.store, store);
    } else this.#reportJobs(site, report, store);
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
    if (expected && expected !== store && this.#records.take(site)) this.#recorder.observe(store === '' ? missing : foreign, site, 0, step);
  }
}
