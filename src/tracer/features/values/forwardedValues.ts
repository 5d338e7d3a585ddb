// Passes the values of `--variables` on to the scheduler, which tells from them what each callback has read and written.

import { type ProbedFunction, type ValueListener, valueListenerGlobal } from '../../../model/facts/consumers.ts';
import type { VariableFiles } from '../../loading/variableFiles.ts';
import { ownRealm } from './realm.ts';
import type { ValueSink } from './valueRecorder.ts';

export class ForwardedValues implements ValueSink {
  readonly #files: VariableFiles;
  readonly #parse = ownRealm().JSON.parse;
  readonly #functions: ProbedFunction[] = [];
  readonly #onNewRun: () => void;
  #listener: ValueListener | undefined;
  #run = 1;

  constructor(files: VariableFiles, onNewRun: () => void) {
    this.#onNewRun = onNewRun;
    this.#files = files;
  }

  step(site: number, spot: number, id: number, scope: number): void {
    // The scheduler is loaded after the tracer. A thread whose order is not chosen has no listener.
    this.#listener ??= takeListener();
    const run = this.#listener?.run ?? this.#run;
    if (run !== this.#run) this.#onNewRun();
    this.#run = run;
    this.#listener?.step(this.#functionAt(site), spot, id, scope);
  }

  value(site: number, spot: number, id: number, value: unknown, scope: number): void {
    this.#listener?.value(this.#functionAt(site), spot, id, value, scope);
  }

  missed(site: number, spot: number): void {
    this.#listener?.missed(this.#functionAt(site), spot);
  }

  /** The listener has seen the getter or the proxy at the spot of its object. */
  unreadable(): void {}

  #functionAt(site: number): ProbedFunction {
    this.#functions[site] ??= { file: this.#files.pathAt(site), spots: this.#parse(this.#files.spotsAt(site)) };
    return this.#functions[site];
  }
}

function takeListener(): ValueListener | undefined {
  const listener = Reflect.get(globalThis, valueListenerGlobal) as ValueListener | undefined;
  if (listener !== undefined) Reflect.deleteProperty(globalThis, valueListenerGlobal);
  return listener;
}
