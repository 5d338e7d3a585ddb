// Recognizes the answers of Redis that are neither a success nor a failure of the program.

import { activityCode } from '../../model/codes.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { commandOfSpan, connectionsOf, nameOf } from '../attribution/commandFacts.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** Whether the server lacked a script, and the client then sent a script on that connection. */
export function isScriptMiss(trace: Trace, span: SpanIndex): boolean {
  return commandOfSpan(trace).has(span) && scriptMissesOf(trace).has(span);
}

/** Whether a command was only queued by `MULTI`. Its result is in the answer to `EXEC`. */
export function isQueuedInMulti(trace: Trace, span: SpanIndex): boolean {
  const command = commandOfSpan(trace).get(span);
  return command?.service === 'Redis' && command.isInTransaction && trace.spans.outcome[span] === activityCode.unknown;
}

const scriptMissesOf = oncePerTrace((trace): ReadonlySet<SpanIndex> => {
  const sendsScript = (command: Command): boolean => /^Redis (?:EVAL|SCRIPT)\b/.test(nameOf(trace, command));
  const earlier = connectionsOf(trace).flatMap((own) => own.slice(0, own.findLastIndex(sendsScript) + 1));
  return new Set(earlier.map(({ span }) => span).filter((span) => trace.strings[trace.spans.detail[span]] === 'NOSCRIPT'));
});
