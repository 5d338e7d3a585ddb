// What is left, as a part of the result of `check`.

import { sourceOfCommand } from '../../analysis/attribution/commandCalls.ts';
import { tableOf } from '../../analysis/attribution/commandFacts.ts';
import { findAllAtEnd, findLeft } from '../../analysis/left/findLeft.ts';
import type { LeftKind } from '../../analysis/left/left.ts';
import { lineOfStep, overlapsOf } from '../../analysis/things/files.ts';
import { findTableOverlap } from '../../analysis/things/tableOverlaps.ts';
import { placeOf } from '../../analysis/waitGraph/describeWaits.ts';
import { baseName, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { hasEndedWell } from '../../report/ending.ts';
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

interface Overlap {
  readonly message: string;
  readonly place: SourceLocation | null;
}

/** Whether another order would fail can only be tried. */
export function reportOverlap(trace: Trace): { readonly overlap?: Overlap } {
  const found = hasEndedWell(trace.header.ended) ? (overlapOfFile(trace) ?? overlapOfTable(trace)) : null;
  if (found === null) return {};
  const command = trace.header.command.map((word) => (/^[\w./=:@+-]+$/.test(word) ? word : JSON.stringify(word))).join(' ');
  return { overlap: { ...found, message: `${found.message} To see whether another order fails: trace-concurrency explore ${command}` } };
}

function overlapOfFile(trace: Trace): Overlap | null {
  const overlap = overlapsOf(trace).find(({ opens }) => lineOfStep(trace, opens[1]) !== null);
  if (overlap === undefined) return null;
  const name = baseName(overlap.file.name);
  // A trace knows when a file was closed, and not when its last byte was written.
  const message = overlap.isWrite ? `Two writes of ${name} overlapped.` : `${name} was read while another call had it open to write.`;
  return { message, place: lineOfStep(trace, overlap.opens[1]) };
}

function overlapOfTable(trace: Trace): Overlap | null {
  const { read, write } = findTableOverlap(trace)?.[1] ?? {};
  if (read === undefined || write === undefined) return null;
  const [readAt, writeAt] = [sourceOfCommand(trace, read), sourceOfCommand(trace, write)];
  if (readAt === 0 || writeAt === 0) return null;
  return {
    message: `Two calls read the table ${tableOf(trace, read)} (${placeOf(trace, readAt)}) before either wrote to it (${placeOf(trace, writeAt)}). This trace has no keys, so they may have used different rows.`,
    place: sourceLocation(trace, writeAt),
  };
}
