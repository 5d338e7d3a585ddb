// The names of locks, from the calls that acquire them.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Party } from '../findings/finding.ts';

/** `mutex` for `mutex.acquire()`. */
export function lockNameOf(call: string): string {
  return call.replace(/(\.\w+)?\(\)$/, '');
}

/** The text of an effect. A plain function such as `acquire()` is no name of a lock, so it stays a call, or is empty for the only lock. */
export function lockLabelOf(call: string, isOnlyLock: boolean): string {
  if (call.includes('.') || !call.endsWith('()')) return lockNameOf(call);
  return isOnlyLock ? '' : call;
}

/** `label`: from {@link lockLabelOf}. */
export function describeLock(label: string): TranslatableText {
  if (label === '') return translatableText('the lock');
  return label.endsWith('()') ? translatableText('the lock of {0}', label) : { english: '{0}', values: [label] };
}

/** Whether each lock of a cycle has one name of its own. `locks[from]` can be another lock in each party. */
export function areLocksNamed(cycle: readonly Party[]): boolean {
  const calls = cycle.flatMap(({ holds, wants }) => [holds, wants]).filter((call) => call !== null);
  return calls.every((a) => a.call !== '' && calls.every((b) => (a.lock === b.lock) === (lockNameOf(a.call) === lockNameOf(b.call))));
}
