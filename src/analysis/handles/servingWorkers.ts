// Recognizes a worker that was still serving its queue or channel at the end of a run. Like a server, it is meant to run until it is stopped.

import { spanCode } from '../../model/codes.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { ThreadIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { activitiesOf } from '../activities/taskActivities.ts';
import { connectionsOf, nameOf, threadOf } from '../attribution/commandFacts.ts';
import { seenUntil } from '../traceEnd.ts';
import { handlesOpenDuring } from './openHandles.ts';

const subscribes = /^Redis [PS]?SUBSCRIBE$/;

/** O(commands + activities). */
export function isServingWorker(trace: Trace, thread: ThreadIndex): boolean {
  const endNs = seenUntil(trace, thread);
  if (!handlesOpenDuring(trace, thread, endNs, endNs).some(({ kind }) => kind === 'socket')) return false;

  const toRedis = connectionsOf(trace).filter(([first]) => first.service === 'Redis' && threadOf(trace, first) === thread);
  if (toRedis.length > 0) return toRedis.some((commands) => awaitsWork(trace, commands.at(-1)!));
  // The protocols of other brokers are not decoded, so only its handlers show that a process is a consumer.
  const { kind } = trace.spans;
  return activitiesOf(trace)[thread].some((span) => kind[span] === spanCode.job || kind[span] === spanCode.message);
}

/** For the last command of a connection. */
function awaitsWork(trace: Trace, command: Command): boolean {
  return (command.role === 'blocking' && !command.isAnswered) || subscribes.test(nameOf(trace, command));
}
