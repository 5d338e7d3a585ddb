// Decides whether a message could have arrived later without its transport, or the code that reads its queue, noticing.

import type { TracerLink } from '../../../model/schedule/lockstep.ts';
import { holdTraits } from '../../../model/source/holdProbes.ts';
import { callTraits, functionTraits } from '../../../model/source/instanceProbes.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import type { Frame } from './frame.ts';
import type { Instance } from './instance.ts';

const { isAsync, isCallback, assigns } = functionTraits;
const endsFunction = holdTraits.isLast | holdTraits.isLastIndirectly;

/** The calls of async functions whose promise nobody has. */
export const detached: SafeWeakMap<Frame, true> = new SafeWeakMap();
/** The calls that have found a queue empty. If they read again, that has not ended them. */
const patient = new SafeWeakMap<Frame, true>();

/** What its callers do with the call of a receiver. Undefined if it must run now. */
export function findUse(frame: Frame, isPlainOnly: boolean): 'awaited' | 'dropped' | undefined {
  if (!frame.has(holdTraits.canWait) || !isStartedByTransport(frame)) return undefined;
  const isAwaited = holdTraits.isAwaited | (isPlainOnly ? 0 : holdTraits.isAwaitedIndirectly);
  const isLast = isPlainOnly ? holdTraits.isLast : endsFunction;
  let isPassedUp = true;
  for (let at = frame.caller!; at.site !== 0; at = at.caller!) {
    const traits = at.callTraits;
    const isUsed = !(traits & (callTraits.isDropped | callTraits.isReturned));
    if (isPassedUp && (traits & isAwaited || (isUsed && frame.has(isAsync)))) return 'awaited';
    if (isUsed || !(traits & isLast) || (at.has(isAsync) && !detached.has(at))) return undefined;
    isPassedUp &&= (traits & callTraits.isReturned) !== 0;
  }
  return 'dropped';
}

/** Whether a timer or a promise of the sender makes the call and changes nothing of the sender, and so stands for a network. */
export function isDeferredBy(sender: Instance, frame: Frame): boolean {
  for (let at = frame.caller!; at.site !== 0; at = at.caller!) if (at.owner && (at.owner !== sender || at.has(assigns))) return false;
  const outermost = outermostOf(frame);
  return outermost.owner === sender && outermost.has(isCallback | isAsync) && outermost.caller!.callSite === 0;
}

/** A `poller` is a node that reads its mailbox on its own timer. A `harness` works for no node, and reads a queue or lets a node do so. */
export type Reader = 'poller' | 'harness';

/** Undefined if a sender may have caused the reading, and for a transport whose calls are held instead. */
export function findReader(frame: Frame, isEmpty: boolean, link: TracerLink): Reader | undefined {
  if (frame.node !== frame.owner) return undefined;
  if (frame.site === 0) return 'harness';
  let isLast = true;
  for (let at = frame.caller!; at.site !== 0; at = at.caller!) {
    if (at.node !== undefined && at.node !== frame.owner) return undefined;
    isLast &&= (at.callTraits & endsFunction) !== 0;
  }
  const outermost = outermostOf(frame);
  if (isEmpty) patient.set(outermost, true);
  if (outermost.node === undefined || outermost.caller!.callSite !== 0)
    return frame.owner === undefined && isLast && !outermost.has(isAsync) && isStartedByTransport(frame) ? undefined : 'harness';
  // Code that awaits the call could take its end for an empty mailbox.
  const isOnItsOwn = !outermost.has(isAsync) || detached.has(outermost) || patient.has(outermost);
  return isOnItsOwn && link.findTimerOwner!() === outermost.node.name ? 'poller' : undefined;
}

/** A harness that empties a queue expects all messages to be handled afterwards, and what a package expects is not known. */
function isStartedByTransport(frame: Frame): boolean {
  const outermost = outermostOf(frame);
  const { callSite, transit } = outermost.caller!;
  if (outermost !== frame && outermost.has(isAsync)) return outermost.node !== undefined;
  return callSite === 0 && transit.scheduledAt !== undefined;
}

/** Whether code without probes has scheduled the running callback. */
export function isStartedByPackage(frame: Frame): boolean {
  const outermost = outermostOf(frame);
  const { caller, callSite, transit } = outermost.caller!;
  return caller !== undefined && callSite === 0 && transit.scheduledAt === undefined && !transit.fromHandle && outermost.task === 0;
}

function outermostOf(frame: Frame): Frame {
  let outermost = frame;
  while (outermost.caller!.site !== 0) outermost = outermost.caller!;
  return outermost;
}
