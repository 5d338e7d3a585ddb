// Finds the command whose response hands the results of a pipeline to the user. The earlier ones can lack a call of their own.

import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { commandsOf, sentAt, threadOf } from '../attribution/commandFacts.ts';
import { allCallsOf } from '../attribution/mergedCalls.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** It is the command itself if that has a call of its own, or has left in no pipeline. O(commands) once per trace. */
export function findAwaitedCommand(trace: Trace, command: Command): Command {
  if (command.writer === null || allCallsOf(trace, command).length > 0) return command;
  return lastOfWrites(trace).get(keyOfWrite(trace, command)) ?? command;
}

/** A client can also put the commands of several callers into one write, so the call must be the one that has written. */
const lastOfWrites = oncePerTrace((trace) => {
  const awaited = commandsOf(trace).filter((each) => each.writer !== null && allCallsOf(trace, each)[0]?.task === each.writer.task);
  return new Map(awaited.map((each) => [keyOfWrite(trace, each), each]));
});

function keyOfWrite(trace: Trace, command: Command): string {
  return `${threadOf(trace, command)} ${command.connection} ${sentAt(trace, command)}`;
}
