// Chooses the delays for each seed. No strategy finds all races fastest, so the seeds take turns.

import type { Plan } from '../model/schedule/contract.ts';
import { createRandom, logUniform, type Random } from '../model/schedule/random.ts';
import { beforeStart, type Schedule, type Step, siteOf, type ThreadSchedule, userSteps } from '../model/schedule/schedule.ts';
import { maxPauseMs, stepTraits } from '../model/schedule/stepKinds.ts';
import { namedSteps } from './decidingPair.ts';

/** All delays of a run add up to about this, so that timeouts don't expire merely because everything is slow. */
const budgetMs = 600;
const minDelayMs = 0.1;

type Strategy = (seed: number, baseline: Schedule) => Plan;

const strategies: readonly Strategy[] = [overtake, manyDelays(3), fewLongDelays, overtake, manyDelays(30), manyDelays(300)];

/** @param baseline - the schedule without delays */
export function planFor(seed: number, baseline: Schedule): Plan {
  return strategies[seed % strategies.length]!(seed, baseline);
}

function countSteps({ threads }: Schedule): number {
  return Math.max(4, threads.flatMap(userSteps).length);
}

function manyDelays(maxMs: number): Strategy {
  const meanMs = maxMs / Math.log(maxMs / minDelayMs);
  return (seed, baseline) => ({
    seed,
    delays: {},
    random: { share: Math.min(0.5, budgetMs / meanMs / countSteps(baseline)), minMs: minDelayMs, maxMs },
  });
}

/** About three steps are so late that everything else happens first, as in delay-bounded scheduling (Emmi et al., POPL 2011). */
function fewLongDelays(seed: number, baseline: Schedule): Plan {
  return { seed, delays: {}, random: { share: Math.min(0.5, 3 / countSteps(baseline)), minMs: 50, maxMs: 300 } };
}

/** Delays a few steps of the baseline run until just after a later one. This reaches narrow windows that random delays would miss. */
function overtake(seed: number, baseline: Schedule): Plan {
  const random = createRandom(`overtake ${seed}`);
  const delays: Record<string, Record<string, number>> = {};
  const candidates = baseline.threads.flatMap((thread) =>
    userSteps(thread).flatMap((step) => (stepTraits[step.kind].delay === 'none' ? [] : [{ thread, step }])),
  );
  // Each line is as likely as any other, however often it ran.
  const byLine = [...Map.groupBy(candidates, ({ thread, step }) => JSON.stringify(siteOf(thread, step.id))).values()];
  for (let count = Math.min(candidates.length, 1 + Math.floor(3 * random())); count > 0; count--) {
    const { thread, step } = pick(random, random() < 0.5 ? candidates : pick(random, byLine));
    const ofThread = delays[thread.name] ?? {};
    if (stepTraits[step.kind].delay === 'latency') ofThread[step.id] = delayPastAnother(random, thread, step);
    else ofThread[step.id + (step.kind === 'immediate' || random() < 0.5 ? beforeStart : '')] = logUniform(random, 1, maxPauseMs);
    delays[thread.name] = ofThread;
  }
  // With the random numbers of the baseline run, whose steps these are.
  return { seed: baseline.seed, delays };
}

/** The steps that `step` has not caused, and that a delay can put before it. Data on a socket that it has used counts as an answer. */
export function laterIndependentSteps(thread: ThreadSchedule, step: Step, socketsOf = (_: Step): string[] => []): readonly Step[] {
  const effects = new Set([step.id]);
  return namedSteps(thread).filter((other) => {
    const { id, kind, cause = '', atMs } = other;
    if (effects.has(cause) || (kind === 'data' && effects.has(socketsOf(other)[0] ?? ''))) effects.add(id);
    if (effects.has(id)) for (const socket of socketsOf(other)) effects.add(socket);
    return atMs > step.atMs && atMs < step.atMs + 2 * budgetMs && !effects.has(id);
  });
}

function delayPastAnother(random: Random, thread: ThreadSchedule, step: Step): number {
  const independent = laterIndependentSteps(thread, step);
  // Otherwise it may be overtaken by something that the baseline run did not get to, such as a timeout.
  if (independent.length === 0 || random() < 0.25) return logUniform(random, 0.5, 2 * budgetMs);
  return pick(random, independent).atMs - step.atMs + minDelayMs * random();
}

export function pick<Item>(random: Random, items: readonly Item[]): Item {
  return items[Math.floor(random() * items.length)]!;
}
