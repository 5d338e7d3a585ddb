// Recognizes functions that are meant to wait until the program ends, such as the consumer of a queue.

import { reasonCode, taskCode } from './codes.ts';
import type { TaskIndex, WaitIndex } from './trace/indexes.ts';
import type { Trace } from './trace/trace.ts';

/** A loop is recognized if it has at most this number of waits per round. */
export const maxWaitsPerRound = 2;

/** Facts about a task that was pending when the program ended. */
export interface PendingFacts {
  /** Code in {@link taskKinds}. */
  readonly kind: number;
  /** Whether another pending task waits for it. */
  readonly isAwaited: boolean;
  /** Whether a timer that it started is pending. When a program ends by itself, such a timer was unreferenced. */
  readonly hasTimer: boolean;
  /** Code in {@link waitReasons}; −1 if unknown. */
  readonly reason: number;
  /** Where it waits; 0 if unknown. */
  readonly source: number;
  /** Where its last {@link maxWaitsPerRound} waits before that were. */
  readonly earlier: readonly number[];
  /** Whether the loops around its wait count toward their ends. */
  readonly isInCountedLoop?: boolean | undefined;
}

/** Whether a pending task is a generator whose values are no longer requested, or waits for the next round of a loop while no code waits for it. */
export function isBackgroundTask({ kind, isAwaited, hasTimer, reason, source, earlier, isInCountedLoop }: PendingFacts): boolean {
  // Only the wait-for graph knows whether anything needs a generator.
  if (reason === reasonCode.yield || kind === taskCode.generator) return true;
  if (kind === taskCode.root || isAwaited) return false;
  return hasTimer || reason === reasonCode['for await'] || (source !== 0 && !isInCountedLoop && earlier.includes(source));
}

/** Like {@link isBackgroundTask}, for a task of a trace. `wait`: its open wait; −1 if unknown. */
export function isBackgroundIn(
  { tasks, waits, sources }: Trace,
  task: TaskIndex,
  wait: WaitIndex,
  isAwaited: boolean,
  hasTimer: boolean,
): boolean {
  const kind = tasks.kind[task]!;
  if (wait < 0) return isBackgroundTask({ kind, isAwaited, hasTimer, reason: -1, source: 0, earlier: [] });
  const earlier: number[] = [];
  for (let at = waits.previous[wait]!; at >= 0 && earlier.length < maxWaitsPerRound; at = waits.previous[at]!)
    earlier.push(waits.source[at]!);
  const source = waits.source[wait]!;
  const isInCountedLoop = sources.facts[source]?.isInCountedLoop;
  return isBackgroundTask({ kind, isAwaited, hasTimer, reason: waits.reason[wait]!, source, earlier, isInCountedLoop });
}
