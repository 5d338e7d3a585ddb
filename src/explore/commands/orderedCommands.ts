// The commands of all threads of a run, in the order in which they have left for their servers.

import type { CommandFacts, LoggedThread, Schedule, Step } from '../../model/schedule/schedule.ts';

export interface OrderedCommand extends CommandFacts {
  readonly thread: LoggedThread;
  readonly step: Step;
  readonly turn: number;
}

export function orderedCommands({ threads }: Schedule): readonly OrderedCommand[] {
  const commands = threads.flatMap((thread: LoggedThread) =>
    thread.steps.flatMap((step) => {
      const facts = thread.origins?.[step.id]?.command;
      return facts === undefined ? [] : [{ ...facts, thread, step, turn: thread.turns![step.id]!.number }];
    }),
  );
  return commands.sort((a, b) => a.turn - b.turn);
}

export function conflict(a: OrderedCommand, b: OrderedCommand): boolean {
  return !(a.onlyReads && b.onlyReads) && a.tables.some((table) => b.tables.includes(table));
}
