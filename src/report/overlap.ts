// Two calls that have used one file or table at the same time, in a run that has not failed.

import { sourceOfCommand } from '../analysis/attribution/commandCalls.ts';
import { tableOf } from '../analysis/attribution/commandFacts.ts';
import { lineOfStep, overlapsOf } from '../analysis/things/files.ts';
import { findTableOverlap } from '../analysis/things/tableOverlaps.ts';
import { placeOf } from '../analysis/waitGraph/describeWaits.ts';
import { baseName, type SourceLocation, sourceLocation } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import { hasEndedWell } from './ending.ts';

export interface Overlap {
  readonly message: string;
  readonly place: SourceLocation | null;
}

export function findOverlap(trace: Trace): Overlap | null {
  return hasEndedWell(trace.header.ended) ? (overlapOfFile(trace) ?? overlapOfTable(trace)) : null;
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
  const readAt = sourceOfCommand(trace, read);
  const writeAt = sourceOfCommand(trace, write);
  if (readAt === 0 || writeAt === 0) return null;
  return {
    message: `Two calls read the table ${tableOf(trace, read)} (${placeOf(trace, readAt)}) before either wrote to it (${placeOf(trace, writeAt)}). This trace has no keys, so they may have used different rows.`,
    place: sourceLocation(trace, writeAt),
  };
}
