// Finds the calls whose reads a library has merged into the command of another call, as a data loader does.
//
//     await find(1) ──┬── SELECT … IN (1, 2) ── answer ──┬── resumes      the call of the command
//     await find(2) ──┘                                  ├── resumes      merged: it has sent nothing, and gets the answer in the same way
//     await connect()                                    └─ release ── resumes      not merged

import { entryOf } from '../../model/entryOf.ts';
import type { Command, UserCall } from '../../model/trace/commands.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { factsAt } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { type AnswerCause, answerThatEnded } from './answerCauses.ts';
import { callsOf } from './commandCalls.ts';
import { sentAt } from './commandFacts.ts';
import { isLibraryWait } from './libraryWaits.ts';

/** The call of a command, and then the merged ones. Empty if unknown. O(waits × hops) once per trace. */
export function allCallsOf(trace: Trace, command: Command): readonly UserCall[] {
  const call = callsOf(trace).byCommand.get(command);
  return call === undefined ? [] : [call, ...(mergedCallsOf(trace).get(command) ?? [])];
}

const mergedCallsOf = oncePerTrace((trace) => {
  const merged = new Map<Command, UserCall[]>();
  const { byWait } = callsOf(trace);
  for (let wait = 0; wait < trace.waits.count; wait++) {
    if (byWait.has(wait) || !isLibraryWait(trace, wait)) continue;
    const answer = answerThatEnded(trace, wait, true);
    if (answer === undefined || !isMerged(trace, wait, answer)) continue;
    entryOf(merged, answer.command, () => []).push({ task: trace.waits.task[wait], wait });
  }
  return merged;
});

function isMerged(trace: Trace, wait: WaitIndex, { command, distance }: AnswerCause): boolean {
  const { waits } = trace;
  if (command.role !== 'read' || waits.startNs.at(wait) > sentAt(trace, command)) return false;
  const ownWait = callsOf(trace).byCommand.get(command)?.wait ?? -1;
  if (ownWait < 0) return false;
  const callee = factsAt(trace, waits.source[wait]).awaitedName;
  const isSameCallee = callee !== undefined && callee === factsAt(trace, waits.source[ownWait]).awaitedName;
  return isSameCallee || distance === answerThatEnded(trace, ownWait)?.distance;
}
