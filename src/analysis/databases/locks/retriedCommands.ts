// Tells whether a call has repeated a statement that has failed. The values say nothing: a retry can compute new ones, and another
// order can have the same.
//
//     for (;;) try { await transfer(); break; } catch {}      repeated: the caller has come to the same line again
//     await order(1).catch(log); await order(1);              not repeated: that is another call

import type { Command } from '../../../model/trace/commands.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { callsOf } from '../../attribution/commandCalls.ts';
import { commandsOf, endedAt, hasFailed, sentAt } from '../../attribution/commandFacts.ts';
import { type Caller, callersOf } from '../races/callers.ts';

/** Whether the repetition has succeeded. O(commands). */
export function wasRetried(trace: Trace, failed: Command): boolean {
  const isSame = (each: Command): boolean => each.content !== undefined && each.content.shape === failed.content?.shape;
  const hasSucceededLater = (each: Command): boolean => sentAt(trace, each) > endedAt(trace, failed) && !hasFailed(trace, each);
  return commandsOf(trace).some((each) => isSame(each) && hasSucceededLater(each) && isOfSameCall(trace, failed, each));
}

function isOfSameCall(trace: Trace, failed: Command, later: Command): boolean {
  const { tasks, waits } = trace;
  const own = callersOfCommand(trace, failed);
  const others = callersOfCommand(trace, later);
  const depth = others.findIndex(({ task }) => own.some((each) => each.task === task));
  if (depth < 0) return false;
  const common = own.find(({ task }) => task === others[depth].task)!;
  if (common === own[0] && depth === 0) return true;

  // A call that was running already, as another one of a `Promise.all`, repeats nothing.
  const isStartedLater = depth === 0 || tasks.createdNs.at(others[depth - 1].task) >= endedAt(trace, failed);
  const callsItself = depth > 0 && tasks.source[others[depth - 1].task] === tasks.source[common.task];
  return isStartedLater && (callsItself || waits.source[others[depth].wait] === waits.source[common.wait]);
}

function callersOfCommand(trace: Trace, command: Command): readonly Caller[] {
  const call = callsOf(trace).byCommand.get(command);
  return call === undefined ? [] : callersOf(trace, call, sentAt(trace, command));
}
