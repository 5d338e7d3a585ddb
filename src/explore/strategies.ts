// Chooses the delays for each seed. No strategy finds all races fastest, so the seeds take turns.

import type { Plan } from '../model/schedule/contract.ts';
import { createRandom, logUniform, type Random } from '../model/schedule/random.ts';
import { beforeStart, type Schedule, type Step, siteOf, type ThreadSchedule, userSteps } from '../model/schedule/schedule.ts';
import { maxPauseMs, stepTraits } from '../model/schedule/stepKinds.ts';
import { delayPast } from './crossings.ts';
import { lineOf, namedSteps } from './decidingPair.ts';
import type { Run } from './run.ts';
import type { Delay } from './shrink.ts';

/** All delays of a run add up to about this, so that timeouts don't expire merely because everything is slow. */
const budgetMs = 600;
const minDelayMs = 0.1;
const maxAimed = { delays: 8, linesOfThread: 100 };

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

/** The steps that `step` has not caused, and that a delay can put before it. */
function laterIndependentSteps(thread: ThreadSchedule, step: Step): readonly Step[] {
  const effects = new Set([step.id]);
  return namedSteps(thread).filter(({ id, cause, atMs }) => {
    if (cause !== undefined && effects.has(cause)) effects.add(id);
    return atMs > step.atMs && atMs < step.atMs + 2 * budgetMs && !effects.has(id);
  });
}

function delayPastAnother(random: Random, thread: ThreadSchedule, step: Step): number {
  const independent = laterIndependentSteps(thread, step);
  // Otherwise it may be overtaken by something that the baseline run did not get to, such as a timeout.
  if (independent.length === 0 || random() < 0.25) return logUniform(random, 0.5, 2 * budgetMs);
  return pick(random, independent).atMs - step.atMs + minDelayMs * random();
}

/** Single delays that each put a step just behind one that it may race with: one for each pair of lines, the most promising first. */
export function aimDelays({ schedule, paths }: Run): Delay[] {
  const random = createRandom(`aim ${schedule.seed}`);
  const aims = schedule.threads.flatMap((thread) => {
    const byLine = (steps: readonly Step[]): readonly Step[][] => [...Map.groupBy(steps, (step) => lineOf(thread, step)).values()];
    const slow = byLine(userSteps(thread).filter(({ kind }) => stepTraits[kind].delay === 'latency')).map((steps) => steps[0]!);
    return slow.slice(0, maxAimed.linesOfThread).flatMap((step) =>
      byLine(laterIndependentSteps(thread, step)).flatMap((others) => {
        const pathOf = ({ id }: Step): string | undefined => paths?.get(`${thread.name} ${id}`);
        const ofFile = others.filter((other) => overlap(pathOf(step), pathOf(other)));
        if (ofFile.length === 0 && !mayShareState(thread, step, others[0]!)) return [];
        // The calls of one line often follow each other through a queue, which no log shows.
        const rank = ofFile.length > 0 && lineOf(thread, step) !== lineOf(thread, others[0]!) ? 0 : 1;
        const rival = ofFile.length > 0 ? pick(random, ofFile) : others.at(-1)!;
        return [{ thread: thread.name, id: step.id, ms: delayPast(step, rival), rank }];
      }),
    );
  });
  return aims.sort((a, b) => a.rank - b.rank).slice(0, maxAimed.delays);
}

/** Whether they are the same file, or one is a folder that contains the other. */
function overlap(a: string | undefined, b: string | undefined): boolean {
  const contains = (outer: string, inner: string): boolean => inner.startsWith(outer) && /^($|[/\\])/.test(inner.slice(outer.length));
  return a !== undefined && b !== undefined && (contains(a, b) || contains(b, a));
}

/** No log has variables. The user's own call may share one with the callbacks of its module, and with the code after a sleep. */
function mayShareState(thread: ThreadSchedule, step: Step, other: Step): boolean {
  const { call, userCode } = siteOf(thread, step.id)!;
  if (call === null || call.file !== userCode?.file) return false;
  return stepTraits[other.kind].delay === 'pause' || siteOf(thread, other.id)!.call?.file === call.file;
}

function pick<Item>(random: Random, items: readonly Item[]): Item {
  return items[Math.floor(random() * items.length)]!;
}
