// Marks the steps that decide a deadlock: those after which a call waits for ever, and those that have taken the locks that it wants.

import type { Effect } from '../../analysis/steps/effects.ts';
import type { Step } from '../../analysis/steps/findSteps.ts';
import { never } from '../../analysis/waitGraph/lock.ts';
import { locksOf } from '../../analysis/waitGraph/lockUses.ts';
import { openWaitOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';

/** `steps`: the last ones of the calls of a finding. Those of a race have their marks already, and get no others. */
export function markDeadlock(trace: Trace, steps: readonly Step[]): readonly Step[] {
  if (steps.some(({ effects }) => effects.some(({ isMarked }) => isMarked))) return steps;
  const lastSteps = new Map(steps.map((step) => [step.task, step]));
  const wanted = locksOf(trace).filter(({ uses }) =>
    uses.some(({ requester, grantedNs }) => grantedNs === never && lastSteps.has(requester)),
  );
  const held = wanted.flatMap(({ uses }) => uses.filter(({ releasedNs }) => releasedNs === never));
  const takesWantedLock = ({ kind, task, atNs }: Effect): boolean =>
    kind === 'acquire' && held.some(({ holder, grantedNs }) => holder === task && grantedNs === atNs);
  const startsOpenWait = (step: Step): boolean => lastSteps.get(step.task) === step && openWaitOf(trace, step.task) >= 0;
  return steps.map((step) => ({ ...step, isMarked: startsOpenWait(step) || step.effects.some(takesWantedLock) }));
}
