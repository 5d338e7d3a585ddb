// Shares a result between the rules that need it, and between the snapshots of a live trace.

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

/** The snapshots of one live trace have the same key. */
const keys = new WeakMap<Trace, object>();
const keyOf = (trace: Trace): object => entryOf(keys, trace, () => ({}));

/** Declares that a snapshot has all rows of an earlier one, with the same threads. The earlier one can't be used afterwards. */
export function continueTrace(trace: Trace, earlier: Trace): void {
  keys.set(trace, keyOf(earlier));
}

/** Like {@link oncePerTrace}, for a result that takes O(rows). `compute` can build on the result of an earlier snapshot. */
export function growingPerTrace<Result extends object>(
  compute: (trace: Trace, earlier: Result | undefined) => Result,
): (trace: Trace) => Result {
  const latest = new WeakMap<object, Result>();
  return oncePerTrace((trace) => {
    const result = compute(trace, latest.get(keyOf(trace)));
    latest.set(keyOf(trace), result);
    return result;
  });
}

/** For a result that follows from the links between threads. Snapshots share it as long as they share their messages. */
export function oncePerMatching<Result>(compute: (trace: Trace) => Result): (trace: Trace) => Result {
  const matched = growingPerTrace<{ readonly messages: object; readonly result: Result }>((trace, earlier) =>
    earlier?.messages === trace.messages ? earlier : { messages: trace.messages, result: compute(trace) },
  );
  return (trace) => matched(trace).result;
}
