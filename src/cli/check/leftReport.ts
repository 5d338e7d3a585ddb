// What is left, as a part of the result of `check`.

import { findAllAtEnd, findLeft } from '../../analysis/left/findLeft.ts';
import type { LeftKind } from '../../analysis/left/left.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findOverlap, type Overlap } from '../../report/overlap.ts';
import { translateText } from '../../text/translate.ts';

export interface ReportedLeft {
  readonly kind: LeftKind;
  readonly count: number;
  readonly message: string;
  readonly place: SourceLocation;
  readonly related: readonly { readonly message: string; readonly place: SourceLocation }[];
  /** Whether a tidy program, or a healthy server that is stopped, would not have it. */
  readonly isUnusual: boolean;
  /** Set for the handle of a server that listens. */
  readonly isServer?: true;
  /** Set if it was there when a signal to stop arrived, and the program has cleaned it up since then. */
  readonly isCleanedUp?: true;
  /** Set for a wait if the message says what can still end it. */
  readonly hasHolder?: true;
  readonly holders?: string;
}

export function reportLeft(trace: Trace): readonly ReportedLeft[] {
  return findLeft(trace).map(({ kind, count, message, location, related, isUnusual, isServer, isCleanedUp, holders }) => ({
    kind,
    count,
    message: translateText(message),
    place: location,
    related: related.map((each) => ({ message: translateText(each.message), place: each.location })),
    isUnusual,
    ...(isServer && { isServer }),
    ...(isCleanedUp && { isCleanedUp }),
    ...(holders && { hasHolder: true, holders: translateText(holders) }),
  }));
}

export type IdleWait = Pick<ReportedLeft, 'count' | 'place'>;

/** The waits that a healthy run has not ended. In any other run, they are among what is left. */
export function reportIdleWaits(trace: Trace): { readonly idleWaits?: readonly IdleWait[] } {
  if (findLeft(trace).length > 0) return {};
  const waits = findAllAtEnd(trace).filter(({ kind }) => kind === 'wait');
  return waits.length === 0 ? {} : { idleWaits: waits.map(({ count, location }) => ({ count, place: location })) };
}

export function reportOverlap(trace: Trace): { readonly overlap?: Overlap } {
  const overlap = findOverlap(trace);
  return overlap === null ? {} : { overlap };
}
