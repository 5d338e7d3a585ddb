// The async resources of the tracer itself, which neither the trace nor the program's async hooks may see.

import { getSymbolProperty } from '../base/properties.ts';

export class OwnResources {
  /** Async ids of resources that the tracer created while recording was suppressed. */
  readonly #suppressedIds = new Set<number>();
  /** The tracer's flush timer. */
  #timer: object | undefined;
  #timerId = 0;
  /** Async id of the tracer's inspector session, if it has one. */
  #sessionId = -1;
  /** Wrappers around the callbacks of the program's own async hooks. */
  readonly #filters = new WeakSet<object>();

  /** To be called for each new resource. @returns whether it is one of the tracer */
  claim(asyncId: number, type: string, resource: object, isSuppressed: boolean): boolean {
    if (resource === this.#timer) this.#timerId = asyncId;
    else if (isSuppressed) this.#suppressedIds.add(asyncId);
    else return false;
    if (type === 'INSPECTORJSBINDING') this.#sessionId = asyncId;
    return true;
  }

  has(asyncId: number): boolean {
    return asyncId === this.#timerId || (this.#suppressedIds.size !== 0 && this.#suppressedIds.has(asyncId));
  }

  /** Wraps the callbacks of one of the program's async hooks, so that it doesn't see the tracer's timer and inspector session. */
  hideTimerFrom(hook: object): void {
    for (const name of ['before', 'after']) {
      const symbol = Object.getOwnPropertySymbols(hook).find(({ description }) => description === name);
      const callback: unknown = symbol === undefined ? undefined : Reflect.get(hook, symbol);
      if (symbol === undefined || typeof callback !== 'function' || this.#filters.has(callback)) continue;
      const filter = (...args: readonly unknown[]): void => {
        if (args[0] !== this.#timerId && args[0] !== this.#sessionId) Reflect.apply(callback, hook, args);
      };
      this.#filters.add(filter);
      Reflect.set(hook, symbol, filter);
    }
  }

  /** Excludes the tracer's timer from the trace. */
  hideTimer(timer: object): void {
    this.#timer = timer;
    const id: unknown = getSymbolProperty(timer, 'asyncId');
    if (typeof id === 'number') this.#timerId = id;
  }
}
