// Finds the two commands whose order decides, in a run whose outcome several late commands have changed together.

import type { Plan } from '../../model/schedule/contract.ts';
import { removeUnneeded } from '../removeUnneeded.ts';
import { haveSameOutcome, type Run } from '../run.ts';
import { type Delay, delaysOf, planOf } from '../shrink.ts';
import { type DecidingCommands, findDecidingCommands, type RunPlan } from './decidingCommands.ts';
import { type OrderedCommand, orderedCommands, statementOf } from './orderedCommands.ts';

/** All runs keep the other delays that are needed, so that the last one alone decides. Null if anything but commands was delayed. */
export async function findDelayedCommands(found: Run, run: RunPlan): Promise<DecidingCommands | null> {
  const { seed } = found.schedule;
  const all = delaysOf(found.schedule);
  if (all.length === 0 || all.some((delay) => commandOf(found, delay) === undefined)) return null;

  let changed = found;
  await removeUnneeded(
    () => delaysOf(changed.schedule),
    async (rest) => {
      const tried = await run(planOf(seed, rest));
      if (haveSameOutcome(tried, found)) changed = tried;
    },
  );
  const others = [...delaysOf(changed.schedule)];
  const last = others.pop();
  const held = last && commandOf(changed, last);
  if (last === undefined || held === undefined) return null;

  const count = held.turn - held.turnsBefore - 1;
  const aim = { thread: last.thread, id: last.id, count, minMs: 0, maxMs: 2 * last.ms, statements: [statementOf(held)] };
  return findDecidingCommands(aim, changed, (plan) => run(withDelays(plan, others)));
}

function commandOf({ schedule }: Run, delay: Delay): OrderedCommand | undefined {
  return orderedCommands(schedule).find(({ thread, step }) => thread.name === delay.thread && step.id === delay.id);
}

function withDelays(plan: Plan, delays: readonly Delay[]): Plan {
  const own = Object.entries(plan.delays).flatMap(([thread, byId]) => Object.entries(byId).map(([id, ms]) => ({ thread, id, ms })));
  return { ...plan, ...planOf(plan.seed, [...delays, ...own]) };
}
