// Finds the answer of a service among the causes of a wait.

import { eventCode, functionCodes } from '../../model/codes.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { EventIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { findWaitCauses } from '../blocks/waitCauses.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { commandsOf } from './commandFacts.ts';

export interface AnswerCause {
  readonly command: Command;
  /** The number of events between the answer and the end of the wait. */
  readonly distance: number;
}

/** A mapper passes an answer through many layers. */
const maxHops = 256;

/** By the event of their answer. */
export const bySettle: (trace: Trace) => ReadonlyMap<EventIndex, Command> = oncePerTrace(
  (trace): ReadonlyMap<EventIndex, Command> => new Map(commandsOf(trace).flatMap((each) => (each.settle < 0 ? [] : [[each.settle, each]]))),
);

/** The latest answer in the chain of causes of a wait, by way of other functions too unless `onlyDirect`. O(hops). */
export function answerThatEnded(trace: Trace, wait: WaitIndex, onlyDirect = false): AnswerCause | undefined {
  const { waits, tasks, events } = trace;
  const answers = bySettle(trace);
  if (answers.size === 0) return undefined;
  const isDetour = (event: number): boolean =>
    functionCodes.has(tasks.kind[events.task[event]]) || events.kind[event] === eventCode.receive;
  const isLast = (event: number): boolean => answers.has(event) || (onlyDirect && isDetour(event));
  let distance = 0;
  for (const hop of findWaitCauses(trace, wait, maxHops, waits.wokenBy[wait], isLast)) {
    if (hop.kind === 'wait') continue;
    if (hop.otherThread || hop.timeNs < waits.startNs.at(wait)) break;
    const command = answers.get(hop.event);
    if (command !== undefined) return { command, distance };
    distance++;
  }
  return undefined;
}
