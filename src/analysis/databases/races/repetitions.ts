// Tells whether a unit has started over between two of its accesses. A loop that polls, or that takes one job after another, sees the
// work of others all the time, so such a cycle says nothing unless a write has relied on its first access.

import type { WaitIndex } from '../../../model/trace/indexes.ts';
import { isWrite } from '../rowAccesses.ts';
import type { CalledAccess } from './callers.ts';
import type { Stretch, Units } from './units.ts';

/** A transaction never starts over. */
export function hasStartedOver(units: Units, stretch: Stretch): boolean {
  const { first, last } = stretch;
  const isOneTransaction = first.session.block !== undefined && first.session.block === last.session.block;
  return !isOneTransaction && (hasGoneBack(units, stretch) || hasAskedAgain(units, stretch));
}

/** Whether the call has come to the same `await` again, or to an earlier one. */
function hasGoneBack({ trace: { waits, sources } }: Units, { first, last, call }: Stretch): boolean {
  const [before, after] = [first, last].map(({ callers }) => callers.find(({ task, isWaiting }) => task === call && isWaiting)?.wait);
  if (before === undefined || after === undefined || before === after) return false;
  const lineOf = (wait: WaitIndex): number => sources.line[waits.source[wait]];
  return waits.source[before] === waits.source[after] || (lineOf(after) > 0 && lineOf(after) < lineOf(before));
}

function hasAskedAgain(units: Units, { first, last }: Stretch): boolean {
  const isRepetition = ({ content, sentNs }: CalledAccess): boolean =>
    sentNs > first.sentNs && content.shape === first.content.shape && content.inputs.join() === first.content.inputs.join();
  return !isWrite(first) && (isRepetition(last) || units.stretchesTo(last).some((each) => isRepetition(each.first)));
}
