// What follows from a step, and what has led to a command, within one thread.

import type { LoggedThread, ScheduledRun, StepId } from '../../model/schedule/schedule.ts';
import { stepTraits } from '../../model/schedule/stepKinds.ts';
import type { OrderedCommand } from './orderedCommands.ts';

/** The nearest step before the write of a command that can be slow, such as the previous answer. */
export function findSlowCause({ thread, writtenIn }: OrderedCommand): StepId | undefined {
  let wanted = writtenIn;
  for (const { id, kind, cause } of thread.steps.toReversed()) {
    if (id !== wanted) continue;
    if (stepTraits[kind].delay === 'latency') return id;
    wanted = cause;
  }
  return undefined;
}

export function findAnswer({ thread, step }: OrderedCommand, run: ScheduledRun): StepId | undefined {
  const effects = findEffects(thread, step.id, run);
  return thread.steps.find(({ id, kind }) => kind === 'data' && effects.has(id))?.id;
}

/** A pool lends a connection to one caller after another, so an answer follows only from the last command on its connection. */
export function findEffects(thread: LoggedThread, start: StepId, { touches }: ScheduledRun): ReadonlySet<StepId | undefined> {
  const effects = new Set<StepId | undefined>([start]);
  const usedSockets = new Set<string | undefined>();
  const lastCommands = new Map<string | undefined, StepId>();
  for (const { id, kind, cause } of thread.steps) {
    const command = thread.origins?.[id]?.command;
    const sockets = (touches?.get(`${thread.name} ${id}`) ?? []).filter((touch) => touch.kind === 'socket').map(({ name }) => name);
    const source = kind === 'data' ? sockets[0] : undefined;
    const exactCause = thread.turns?.[id]?.writtenIn ?? lastCommands.get(source);
    if (command !== undefined) lastCommands.set(command.socket, id);
    const isEffect = exactCause === undefined ? effects.has(cause) || usedSockets.has(source) : effects.has(exactCause);
    if (!isEffect) continue;
    effects.add(id);
    for (const socket of sockets) usedSockets.add(socket);
  }
  return effects;
}
