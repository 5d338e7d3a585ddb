// Finds the answer of a service among the causes of a wait.
//
// If a library awaits something that is ready, nothing wakes the rest of its function. The search then goes on in the part before:
//
//     const rows = await query();      part 1 is woken by the answer, and creates part 2
//     await runHooks();                there are no hooks, so part 2 has no waker
//     return rows;                     part 2 wakes the user's function

import { eventCode, functionCodes, taskCode } from '../../model/codes.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { EventIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { type CauseHop, findWaitCauses } from '../blocks/waitCauses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { commandsOf } from './commandFacts.ts';

export interface AnswerCause {
  readonly command: Command;
  /** The number of events between the answer and the end of the wait. */
  readonly distance: number;
  /** Whether no function of the user and no other message is among these. */
  readonly isDirect: boolean;
}

const maxDistance = 256;

/** By the event of their answer. */
export const bySettle: (trace: Trace) => ReadonlyMap<EventIndex, Command> = oncePerTrace(
  (trace): ReadonlyMap<EventIndex, Command> => new Map(commandsOf(trace).flatMap((each) => (each.settle < 0 ? [] : [[each.settle, each]]))),
);

/** The latest answer in the chain of causes of a wait, possibly by way of other functions. O(hops). */
export function answerThatEnded(trace: Trace, wait: WaitIndex): AnswerCause | undefined {
  const { waits, tasks, events } = trace;
  const answers = bySettle(trace);
  if (answers.size === 0) return undefined;
  let distance = 0;
  let isDirect = true;
  for (let first = waits.wokenBy[wait]; first >= 0 && distance < maxDistance; ) {
    const hops = findWaitCauses(trace, wait, undefined, first);
    for (const hop of hops) {
      if (hop.kind === 'wait') continue;
      if (hop.otherThread || hop.timeNs < waits.startNs.at(wait)) return undefined;
      const command = answers.get(hop.event);
      if (command !== undefined) return { command, distance, isDirect };
      if (functionCodes.has(tasks.kind[hop.task]) || events.kind[hop.event] === eventCode.receive) isDirect = false;
      distance++;
    }
    first = causeBefore(trace, hops.at(-1)!);
  }
  return undefined;
}

/** For the end of a chain in a microtask of a library; otherwise −1. */
function causeBefore({ tasks, waits, events }: Trace, last: CauseHop): EventIndex {
  if (tasks.kind[last.task] !== taskCode.promise || tasks.source[last.task] !== 0) return -1;
  if (last.kind === 'event') return events.cause[last.event];
  return waits.wokenBy[last.wait] >= 0 ? waits.wokenBy[last.wait] : tasks.createEvent[last.task];
}
