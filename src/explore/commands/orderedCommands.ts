// The commands of all threads of a run, in the order in which they have left for their servers.

import type { CommandFacts, LoggedThread, Schedule, ScheduleStep, StepId } from '../../model/schedule/schedule.ts';

export interface OrderedCommand extends CommandFacts {
  readonly thread: LoggedThread;
  readonly step: ScheduleStep;
  readonly turn: number;
  readonly writtenIn: StepId | undefined;
}

export function orderedCommands({ threads }: Schedule): readonly OrderedCommand[] {
  const commands = threads.flatMap((thread: LoggedThread) =>
    thread.steps.flatMap((step) => {
      const facts = thread.origins?.[step.id]?.command;
      if (facts === undefined) return [];
      const { number, writtenIn } = thread.turns![step.id]!;
      return [{ ...facts, thread, step, turn: number, writtenIn }];
    }),
  );
  return commands.sort((a, b) => a.turn - b.turn);
}

/** Whether the server has certainly got them in this order. Without an answer, the first may still be on its way. */
export function arrivesBefore(first: OrderedCommand, second: OrderedCommand): boolean {
  const wasAnswered = !second.thread.turns![second.step.id]!.unanswered.includes(first.turn);
  return first.turn < second.turn && (wasAnswered || shareConnection(first, second));
}

export function shareConnection(a: OrderedCommand, b: OrderedCommand): boolean {
  return a.thread === b.thread && a.socket === b.socket;
}

/** Identifies it within its run. */
export function keyOf({ thread, step }: OrderedCommand): string {
  return `${thread.name} ${step.id}`;
}

/** Compares commands of different runs. It has no connection, because a pool lends other ones in each run. */
export function statementOf({ thread, name }: OrderedCommand): string {
  return `${thread.name} ${name}`;
}

export function conflict(a: OrderedCommand, b: OrderedCommand): boolean {
  return !(a.onlyReads && b.onlyReads) && a.tables.some((table) => b.tables.includes(table));
}
