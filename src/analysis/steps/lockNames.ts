// The names of locks, from the calls that acquire them.

import type { Party } from '../findings/finding.ts';

/** `mutex` for `mutex.acquire()`. */
export function lockNameOf(call: string): string {
  return call.replace(/(\.\w+)?\(\)$/, '');
}

/** Whether each lock of a cycle has one name of its own. `locks[from]` can be another lock in each party. */
export function areLocksNamed(cycle: readonly Party[]): boolean {
  const calls = cycle.flatMap(({ holds, wants }) => [holds, wants]).filter((call) => call !== null);
  return calls.every((a) => a.call !== '' && calls.every((b) => (a.lock === b.lock) === (lockNameOf(a.call) === lockNameOf(b.call))));
}
