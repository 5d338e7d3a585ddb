// Represents wake-ups through shared memory as messages from `Atomics.notify` to `Atomics.wait`.

import { freeColumn } from '../../model/columns/freeColumn.ts';
import { codeOf, transports, type UnmatchedReason } from '../../model/vocabulary.ts';
import type { BufferIdentification, BufferIdentities, SharingThread } from './identifyBuffers.ts';
import { listCandidates, type NotifyWindows, type SleepWindows } from './wakeCandidates.ts';
import { type LocatedRows, type WaitLocation, waitLocations } from './wakeLocations.ts';

export interface WakingThread extends SharingThread {
  /** Time after which records of the thread may be missing; Infinity if none are. */
  readonly unknownFromNs: number;
}

/** `send` and `receive` are events; −1 if unmatched. */
export type WakeVisitor = (send: number, receive: number, reason: UnmatchedReason) => void;

export const atomicsTransport: number = codeOf(transports, 'atomics');

/** O(sleeps + notifies), plus the cost of {@link matchWakes}. */
export function visitWakes(
  threads: readonly WakingThread[],
  buffers: BufferIdentification,
  visit: WakeVisitor,
): BufferIdentities | undefined {
  if (threads.every(({ sharing }) => sharing.notifies.length === 0 && sharing.sleeps.length === 0)) return undefined;
  const identities = buffers.finish();
  const unknownFromNs = new Map<number, number>();
  for (const thread of threads)
    unknownFromNs.set(thread.process, Math.min(unknownFromNs.get(thread.process) ?? Number.POSITIVE_INFINITY, thread.unknownFromNs));
  for (const location of waitLocations(threads, identities)) {
    if (location.notifies.length === 0) visitUnnotified(location.sleeps, visit);
    else matchLocation(location, unknownFromNs.get(location.process)!, visit);
  }
  return identities;
}

function visitUnnotified(sleeps: LocatedRows, visit: WakeVisitor): void {
  for (let sleep = 0; sleep < sleeps.length; sleep++) if (sleeps.eventAt(sleep) >= 0) visit(-1, sleeps.eventAt(sleep), 'lost');
}

function matchLocation({ sleeps, notifies }: WaitLocation, unknownFromNs: number, visit: WakeVisitor): void {
  const [ofSleeps, ofNotifies] = [timesOf(sleeps, 'sleeps'), timesOf(notifies, 'notifies')];
  const { notifyOf, isAmbiguous, missing } = matchWakes(
    { ...ofSleeps, isWoken: (sleep) => sleeps.eventAt(sleep) >= 0 },
    { ...ofNotifies, woken: notifies.copy(new Int32Array(notifies.length), (sharing) => sharing.notifies.woken) },
    (sleep, notify) => mayBeSame(sleeps.identityAt(sleep), notifies.identityAt(notify)),
  );
  notifyOf.forEach((notify, sleep) => {
    // If records are missing at this time, an unrecorded notify may have ended the sleep.
    const send = notify < 0 || ofSleeps.endNs[sleep] > unknownFromNs ? -1 : notifies.eventAt(notify);
    const receive = sleeps.eventAt(sleep);
    if (receive >= 0) visit(send, receive, send >= 0 ? 'none' : isAmbiguous[sleep] ? 'ambiguous' : 'lost');
    else if (send >= 0) visit(send, -1, 'lost');
  });
  const reason = isAmbiguous.includes(1) ? 'ambiguous' : 'lost';
  for (let notify = 0; notify < notifies.length; notify++) if (missing[notify] > 0) visit(notifies.eventAt(notify), -1, reason);
  for (const column of [ofSleeps.startNs, ofSleeps.endNs, ofNotifies.startNs, ofNotifies.endNs]) freeColumn(column);
}

function timesOf(rows: LocatedRows, table: 'sleeps' | 'notifies'): Pick<SleepWindows, 'startNs' | 'endNs'> {
  return {
    startNs: rows.copy(new Float64Array(rows.length), (sharing) => sharing[table].startNs),
    endNs: rows.copy(new Float64Array(rows.length), (sharing) => sharing[table].endNs),
  };
}

function mayBeSame(identity: number, other: number): boolean {
  return identity === 0 || other === 0 || identity === other;
}

interface WakeMatches {
  /** By sleep: the notify that ended it; −1 if it is unknown. */
  readonly notifyOf: Int32Array;
  /** By sleep: whether several notifies are possible. */
  readonly isAmbiguous: Uint8Array;
  /** By notify: number of threads that it woke and whose sleeps are unknown. */
  readonly missing: Int32Array;
}

/**
 * Matches sleeps in `Atomics.wait` with the `Atomics.notify` calls that ended them, if only one assignment is possible.
 *
 *   sleep    s1 ├────────────┤            A sleep that was woken has exactly one notify, which overlaps it in time. A notify that
 *            s2     ├─────────────────┤   woke n threads has exactly n sleeps.
 *   notify           n1 ├┤      n2 ├┤     Here, only n1 can have ended s1. Since n1 woke one thread, n2 ended s2.
 *
 * `mayMatch`: returns false if the sleep and the notify are known to use different memory. O(sleeps × candidates).
 */
export function matchWakes(
  sleeps: SleepWindows,
  notifies: NotifyWindows,
  mayMatch: (sleep: number, notify: number) => boolean,
): WakeMatches {
  const { ofSleep, ofNotify } = listCandidates(sleeps, notifies, mayMatch);
  const notifyOf = new Int32Array(sleeps.startNs.length).fill(-1);
  const missing = notifies.woken.slice();
  const changedSleeps: number[] = [];
  const changedNotifies: number[] = [];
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
    if (ofSleep.count[sleep] === 1 && sleeps.isWoken(sleep)) ofSleep.visit(sleep, (notify) => assign(sleep, notify));
  };
  // Each is tried once, from the last to the first, and again when it has changed.
  let [notifiesLeft, sleepsLeft] = [missing.length, notifyOf.length];
  while (changedNotifies.length + notifiesLeft + changedSleeps.length + sleepsLeft > 0) {
    if (changedNotifies.length + notifiesLeft > 0) tryNotify(changedNotifies.pop() ?? --notifiesLeft);
    else trySleep(changedSleeps.pop() ?? --sleepsLeft);
  }
  const isAmbiguous = ofSleep.isCrowded.map((isCrowded, sleep) =>
    Number(notifyOf[sleep] < 0 && (ofSleep.count[sleep] > 0 || isCrowded === 1)),
  );
  return { notifyOf, isAmbiguous, missing };
}
