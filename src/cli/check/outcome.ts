// One sentence about a run: how it ended, how long it took, and where most of the time went.

import { longestParts, type PathPart } from '../../analysis/path/pathParts.ts';
import { isDetached, unknownSignal } from '../../model/contract/launch.ts';
import type { Trigger } from '../../model/contract/triggers.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import type { TraceHeader } from '../../model/trace/trace.ts';
import { describeTrigger } from '../../text/describeTrigger.ts';
import { formatDuration } from '../../text/format.ts';

/** Smaller parts of a run don't explain its duration. */
const minPart = 1 / 10;

/** `path`: the critical path, empty if unknown. */
export function describeOutcome(header: TraceHeader, path: readonly PathPart[]): string {
  const { ended, durationNs, trigger } = header;
  if (ended === null && trigger !== undefined) return `${describeSave(trigger)}.`;
  if (header.isRunning) return `Still running after ${formatDuration(durationNs)}.`;
  const part = longestParts(path).at(0);
  // A part without a location is in Node.js or a library, and says little about the program.
  const isUseful = part !== undefined && part.location !== null && part.ns >= durationNs * minPart;
  const where = isUseful ? `, of which ${describePart(part)}` : '';
  return `${endOf(ended)} after ${formatDuration(durationNs)}${where}.`;
}

/** `Saved because GET /cart took 812 ms, 41 s after the start of the run` */
export function describeSave(trigger: Trigger): string {
  return `${describeTrigger(trigger)}, ${formatDuration(trigger.atNs)} after the start of the run`;
}

/** `Exit code 1` */
export function endOf(ended: TraceHeader['ended']): string {
  if (ended === null) return 'No exit status';
  if (isDetached(ended)) return 'Detached';
  if (ended.signal === unknownSignal) return 'Stopped by a signal';
  return ended.signal === null ? `Exit code ${ended.code}` : `Killed by ${ended.signal}`;
}

function describePart({ what, name, location, ns }: PathPart): string {
  const subject = location === null ? name : `${name} (${shortLocation(location)})`;
  const duration = formatDuration(ns);
  switch (what) {
    case 'ran':
      return `${subject} ran for ${duration}`;
    case 'waited':
      return `${subject} waited for ${duration}`;
    case 'ready':
      return `${subject} was ready for ${duration}, but its thread was busy`;
    case 'started':
      return `starting ${subject} took ${duration}`;
    case 'message':
      return `the message ${subject} took ${duration}`;
  }
}
