// Finds the command or outgoing call that has taken most of a request, if only the code of packages has waited for it.

import { servedCodes } from '../../../model/codes.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { callsOf } from '../../attribution/commandCalls.ts';
import { commandOfSpan, sentAt, unreadFrom } from '../../attribution/commandFacts.ts';
import { startedSpansOf } from '../../attribution/startedSpans.ts';
import { callerOf } from '../../calls/outgoingCalls.ts';
import { isWatched } from '../../coverage.ts';
import { lineOfCommand, withSender } from '../../databases/describeCommands.ts';
import { findingId } from '../../findings/finding.ts';
import type { Found } from '../../findings/rule.ts';
import { adviceForServer } from '../../services/serviceWaits.ts';
import { thresholds } from './thresholds.ts';

/** Null unless one call has taken half of the request. At level `watch`, the owners of such calls are too uncertain. */
export function findSlowCall(trace: Trace, request: SpanIndex): Found | null {
  const { spans, strings } = trace;
  if (!servedCodes.has(spans.kind[request]) || isWatched(trace, request)) return null;
  const endNs = spans.endNs.at(request);
  const totalNs = endNs - spans.startNs.at(request);
  const minNs = Math.max(totalNs / 2, thresholds.minRequestNs.value);
  const isSlow = (span: SpanIndex): boolean => spans.endNs.at(span) <= endNs && timeForPackage(trace, span) >= minNs;
  const call = startedSpansOf(trace)
    .get(request)
    ?.find(({ span }) => isSlow(span))?.span;
  if (call === undefined) return null;

  const command = commandOfSpan(trace).get(call);
  const name = strings[spans.name[request]];
  const callName = strings[spans.name[call]];
  const ns = timeForPackage(trace, call);
  const message = translatableText('{0} took {1}, probably because {2} took {3}.', name, { ns: totalNs }, callName, { ns });
  return {
    id: findingId('slowCall', null, `${name} ${callName}`),
    severity: 'information',
    name,
    location: command === undefined ? null : lineOfCommand(trace, command),
    count: 1,
    message: command === undefined ? message : withSender(trace, message, command),
    ...(command !== undefined && { suggestion: adviceForServer }),
    related: [],
    evidence: [call, request].map((index) => ({ kind: 'span', index })),
  };
}

/** The time of a command at its server, or that of an outgoing call. It is 0 if the user's code waits for it, or if it blocks on purpose. */
function timeForPackage(trace: Trace, span: SpanIndex): Nanoseconds {
  const command = commandOfSpan(trace).get(span);
  if (command === undefined) return callerOf(trace, span).location === null ? trace.spans.endNs.at(span) - trace.spans.startNs.at(span) : 0;
  const hasWait = (callsOf(trace).byCommand.get(command)?.wait ?? -1) >= 0;
  if (hasWait || !command.isAnswered || command.role === 'blocking' || command.role === 'connect') return 0;
  return unreadFrom(trace, command) - sentAt(trace, command) - command.behindNs;
}
