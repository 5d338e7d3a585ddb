// Chooses the steps that matter to a finding, so that its picture fits a view.
//
//     dine #1   calls pickUp   gets lock 1   calls log   calls pickUp   wants lock 2      all its steps
//     dine #1                  gets lock 1                              wants lock 2      those that matter
//
// The marked steps always stay. Others stay only if they tell something, and as long as the picture is small.

import type { Step } from '../../analysis/steps/findSteps.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { Nanoseconds } from '../../model/units.ts';

/** So many steps with long words fit the panel of the editor. */
const roomySteps = 8;

/** Marks the step with which each of these calls has failed, or has begun to wait for ever. */
export function markLastSteps(steps: readonly Step[], failed: readonly TaskIndex[]): readonly Step[] {
  const lastSteps = new Map(steps.filter(isInCall).map((step) => [step.task, step]));
  const marked = new Set(failed.map((task) => lastSteps.get(task)));
  return steps.map((step) => (marked.has(step) ? { ...step, isMarked: true } : step));
}

/** Not so the report that Node.js prints at the end of a failed run. */
function isInCall({ effects }: Step): boolean {
  return !effects.some(({ isOutsideTasks }) => isOutsideTasks);
}

export function isMarkedStep({ isMarked, effects }: Step): boolean {
  return isMarked === true || effects.some((effect) => effect.isMarked);
}

/** `sentNs`: when the calls have sent messages to each other. */
export function stepsThatMatter(all: readonly Step[], sentNs: readonly Nanoseconds[]): readonly Step[] {
  const steps = all.filter(isInCall);
  const lastSteps = new Map(steps.map((step) => [step.task, step]));
  const startsLane = ({ ending }: Step): boolean => ending.kind === 'call' && lastSteps.has(ending.task);
  const sends = ({ fromNs, toNs }: Step): boolean => sentNs.some((atNs) => atNs >= fromNs && atNs <= toNs);
  const tells = (step: Step): boolean => step.effects.length > 0 || startsLane(step) || sends(step);

  const marked = steps.filter(isMarkedStep);
  // Without a mark, it matters how the calls overlap.
  const firstSteps = new Map(steps.toReversed().map((step) => [step.task, step]));
  const kept = new Set(marked.length > 0 ? marked : [...firstSteps.values(), ...steps.filter(tells), ...lastSteps.values()]);
  for (const step of steps.toReversed()) {
    if (kept.size >= roomySteps) break;
    if (tells(step)) kept.add(step);
  }

  const shownCalls = new Set(Array.from(kept, ({ task }) => task));
  return steps.filter((step) => kept.has(step) || (!shownCalls.has(step.task) && lastSteps.get(step.task) === step));
}
