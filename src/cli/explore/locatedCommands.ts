// Adds their lines and their senders to the two commands whose order decides. The scheduler knows only their names.

import { sentAt, threadOf } from '../../analysis/attribution/commandFacts.ts';
import { ownerAt } from '../../analysis/attribution/owners.ts';
import { lineOfCommand, taskOfCommand } from '../../analysis/databases/describeCommands.ts';
import { explainCommands, senders } from '../../explore/commands/decidingCommands.ts';
import { spanCode } from '../../model/codes.ts';
import type { DecidingEvent, FailureExplanation } from '../../model/schedule/report.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Command } from '../../model/trace/commands.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { markedCommand } from '../../viewmodel/own/decidingOrder.ts';

/** Null unless both events are commands of the trace of the failing run. */
export function withLocatedCommands({ order }: FailureExplanation, trace: Trace): FailureExplanation | null {
  const first = markedCommand(trace, 0);
  const second = markedCommand(trace, 1);
  if (order === null || first === undefined || second === undefined) return null;
  const locate = (event: DecidingEvent, command: Command, other: Command): DecidingEvent => {
    const place = lineOfCommand(trace, command);
    const text = place === null ? event.text : translatableText('{0} ({1})', event.text, shortLocation(place));
    return { ...event, place, text: withSender(text, trace, command, other) };
  };
  return explainCommands(locate(order[0], first, second), locate(order[1], second, first));
}

/** Of the two requests, the first is the one that has started earlier. */
function withSender(text: TranslatableText, trace: Trace, command: Command, other: Command): TranslatableText {
  const ownNs = startOfRequest(trace, command);
  const otherNs = startOfRequest(trace, other);
  if (ownNs < otherNs) return senders.firstRequest(text);
  if (ownNs > otherNs) return senders.secondRequest(text);
  const isElsewhere = threadOf(trace, command) !== threadOf(trace, other) && command === markedCommand(trace, 1);
  return isElsewhere ? senders.otherThread(text) : text;
}

/** NaN if it belongs to none. */
function startOfRequest(trace: Trace, command: Command): number {
  const owner = ownerAt(trace, taskOfCommand(trace, command), sentAt(trace, command));
  return owner !== null && trace.spans.kind[owner.span] === spanCode.request ? trace.spans.startNs.at(owner.span) : Number.NaN;
}
