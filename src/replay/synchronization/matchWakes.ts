// Matches sleeps in `Atomics.wait` with the `Atomics.notify` calls that ended them, if only one assignment is possible.
//
//   sleep    s1 ├────────────┤            A sleep that was woken has exactly one notify, which overlaps it in time. A notify that
//            s2     ├─────────────────┤   woke n threads has exactly n sleeps.
//   notify           n1 ├┤      n2 ├┤     Here, only n1 can have ended s1. Since n1 woke one thread, n2 ended s2.

import { listCandidates, type NotifyWindow, type SleepWindow } from './wakeCandidates.ts';

export interface WakeMatches {
  /** By sleep: the notify that ended it; −1 if it is unknown. */
  readonly notifyOf: Int32Array;
  /** By sleep: whether several notifies are possible. */
  readonly isAmbiguous: readonly boolean[];
  /** By notify: number of threads that it woke and whose sleeps are unknown. */
  readonly missing: Int32Array;
}

/** `mayMatch`: returns false if the sleep and the notify are known to use different memory. O(sleeps × candidates). */
export function matchWakes(
  sleeps: readonly SleepWindow[],
  notifies: readonly NotifyWindow[],
  mayMatch: (sleep: number, notify: number) => boolean,
): WakeMatches {
  const { ofSleep, ofNotify } = listCandidates(sleeps, notifies, mayMatch);
  const notifyOf = new Int32Array(sleeps.length).fill(-1);
  const missing = new Int32Array(notifies.map(({ woken }) => woken));
  const changedSleeps = sleeps.map((_, sleep) => sleep);
  const changedNotifies = notifies.map((_, notify) => notify);
  const assign = (sleep: number, notify: number): void => {
    if (missing[notify] === 0 || notifyOf[sleep] >= 0) return;
    notifyOf[sleep] = notify;
    missing[notify]--;
    ofSleep.visit(sleep, (other) => --ofNotify.count[other] === missing[other] && changedNotifies.push(other));
    if (missing[notify] === 0) ofNotify.visit(notify, (other) => --ofSleep.count[other] === 1 && changedSleeps.push(other));
  };
  const tryNotify = (notify: number): void => {
    const hasWokenAll = missing[notify] > 0 && ofNotify.count[notify] === missing[notify] && !ofNotify.isCrowded[notify];
    if (hasWokenAll) ofNotify.visit(notify, (sleep) => assign(sleep, notify));
  };
  const trySleep = (sleep: number): void => {
    if (ofSleep.count[sleep] === 1 && sleeps[sleep].isWoken) ofSleep.visit(sleep, (notify) => assign(sleep, notify));
  };
  while (changedNotifies.length + changedSleeps.length > 0) {
    if (changedNotifies.length > 0) tryNotify(changedNotifies.pop()!);
    else trySleep(changedSleeps.pop()!);
  }
  const isAmbiguous = sleeps.map((_, sleep) => notifyOf[sleep] < 0 && (ofSleep.count[sleep] > 0 || ofSleep.isCrowded[sleep] === 1));
  return { notifyOf, isAmbiguous, missing };
}
