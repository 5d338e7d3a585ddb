// Adds to a finding the command or outgoing call that its wait was for, and the advice that fits where its time went.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { Basis } from '../../../model/trace/attribution.ts';
import type { WaitIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { describeQueue } from '../../account/queuedTime.ts';
import { withExplanation } from '../../beneath/explainWait.ts';
import { callOfWait, describeCallWait } from '../../calls/callParts.ts';
import { describeCallsAhead } from '../../calls/callsAhead.ts';
import { withLockHolder } from '../../databases/locks/rowLocks.ts';
import type { Found } from '../../findings/rule.ts';
import { describePoolHolders } from '../../services/poolHolders.ts';
import { adviceFor, adviceForConnecting, describeServiceWait, serviceWaitOf } from '../../services/serviceWaits.ts';

/** `wholeNs` is the time that the finding states for the wait. */
export function withWaitTarget(trace: Trace, found: Found, wholeNs: Nanoseconds = Infinity): Found {
  const [{ kind, index }] = found.evidence;
  const wait = kind === 'wait' ? serviceWaitOf(trace, index) : null;
  if (wait === null) return kind === 'wait' ? withCall(trace, found, index, wholeNs) : found;
  const service = fitParts(wait, ['queuedNs', 'connectingNs', 'behindNs', 'serverNs', 'busyNs'], wholeNs);
  const message = withTarget(found, describeServiceWait(trace, service), service.basis);
  if (service.command.role === 'blocking') return { ...found, message };
  const advised = { ...found, message, suggestion: adviceFor(service) };
  const holders = describePoolHolders(trace, wait);
  if (holders !== null)
    return { ...advised, message: translatableText('{0} {1}', message, holders.message), related: [...holders.related, ...found.related] };
  return service.serverNs > service.queuedNs + service.behindNs ? withLockHolder(trace, advised, service.command) : advised;
}

function withTarget({ message }: Found, target: TranslatableText, basis: Basis): TranslatableText {
  return basis === 'recorded'
    ? translatableText('{0} It waited for {1}.', message, target)
    : translatableText('{0} It probably waited for {1}.', message, target);
}

/** Names the outgoing call, and says where its time went. */
function withCall(trace: Trace, found: Found, wait: WaitIndex, wholeNs: Nanoseconds): Found {
  const call = callOfWait(trace, wait);
  const parts = call && fitParts(call, ['queuedNs', 'connectingNs', 'sentNs', 'answeredNs'], wholeNs);
  const queue = describeQueue(trace, wait);
  const plain = queue === null ? found.message : translatableText('{0} It waited {1}.', found.message, queue);
  if (parts === null) return { ...found, message: withExplanation(trace, plain, wait) };
  const message = withTarget(found, describeCallWait(trace, parts), parts.basis);
  if (parts.queuedNs + parts.connectingNs <= parts.sentNs + parts.answeredNs) return { ...found, message };
  if (parts.connectingNs > parts.queuedNs) return { ...found, message, suggestion: adviceForConnecting };
  const suggestion = translatableText(
    'Most of the time passed before the call was sent: check the limit of connections of its agent or pool.',
  );
  const ahead = describeCallsAhead(trace, parts);
  return { ...found, message: ahead === null ? message : translatableText('{0} {1}', message, ahead), suggestion };
}

/** The parts of a wait include the code that ran in between, which the critical path counts separately. This shrinks them evenly. */
function fitParts<Name extends string, Parts extends Readonly<Record<Name, Nanoseconds>>>(
  parts: Parts,
  names: readonly Name[],
  wholeNs: Nanoseconds,
): Parts {
  const sumNs = names.reduce((sum, name) => sum + parts[name], 0);
  return sumNs <= wholeNs ? parts : { ...parts, ...Object.fromEntries(names.map((name) => [name, (parts[name] * wholeNs) / sumNs])) };
}
