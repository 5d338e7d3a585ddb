// The rule `listeners-pile-up`: each call adds a listener that outlives it.

import { functionCodes, taskCode } from '../../../model/codes.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { ownerAt } from '../../attribution/owners.ts';
import { findingId, relatedInPackage } from '../../findings/finding.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { count, type Thresholds } from '../../findings/threshold.ts';
import { eventOn } from '../../things/describeThing.ts';
import { type Pile, pileAt } from '../../things/piledListeners.ts';
import { recordedThingsOf } from '../../things/recordedThings.ts';
import type { HistoryEntry } from '../../things/thing.ts';
import { reachesEnd } from '../../traceEnd.ts';
import { mergeAlike } from '../../waitGraph/describeWaits.ts';

const thresholds: Thresholds<'minListeners'> = {
  minListeners: count(
    30,
    'The rule reports an event that has at least this many listeners. That is three times the number at which Node.js warns by default.',
  ),
};

export const listenersPileUp: Rule = {
  name: 'listeners-pile-up',
  question: 'Which listeners are added again and again, and never removed?',
  help: [
    'A listener stays on its emitter or `AbortSignal` until it is removed, and keeps all that its function refers to. If each call or request adds one to an object that lives longer, memory grows, and each event runs the listeners of all earlier calls.',
    'Remove the listener in a `finally` block, or add it once, outside of the function.',
    `The rule reports an event with at least ${thresholds.minListeners.text} listeners at the end, if their number never fell and one line has added them over time. For example, each request adds one, and has ended before the next recorded request begins. It is silent for listeners that are added together, as for a list of subscribers. Other long lists are shown under [what is left](docs/guides/hangs-and-leaks.md#what-is-left).`,
  ].join('\n\n'),
  severity: 'warning',
  thresholds,
  needs: 'all records',
  suggestion: translatableText('Remove the listener when the call ends, also after an error.'),
  find: (trace) =>
    mergeAlike(
      recordedThingsOf(trace).flatMap((thing) => {
        const pile = reachesEnd(trace, thing.thread) ? pileAt(trace, thing, Number.POSITIVE_INFINITY) : null;
        return pile !== null && isLeak(trace, pile) ? [describe(trace, pile)] : [];
      }),
    ),
};

function isLeak(trace: Trace, { count, adds, hasShrunk }: Pile): boolean {
  if (count < thresholds.minListeners.value || hasShrunk) return false;
  // A server gets requests at the same time, so each is compared with the last one.
  const last = adds.at(-1)!;
  const earlier = adds.filter(({ amount }) => amount <= last.amount / 4);
  return (
    earlier.length > 0 && earlier.every((add) => endOfWork(trace, add) < last.timeNs) && endOfWork(trace, last) < Number.POSITIVE_INFINITY
  );
}

/** Of the request, or else of the async function that has waited after it added the listener. Infinite for other code, whose purpose may last. */
function endOfWork(trace: Trace, { task, timeNs }: HistoryEntry): number {
  const { tasks, spans, waits } = trace;
  const owner = ownerAt(trace, task, timeNs);
  if (owner !== null && spans.status[owner.span] !== 0) return spans.endNs.at(owner.span) || Number.POSITIVE_INFINITY;
  const isCall = functionCodes.has(tasks.kind[task]) && tasks.kind[task] !== taskCode.root;
  return (
    (isCall && tasks.lastWait[task] >= 0 && waits.startNs.at(tasks.lastWait[task]) >= timeNs && tasks.settledNs.at(task)) ||
    Number.POSITIVE_INFINITY
  );
}

function describe(trace: Trace, { thing, count, adds }: Pile): Found {
  const location = sourceLocation(trace, adds[0].source);
  return {
    id: findingId('listenersPileUp', location, thing.detail),
    severity: 'warning',
    name: '',
    location,
    count,
    message: translatableText(
      '{0} listeners for {1} have piled up: the calls that added them here have ended, and none was removed.',
      { count },
      eventOn(thing),
    ),
    evidence: adds.map(({ task }) => ({ kind: 'task', index: task })),
    related: relatedInPackage(trace, adds[0].packageSource),
  };
}
