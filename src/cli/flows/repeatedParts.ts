// Decides which commands and outgoing calls of a flow share a line.

import { exactSourceOf } from '../../analysis/attribution/commandCalls.ts';
import { commandOfSpan } from '../../analysis/attribution/commandFacts.ts';
import { senderWithoutLine } from '../../analysis/attribution/commandSenders.ts';
import { groupRepeats, isCommandOrCall } from '../../analysis/attribution/repeats.ts';
import { startsOf } from '../../analysis/attribution/startedSpans.ts';
import type { FlowPart } from '../../analysis/flows/flowTree.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { resultOf } from '../../report/flowParts.ts';

/** Commands and outgoing calls share a line if they have the same parent, name, result and calling function, and nothing is below them. */
export function withRepeatsJoined(trace: Trace, parts: readonly FlowPart[]): readonly (readonly FlowPart[])[] {
  const positions = new Map<FlowPart | null, number>(parts.map((part, at) => [part, at]));
  return groupRepeats(parts, (part, at) => {
    const { item, parent, basis } = part;
    const isPlainCall = item.kind === 'span' && parts[at + 1]?.parent !== part && isCommandOrCall(trace, item.index);
    if (!isPlainCall) return String(at);
    const { lane, detail } = trace.spans;
    return JSON.stringify([
      positions.get(parent),
      lane[item.index],
      resultOf(trace, item.index),
      detail[item.index],
      basis,
      trace.tasks.source[startsOf(trace).get(item.index)?.task ?? -1] ?? 0,
    ]);
  });
}

/** The stacks of only some commands are read. The place of another one is the start of its function. */
export function hasExactPlace(trace: Trace, span: SpanIndex): boolean {
  const command = commandOfSpan(trace).get(span);
  return command === undefined || exactSourceOf(trace, command) !== 0 || senderWithoutLine(trace, command) !== null;
}
