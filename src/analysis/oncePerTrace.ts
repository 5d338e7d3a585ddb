// Shares a result between the rules that need it.

import type { Trace } from '../model/trace.ts';

/** Each snapshot of a live trace is another trace. */
export function oncePerTrace<Result extends object>(compute: (trace: Trace) => Result): (trace: Trace) => Result {
  const results = new WeakMap<Trace, Result>();
  return (trace) => {
    const result = results.get(trace) ?? compute(trace);
    results.set(trace, result);
    return result;
  };
}
