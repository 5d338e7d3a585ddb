// Shares a result between the rules that need it.

import { entryOf } from '../model/entryOf.ts';
import type { Trace } from '../model/trace/trace.ts';

/** Each snapshot of a live trace is another trace. */
export function oncePerTrace<Result extends object, Tables extends object = Trace>(
  compute: (trace: Tables) => Result,
): (trace: Tables) => Result {
  const results = new WeakMap<Tables, Result>();
  const add = (trace: Tables): Result => entryOf(results, trace, () => compute(trace));
  return (trace) => results.get(trace) ?? add(trace);
}
