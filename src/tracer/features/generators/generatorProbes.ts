// The probes of synchronous generators: see transform/generators.ts. They write the same records as those of async functions.

import type { Driver } from '../../../model/kinds/drivers.ts';
import { guarded } from '../../base/guard.ts';
import { failedCalls } from '../../base/stackOverflow.ts';
import type { Tracer } from '../../sources/feature.ts';
import type { GeneratorProbes, Probes } from '../probes/probes.ts';
import { Drivers } from './drivers.ts';

/** Under a debugger, the calls that run and wait are known to the debugger's queries. */
export interface CallObserver {
  start(task: number, site: number): void;
  suspend(task: number): void;
  resume(task: number): void;
  end(task: number): void;
}

/** Later calls of a function are taken to have the driver of the last one that was examined. */
const maxExamined = 8;

class Coroutines {
  readonly #tracer: Tracer;
  readonly #probes: Probes;
  readonly #observer: CallObserver | undefined;
  readonly #drivers: Drivers;
  readonly #functions = new Map<number, { examined: number; driver: Driver | undefined }>();
  /** Those on the stack, the innermost last. */
  readonly #running: number[] = [];
  /** Of those that are about to end without an exception. */
  readonly #endings = new Map<number, 'returned' | 'closed'>();

  constructor(tracer: Tracer, probes: Probes, observer: CallObserver | undefined) {
    this.#tracer = tracer;
    this.#probes = probes;
    this.#observer = observer;
    this.#drivers = new Drivers(tracer.stacks.places);
  }

  /** Returns 0 for a plain iterator. */
  enter(site: number, hasBareYield: number): number {
    const known = this.#functions.get(site);
    const driver = known?.examined === maxExamined ? known.driver : this.#examine(site, hasBareYield === 1);
    if (driver === undefined) return 0;
    const task = this.#probes.e(site);
    // No heap snapshot could say what holds its waits, so it is no reason to take one.
    this.#tracer.recorder.endedTasks++;
    this.#running[this.#running.length] = task;
    this.#observer?.start(task, site);
    return task;
  }

  #examine(site: number, hasBareYield: boolean): Driver | undefined {
    const { recorder } = this.#tracer;
    const known = this.#functions.get(site);
    const driver = guarded('calls', () => recorder.withoutRecording(() => this.#drivers.find(hasBareYield, this.#running.length > 0)));
    if (driver !== undefined && driver !== known?.driver) recorder.observe('generatorDriver', site, { driver });
    this.#functions.set(site, { examined: (known?.examined ?? 0) + 1, driver });
    return driver;
  }

  suspend(task: number, site: number, value: unknown): void {
    const { recorder, promises } = this.#tracer;
    this.#leave(task);
    this.#observer?.suspend(task);
    if (!recorder.hasFullDetail) return void this.#probes.s(task, site, value);
    recorder.clock.read();
    recorder.creationSite = 0;
    recorder.suspend(task, site, typeof value === 'object' ? promises.idOf(value) : 0);
  }

  resume(task: number): void {
    this.#running[this.#running.length] = task;
    this.#observer?.resume(task);
    this.#probes.y(task, undefined);
  }

  /** `throw()` and `return()` skip the probe after the `yield`. */
  resumeAbruptly(task: number): void {
    if (this.#isRunning(task)) return;
    this.resume(task);
    if (this.#drivers.isClosing()) this.#endings.set(task, 'closed');
  }

  return(task: number): void {
    if (!this.#endings.has(task)) this.#endings.set(task, 'returned');
  }

  exit(task: number): void {
    const { recorder } = this.#tracer;
    this.resumeAbruptly(task);
    const ending = this.#endings.get(task);
    this.#endings.delete(task);
    this.#leave(task);
    this.#observer?.end(task);
    if (ending === undefined) this.#probes.c(task);
    if (ending === 'closed') recorder.observe('generatorClosed', 0, {});
    if (!recorder.hasFullDetail) return this.#probes.x(task);
    recorder.clock.read();
    recorder.exit(task);
  }

  #isRunning(task: number): boolean {
    return this.#running.includes(task);
  }

  /** Also removes those above it, whose last probe a stack overflow has skipped. */
  #leave(task: number): void {
    while (this.#running.length > 0 && this.#running.pop() !== task);
  }
}

/** Only the start can throw, like any call on a full stack. */
export function createGeneratorProbes(tracer: Tracer, probes: Probes, observer: CallObserver | undefined): GeneratorProbes {
  const coroutines = new Coroutines(tracer, probes, observer);
  const safely =
    (step: (task: number, site: number, value: unknown) => void) =>
    (task: number, site: number, value?: unknown): void => {
      try {
        step(task, site, value);
      } catch (error) {
        failedCalls.count++;
        failedCalls.lastError = error;
      }
    };
  const suspend = safely((task, site, value) => coroutines.suspend(task, site, value));
  const resume = safely((task) => coroutines.resume(task));
  const resumeAbruptly = safely((task) => coroutines.resumeAbruptly(task));
  const finish = safely((task) => coroutines.return(task));
  const exit = safely((task) => coroutines.exit(task));
  return Object.freeze<GeneratorProbes>({
    e: (site, hasBareYield) => coroutines.enter(site, hasBareYield),
    s(task, site, value) {
      if (task !== 0) suspend(task, site, value);
      return value;
    },
    f(task, site, value) {
      if (task !== 0) suspend(task, site);
      return value;
    },
    y(task, value) {
      if (task !== 0) resume(task, 0);
      return value;
    },
    t(task, value) {
      if (task !== 0) finish(task, 0);
      return value;
    },
    r(task) {
      if (task !== 0) resumeAbruptly(task, 0);
    },
    x(task) {
      if (task !== 0) exit(task, 0);
    },
  });
}
