// The rule `close-waits`: a server can't finish closing, because a request to it never ends.

import type { Observation } from '../../../model/facts/observations.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { eventAt } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { activityOutcomes } from '../../../model/vocabulary.ts';
import { findArrivedRequest } from '../../activities/arrivedRequest.ts';
import { nearestUserCode } from '../../blocks/nearestUserCode.ts';
import { findingId } from '../../findings/finding.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';
import { seenUntil } from '../../traceEnd.ts';
import { mergeAlike } from '../../waitGraph/describeWaits.ts';
import { isOverdue } from '../../waitGraph/overdue.ts';

export const closeWaits: Rule = {
  name: 'close-waits',
  question: 'Why does server.close() not finish?',
  help: [
    '`server.close()` stops accepting connections, and calls back when all open requests have ended. A stream of events, a long poll or a forgotten response never ends by itself, so the shutdown waits forever.',
    'End such responses when the shutdown begins, or call `server.closeAllConnections()` after a grace period.',
    'The rule covers `node:http` and `node:https`, at level `full`. It reports a request that was open at the call, and still open at least a second later when the program was stopped. The finding is at the first `write` of the response, or else at its handler. It is silent for upgraded connections such as WebSockets.',
  ].join('\n\n'),
  severity: 'warning',
  needs: 'all records',
  suggestion: translatableText('End the response when the shutdown begins, or call server.closeAllConnections() after a grace period.'),
  find: (trace) =>
    mergeAlike(
      observationsOf(trace, 'serverClosing').flatMap((closing) => {
        const request = requestHolding(trace, closing);
        return request < 0 ? [] : [describe(trace, closing, request)];
      }),
    ),
};

/** −1 if the request has ended, or has not had the time to. */
function requestHolding(trace: Trace, { task, timeNs, requestNs }: Observation<'serverClosing'>): SpanIndex {
  const { spans, tasks } = trace;
  const thread = tasks.thread[task];
  const request = findArrivedRequest(trace, thread, requestNs);
  const isOpen = activityOutcomes[spans.outcome[request]] === 'unfinished' && !(spans.endNs.at(request) < seenUntil(trace, thread));
  return isOpen && !trace.threads[thread].isFinished && isOverdue(trace, thread, timeNs) ? request : -1;
}

function describe(trace: Trace, { source, writeSource, task, timeNs }: Observation<'serverClosing'>, request: SpanIndex): Found {
  const thread = trace.threads[trace.spans.thread[request]];
  const route = trace.strings[trace.spans.name[request]];
  const [handler, closer] = [sourceLocation(trace, writeSource || source), nearestUserCode(trace, task, timeNs)];
  return {
    id: findingId('closeWaits', handler, route),
    severity: 'warning',
    name: '',
    location: handler ?? closer.location,
    count: 1,
    message:
      writeSource === 0
        ? translatableText('server.close() waits for the response to {0}, which has not ended.', route)
        : translatableText('server.close() waits for the response to {0}, which was begun here and has not ended.', route),
    evidence: [{ kind: 'span', index: request }],
    // The wait for the server, and the handles that were open at the end.
    explains: [
      { kind: 'task', index: task },
      { kind: 'event', index: eventAt(thread, thread.eventCount) },
    ],
    related:
      handler === null || closer.location === null
        ? []
        : [{ location: closer.location, message: translatableText('The server is closed here') }],
  };
}
