// Finds the commands that a SQL server has kept waiting.

import type { Command } from '../../model/trace/commands.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { commandsOf, endedAt, sentAt, threadOf } from '../attribution/commandFacts.ts';
import { limited } from '../cutSearches.ts';
import { reachesEnd, seenUntil } from '../traceEnd.ts';
import { isOverdue } from '../waitGraph/overdue.ts';

/** The codes of Postgres and MySQL for a command that has waited too long. */
const timeouts: ReadonlySet<string> = new Set(['55P03', '57014', 'error 1205', 'error 1969', 'error 3024']);
const maxBlocked = 100;

/** The commands that the server has never answered, or has given up, with the middle of their wait. */
export function blockedCommands(trace: Trace): readonly { readonly command: Command; readonly atNs: Nanoseconds }[] {
  const isStuck = (command: Command): boolean =>
    endedAt(trace, command) === Number.POSITIVE_INFINITY
      ? reachesEnd(trace, threadOf(trace, command)) && isOverdue(trace, threadOf(trace, command), sentAt(trace, command))
      : timeouts.has(trace.strings[trace.spans.detail[command.span]]);
  const stuck = commandsOf(trace).filter((command) => command.behindNs !== Number.POSITIVE_INFINITY && isStuck(command));
  return limited(trace, stuck, maxBlocked, 'blocked commands').map((command) => ({
    command,
    atNs: (sentAt(trace, command) + Math.min(endedAt(trace, command), seenUntil(trace, threadOf(trace, command)) || Infinity)) / 2,
  }));
}
