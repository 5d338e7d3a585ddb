// Plans for a program that fails without delays: each makes everything that one line starts so slow that the rest comes first.
//
// A failure needs one wrong order, but a pass needs the right order each time that the race occurs. Single delays seldom give that.

import type { Plan } from '../model/schedule/contract.ts';
import { type LoggedThread, type Schedule, type ScheduleStep, userSteps } from '../model/schedule/schedule.ts';
import { stepTraits } from '../model/schedule/stepKinds.ts';
import { conflict, type OrderedCommand, orderedCommands, shareConnection } from './commands/orderedCommands.ts';
import { lineOf } from './decidingPair.ts';
import { type Delay, planOf } from './shrink.ts';

const max = { plans: 12, stepsOfLine: 8, commands: 1000 };
/** Longer delays would let common timeouts expire. */
const delayMs = { min: 300, max: 1200 };

/** The plans that delay a command with a conflict on another connection come first. */
export function planSlowLines(baseline: Schedule): Plan[] {
  const lines = [...slowCommands(baseline), ...baseline.threads.flatMap(slowOperations)];
  return lines.slice(0, max.plans).map((delays) => planOf(baseline.seed, delays));
}

/** The log has no line of a command, so its name stands for that. */
function slowCommands(baseline: Schedule): readonly (readonly Delay[])[] {
  const commands = orderedCommands(baseline).slice(-max.commands);
  const rivalsOf = (own: OrderedCommand): readonly OrderedCommand[] =>
    commands.filter((other) => other.turn > own.turn && !shareConnection(own, other) && conflict(own, other));
  const contested = commands.filter((command) => rivalsOf(command).length > 0);
  // The commands of Redis all count as conflicting, so those with a table are more promising.
  const rank = ([first]: readonly OrderedCommand[]): number => 2 * Number(first!.isShared) + Number(first!.onlyReads);
  const alike = [...Map.groupBy(contested, ({ thread, name }) => `${thread.name} ${name}`).values()];
  return alike
    .sort((a, b) => rank(a) - rank(b))
    .map((own) => own.slice(0, max.stepsOfLine).map(({ thread, step }) => ({ thread: thread.name, id: step.id, ms: delayMs.min })));
}

function slowOperations(thread: LoggedThread): readonly (readonly Delay[])[] {
  const steps = userSteps(thread);
  const endMs = steps.at(-1)?.atMs ?? 0;
  const delayable = steps.filter(({ kind }) => kind !== 'command' && stepTraits[kind].delay !== 'none');
  const lines = [...Map.groupBy(delayable, (step) => `${step.kind} ${lineOf(thread, step)}`).values()];
  // A program has few lines with timers, and they often stand for its slow parts.
  const isPause = ([first]: readonly ScheduleStep[]): boolean => stepTraits[first!.kind].delay === 'pause';
  return lines
    .sort((a, b) => Number(isPause(b)) - Number(isPause(a)))
    .map((own) => {
      // One pause of the thread makes all its timers due.
      const slow = own.slice(0, isPause(own) ? 1 : max.stepsOfLine);
      const ms = Math.min(delayMs.max, Math.max(delayMs.min, (endMs - own[0]!.atMs) / slow.length));
      return slow.map(({ id }) => ({ thread: thread.name, id, ms }));
    });
}
