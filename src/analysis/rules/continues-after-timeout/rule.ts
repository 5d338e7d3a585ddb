// The rule `continues-after-timeout`: a timeout has ended the wait for some work, but not the work, and a retry ran beside it.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { callerOf } from '../../calls/outgoingCalls.ts';
import { threadOfEvidence } from '../../findings/evidenceTime.ts';
import { findingId, relatedAt } from '../../findings/finding.ts';
import { isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { type ContinuedHandler, findContinuedHandlers } from './handlers.ts';
import { findLateReplies } from './lateReplies.ts';
import { findOverlaps, type Overlap } from './overlaps.ts';
import { thresholds } from './thresholds.ts';

const suggestion = translatableText('Cancel the work at the timeout with an AbortSignal, or make it safe to run twice.');

export const continuesAfterTimeout: Rule = {
  name: 'continues-after-timeout',
  question: 'Why did the work happen twice after a timeout?',
  help: [
    'A timeout such as `Promise.race([work(), timer])` ends the wait, but not the work. If the caller then tries again, both calls run at the same time, and both can take effect. The finding shows where the first call was made, where it was still waiting, the timer, and where the second call was made.',
    'Pass an `AbortSignal` to the work and abort it at the timeout, or give both calls the same idempotency key.',
    'An aborted request does not stop its handler either. If the server is traced too, the rule reports a handler of `POST` or `PATCH` that was still waiting when the retry arrived, at the line where both came to wait. If a package calls a worker synchronously and its `Atomics.wait` times out, the rule informs you of a late reply that was read only after the next request.',
    'The rule sees calls of your async functions and outgoing HTTP calls. The timeout must reject or resolve a promise that waits for the call, as `Promise.race` and `p-queue` do. The rule misses a timeout that only calls a callback, such as `async.timeout`, and a retry that comes back through a server, such as a job of Bull with `timeout` and `attempts`. It warns if the first call went on to succeed, and otherwise informs. It does not know the arguments of a function, so the second call can be for another item. It is silent during passing tests. It is also silent for a function if a signal was aborted after the timeout, as `p-queue` does, even if the function ignores that signal. The exception is a function whose write to a [service](../reference/services.md) succeeds after the retry has begun.',
  ].join('\n\n'),
  severity: 'warning',
  thresholds,
  needs: 'level full',
  suggestion,
  find(trace) {
    const overlaps = findOverlaps(trace).filter(
      ({ first, retry }) => first.caller.location !== null && !isProvokedByTest(trace, threadOfEvidence(trace, retry.row), retry.startNs),
    );
    const groups = Map.groupBy(overlaps, ({ first, name }) => findingId('continuesAfterTimeout', first.caller.location, name));
    const handlers = findContinuedHandlers(trace).filter(
      ({ retry }) => !isProvokedByTest(trace, trace.spans.thread[retry], trace.spans.startNs.at(retry)),
    );
    return [
      ...Array.from(groups, ([id, alike]) => describe(trace, id, alike)),
      ...Array.from(Map.groupBy(handlers, ({ handler }) => trace.tasks.source[handler]).values(), (alike) => describeHandler(trace, alike)),
      ...findLateReplies(trace),
    ];
  },
};

function describeHandler(trace: Trace, alike: readonly ContinuedHandler[]): Found {
  const { first, retry, request, handler, source, hasSucceeded } = alike.find((each) => each.hasSucceeded) ?? alike[0];
  const { spans, strings, tasks } = trace;
  const [route, location] = [strings[spans.name[request]], sourceLocation(trace, source)];
  const after = { ns: spans.endNs.at(first) - spans.startNs.at(first) };
  const callAt = (call: SpanIndex, message: TranslatableText): Found['related'] => {
    const caller = callerOf(trace, call).location;
    return caller === null ? [] : [{ location: caller, message }];
  };
  return {
    id: findingId('continuesAfterTimeout', location, route),
    severity: hasSucceeded ? 'warning' : 'information',
    name: strings[tasks.name[handler]],
    location,
    count: new Set(alike.map((each) => each.request)).size,
    message: hasSucceeded
      ? translatableText(
          'The client gave up on {0} after {1}, but its handler kept running alongside the retry, and succeeded.',
          route,
          after,
        )
      : translatableText('The client gave up on {0} after {1}, but its handler kept running alongside the retry.', route, after),
    suggestion: translatableText('Give both requests the same idempotency key, or cancel the work when the connection closes.'),
    evidence: [
      { kind: 'task', index: handler },
      { kind: 'span', index: first },
      { kind: 'span', index: retry },
    ],
    related: [
      ...callAt(first, translatableText('The client waited here')),
      ...callAt(retry, translatableText('The client sent the request again here')),
    ],
  };
}

function describe(trace: Trace, id: string, alike: readonly Overlap[]): Found {
  const { name, timeout, first, retry, hasSucceeded } = alike.find((each) => each.hasSucceeded) ?? alike[0];
  const { tasks, waits, slices } = trace;
  const after = { ns: slices.startNs.at(timeout.block) - first.startNs };
  const wait =
    first.row.kind === 'task' ? waitsOf(trace, first.row.index).findLast((each) => waits.startNs.at(each) <= retry.startNs) : undefined;
  const { location } = retry.caller;
  return {
    id,
    severity: hasSucceeded ? 'warning' : 'information',
    name: first.caller.name,
    location: first.caller.location,
    count: new Set(alike.map((each) => each.first.row.index)).size,
    message: hasSucceeded
      ? translatableText('{0} timed out after {1}, but kept running alongside its next call, and succeeded.', name, after)
      : translatableText('{0} timed out after {1}, but kept running alongside its next call.', name, after),
    suggestion,
    evidence: [first.row, retry.row],
    related: [
      ...(wait === undefined ? [] : relatedAt(trace, waits.source[wait], translatableText('The first call was still waiting here'))),
      ...relatedAt(trace, tasks.source[timeout.timer], translatableText('This timer ended the wait, but did not cancel the work')),
      ...(location === null ? [] : [{ location, message: translatableText('The call was repeated here') }]),
    ],
  };
}
