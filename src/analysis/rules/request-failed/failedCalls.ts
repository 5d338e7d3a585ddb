// Reports the outgoing calls that got a status of 500 or above, where no request or test accounts for that.

import { activityCode, spanCode } from '../../../model/codes.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import type { SourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { outgoingCallsOf } from '../../activities/callStarts.ts';
import { activityOfMessage, exchangeOf } from '../../activities/httpExchanges.ts';
import { startsOf } from '../../attribution/startedSpans.ts';
import { callerOf } from '../../calls/outgoingCalls.ts';
import { retriesOf } from '../../calls/retries.ts';
import { type Evidence, type Finding, findingId } from '../../findings/finding.ts';
import type { Found } from '../../findings/rule.ts';
import { groupAlike, withoutIds } from './groupAlike.ts';

const minServerError = 500;

/** O(outgoing calls). */
export function findFailedCalls(trace: Trace): readonly Found[] {
  const { spans, strings } = trace;
  const calls = outgoingCallsOf(trace).flat();
  const failed = calls.filter((call) => spans.outcome[call] === activityCode.failed && spans.status[call] >= minServerError);
  const unaccounted = failed.filter((call) => !isAccountedFor(trace, call));
  if (unaccounted.length === 0) return [];

  const retried = new Set(Array.from(retriesOf(trace).byCall.values(), (retry) => retry.failed));
  const lastAttempts = unaccounted.filter((call) => !retried.has(call));
  const kindOf = (call: SpanIndex): string => `${spans.status[call]} ${withoutIds(strings[spans.name[call]])}`;
  const retriedByKind = Map.groupBy(
    unaccounted.filter((call) => retried.has(call)),
    kindOf,
  );
  const lineOf = (call: SpanIndex): string => findingId('callFailed', callerOf(trace, call).location, '');
  const withLine = lastAttempts.filter((call) => callerOf(trace, call).location !== null);
  // A queue starts the calls to one route from several lines. They have one cause, so they count for the line that has most of them.
  const kinds = Array.from(Map.groupBy(withLine, kindOf).values(), (alike) => mostFrequentFirst(alike, lineOf));
  const byLine = Map.groupBy(kinds, ([first]) => lineOf(first));
  const groups = [...byLine.values()].flatMap((ofLine) => groupAlike(ofLine.flat(), kindOf));
  return groups.flatMap(({ key, items: alike, isRest }): Found[] => {
    const [first] = alike;
    const { location } = callerOf(trace, first);
    if (location === null) return [];

    const name = strings[spans.name[first]];
    const status = String(spans.status[first]);
    const id = findingId('callFailed', location, key);
    const retriedCount = isRest ? 0 : (retriedByKind.get(kindOf(first))?.length ?? 0);
    const message =
      retriedCount > 0 ? describeRetriedCalls(name, status, alike.length, retriedCount) : describeCalls(name, status, alike.length, isRest);
    const evidence = alike.map((index): Evidence => ({ kind: 'span', index }));
    return [
      { id, severity: 'warning', name, location, count: alike.length, message, related: otherLines(trace, alike, location), evidence },
    ];
  });
}

function mostFrequentFirst(calls: readonly SpanIndex[], keyOf: (call: SpanIndex) => string): readonly SpanIndex[] {
  return [...Map.groupBy(calls, keyOf).values()].sort((a, b) => b.length - a.length).flat();
}

function otherLines(trace: Trace, calls: readonly SpanIndex[], first: SourceLocation): Finding['related'] {
  const locations = calls.flatMap((call) => callerOf(trace, call).location ?? []);
  const byLine = new Map(locations.map((location) => [`${location.file}:${location.line}`, location]));
  byLine.delete(`${first.file}:${first.line}`);
  return Array.from(byLine.values(), (location) => ({ location, message: translatableText('Further such calls start here') }));
}

function describeCalls(name: string, status: string, count: number, isRest: boolean): TranslatableText {
  if (isRest) return translatableText('{2} other calls failed, such as {0} with the status {1}.', name, status, { count });
  if (count === 1)
    return translatableText('The call {0} got the status {1}. The trace does not have the error of that server.', name, status);
  return translatableText('{2} calls such as {0} got the status {1}. The trace does not have the error of that server.', name, status, {
    count,
  });
}

function describeRetriedCalls(name: string, status: string, lastCount: number, retriedCount: number): TranslatableText {
  return translatableText(
    '{2} calls such as {0} got the status {1}, and no retry followed {3} of them. The trace does not have the error of that server.',
    name,
    status,
    { count: lastCount + retriedCount },
    { count: lastCount },
  );
}

/** A request or test that has made the call has an outcome of its own, and so has a request of a traced server. */
function isAccountedFor(trace: Trace, call: SpanIndex): boolean {
  if (startsOf(trace).get(call)!.owner !== null) return true;
  const exchange = exchangeOf(trace, call);
  return exchange !== null && trace.spans.kind[activityOfMessage(trace, exchange.request)] === spanCode.request;
}
