// Represents wake-ups through shared memory as messages from `Atomics.notify` to `Atomics.wait`.

import { entryOf } from '../../model/entryOf.ts';
import { codeOf, transports, type UnmatchedReason } from '../../model/vocabulary.ts';
import type { MatchedMessage } from '../matching/messageOperations.ts';
import { type BufferIdentities, identifyBuffers, type SharingThread } from './identifyBuffers.ts';
import type { Notify, Sleep } from './threadSharing.ts';
import { listCandidates, type NotifyWindow, type SleepWindow } from './wakeCandidates.ts';

export interface WakingThread extends SharingThread {
  /** Time after which records of the thread may be missing; Infinity if none are. */
  readonly unknownFromNs: number;
}

/** `send` and `receive` are events; −1 if unmatched. */
export interface WakeMessage {
  readonly send: number;
  readonly receive: number;
  readonly reason: UnmatchedReason;
}

export const atomicsTransport: number = codeOf(transports, 'atomics');

interface Located<Of> {
  readonly of: Of;
  readonly identity: number;
}

/** Sleeps and notifies that may use the same memory: same process, size of the buffer and offset. */
interface WaitLocation {
  readonly process: number;
  readonly sleeps: Located<Sleep>[];
  readonly notifies: Located<Notify>[];
}

/** O(sleeps + notifies), plus the cost of {@link matchWakes}. */
export function wakeMessages(threads: readonly WakingThread[], messages: readonly MatchedMessage[]): readonly WakeMessage[] {
  if (threads.every(({ sharing }) => sharing.notifies.length === 0 && sharing.sleeps.size === 0)) return [];
  const identities = identifyBuffers(threads, messages);
  const unknownFromNs = new Map<number, number>();
  for (const thread of threads)
    unknownFromNs.set(thread.process, Math.min(unknownFromNs.get(thread.process) ?? Number.POSITIVE_INFINITY, thread.unknownFromNs));
  return [...groupByLocation(threads, identities).values()].flatMap((location) =>
    matchLocation(location, unknownFromNs.get(location.process)!),
  );
}

function groupByLocation(threads: readonly WakingThread[], identities: BufferIdentities): ReadonlyMap<string, WaitLocation> {
  const locations = new Map<string, WaitLocation>();
  const locationOf = (thread: number, { buffer, offset }: Sleep | Notify): WaitLocation => {
    const { process, sharing } = threads[thread];
    const key = `${process} ${sharing.buffers[buffer - 1]?.bytes} ${offset}`;
    return entryOf(locations, key, () => ({ process, sleeps: [], notifies: [] }));
  };
  threads.forEach(({ sharing }, thread) => {
    const at = <Of extends Sleep | Notify>(of: Of): Located<Of> => ({ of, identity: identities[thread][of.buffer - 1] ?? 0 });
    for (const sleep of sharing.sleeps) locationOf(thread, sleep).sleeps.push(at(sleep));
    for (const notify of sharing.notifies) locationOf(thread, notify).notifies.push(at(notify));
  });
  return locations;
}

function matchLocation({ sleeps, notifies }: WaitLocation, unknownFromNs: number): WakeMessage[] {
  const { notifyOf, isAmbiguous, missing } = matchWakes(
    sleeps.map(({ of }) => ({ startNs: of.startNs, endNs: of.endNs, isWoken: of.event >= 0 })),
    notifies.map(({ of }) => of),
    (sleep, notify) => {
      const [one, other] = [sleeps[sleep].identity, notifies[notify].identity];
      return one === 0 || other === 0 || one === other;
    },
  );
  const wakes: WakeMessage[] = [];
  sleeps.forEach(({ of: { event, endNs } }, sleep) => {
    // If records are missing at this time, an unrecorded notify may have ended the sleep.
    const notify = endNs > unknownFromNs ? undefined : notifies[notifyOf[sleep]];
    if (event < 0) {
      if (notify !== undefined) wakes.push({ send: notify.of.event, receive: -1, reason: 'lost' });
      return;
    }
    const reason = notify !== undefined ? 'none' : isAmbiguous[sleep] ? 'ambiguous' : 'lost';
    wakes.push({ send: notify?.of.event ?? -1, receive: event, reason });
  });
  const someAreAmbiguous = isAmbiguous.includes(true);
  notifies.forEach(({ of: { event } }, notify) => {
    if (missing[notify] > 0) wakes.push({ send: event, receive: -1, reason: someAreAmbiguous ? 'ambiguous' : 'lost' });
  });
  return wakes;
}

interface WakeMatches {
  /** By sleep: the notify that ended it; −1 if it is unknown. */
  readonly notifyOf: Int32Array;
  /** By sleep: whether several notifies are possible. */
  readonly isAmbiguous: readonly boolean[];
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
