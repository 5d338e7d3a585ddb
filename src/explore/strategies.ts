// Chooses the delays for each seed. No strategy finds all races fastest, so the seeds take turns.

import type { Plan } from '../model/schedule/contract.ts';
import { createRandom, logUniform, type Random } from '../model/schedule/random.ts';
import {
  beforeStart,
  type Schedule,
  type ScheduleStep,
  siteOf,
  type ThreadSchedule,
  type Touch,
  userSteps,
} from '../model/schedule/schedule.ts';
import { maxPauseMs, stepTraits } from '../model/schedule/stepKinds.ts';
import { delayPast } from './crossings.ts';
import { lineOf, namedSteps } from './decidingPair.ts';
import type { Run } from './run.ts';
import type { Delay } from './shrink.ts';

/** All delays of a run add up to about this, so that timeouts don't expire merely because everything is slow. */
const budgetMs = 600;
const minDelayMs = 0.1;
const maxAimed = { ofFiles: 8, ofSockets: 3, ofVariables: 8, stepsOfThread: 100, furtherPairs: 100_000 };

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
function laterIndependentSteps(
  thread: ThreadSchedule,
  step: ScheduleStep,
  socketsOf = (_: ScheduleStep): string[] => [],
): readonly ScheduleStep[] {
  const effects = new Set([step.id]);
  return namedSteps(thread).filter((other) => {
    const { id, kind, cause = '', atMs } = other;
    if (effects.has(cause) || (kind === 'data' && effects.has(socketsOf(other)[0] ?? ''))) effects.add(id);
    if (effects.has(id)) for (const socket of socketsOf(other)) effects.add(socket);
    return atMs > step.atMs && atMs < step.atMs + 2 * budgetMs && !effects.has(id);
  });
}

function delayPastAnother(random: Random, thread: ThreadSchedule, step: ScheduleStep): number {
  const independent = laterIndependentSteps(thread, step);
  // Otherwise it may be overtaken by something that the baseline run did not get to, such as a timeout.
  if (independent.length === 0 || random() < 0.25) return logUniform(random, 0.5, 2 * budgetMs);
  return pick(random, independent).atMs - step.atMs + minDelayMs * random();
}

/** Puts a step just behind its rival. If a read sets `config` at 1 ms and a timer uses that at 30 ms, the read gets just over 29 ms. */
interface Aim extends Delay {
  /** Undefined if the two only may share state. */
  readonly shared: Touch | undefined;
  readonly lines: readonly [string, string];
  readonly rival: ScheduleStep;
}

/** The most promising first. Those at variables precede the others, which take turns. */
export function aimDelays({ schedule, touches }: Omit<Run, 'failure'>): Aim[] {
  const random = createRandom(`aim ${schedule.seed}`);
  const aims = schedule.threads.flatMap((thread) => findAims(thread, ({ id }) => touches?.get(`${thread.name} ${id}`) ?? [], random));
  const { file = [], socket = [], server = [], variable = [] } = Object.groupBy(aims, ({ shared }) => shared?.kind ?? 'file');
  // The calls of one line often follow each other through a queue, which no log shows.
  const rank = ({ shared, lines }: Aim): number => (shared && lines[0] !== lines[1] ? 0 : 1);
  const others = file.sort((a, b) => rank(a) - rank(b)).slice(0, maxAimed.ofFiles);
  for (const [turn, aim] of rarest([...socket, ...server], maxAimed.ofSockets).entries()) others.splice(2 * turn + 1, 0, aim);
  return [...rarest(variable, maxAimed.ofVariables), ...others];
}

/** One for each pair of lines and what they share. */
function findAims(thread: ThreadSchedule, touchesOf: (step: ScheduleStep) => readonly Touch[], random: Random): readonly Aim[] {
  const steps = userSteps(thread);
  // What can't be slow itself, such as a timer, is late if its cause is.
  const slow = new Map<string | undefined, ScheduleStep | undefined>();
  for (const step of steps) slow.set(step.id, stepTraits[step.kind].delay === 'latency' ? step : slow.get(step.cause));
  const ofKind = (step: ScheduleStep, kind: Touch['kind']): readonly Touch[] => touchesOf(step).filter((touch) => touch.kind === kind);
  const aimsOf = (step: ScheduleStep, kind: Touch['kind']): readonly Aim[] => {
    const [delayed, own] = [slow.get(step.id)!, ofKind(step, kind)];
    const sharedWith = (other: ScheduleStep): Touch | undefined =>
      own.find((a) => touchesOf(other).some((b) => b.kind === kind && conflict(a, b)));
    const independent = laterIndependentSteps(thread, delayed, (other) => ofKind(other, 'socket').map(({ name }) => name));
    const later = independent.filter(({ atMs }) => atMs > step.atMs);
    return [...Map.groupBy(later, (other) => lineOf(thread, other))].flatMap(([line, others]) => {
      const rivals = others.filter(sharedWith);
      if (rivals.length === 0 && !(kind === 'file' && mayShareState(thread, step, others[0]!))) return [];
      const rival = rivals.length === 0 ? others.at(-1)! : kind === 'file' ? pick(random, rivals) : rivals[0]!;
      const lines = [lineOf(thread, step), line] as const;
      return [{ thread: thread.name, id: delayed.id, ms: delayPast(step, rival), shared: sharedWith(rival), lines, rival }];
    });
  };
  const aims = (['file', 'socket', 'server', 'variable'] as const).flatMap((kind) => {
    const all = steps.filter((step) => (kind === 'file' ? slow.get(step.id) === step : slow.get(step.id) && ofKind(step, kind).length > 0));
    const firsts = firstOfEach(all, (step) => lineOf(thread, step));
    const further = kind === 'file' ? [] : all.slice(0, maxAimed.furtherPairs / steps.length);
    return [...new Set([...firsts, ...further])].slice(0, maxAimed.stepsOfThread).flatMap((step) => aimsOf(step, kind));
  });
  return firstOfEach(aims, ({ lines, shared }) => `${lines} ${shared?.name}`);
}

/** What many pairs have in common, such as a counter or the step that collects all results, seldom decides. */
function rarest(aims: readonly Aim[], count: number): readonly Aim[] {
  const traitsOf = ({ shared, lines, rival }: Aim): readonly unknown[] => [shared!.name, String(lines), rival];
  const crowds = Map.groupBy(aims.flatMap(traitsOf), (trait) => trait);
  const crowdOf = (aim: Aim): number => Math.max(...traitsOf(aim).map((trait) => crowds.get(trait)!.length));
  const sorted = aims.toSorted((a, b) => crowdOf(a) - crowdOf(b));
  return firstOfEach(sorted, ({ thread, id, ms }) => `${thread} ${id} ${ms}`).slice(0, count);
}

function firstOfEach<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Item[] {
  return [...Map.groupBy(items, keyOf).values()].map((group) => group[0]!);
}

/** A folder conflicts with the files that it contains. */
function conflict(a: Touch, b: Touch): boolean {
  const contains = (outer: string, inner: string): boolean => inner.startsWith(outer) && /^($|[/\\])/.test(inner.slice(outer.length));
  return a.kind === 'file' ? contains(a.name, b.name) || contains(b.name, a.name) : a.name === b.name && !(a.onlyReads && b.onlyReads);
}

/** Variables are recorded late. The user's own call may share one with the callbacks of its module, and with the code after a sleep. */
function mayShareState(thread: ThreadSchedule, step: ScheduleStep, other: ScheduleStep): boolean {
  const { call, userCode } = siteOf(thread, step.id)!;
  if (call === null || call.file !== userCode?.file) return false;
  return stepTraits[other.kind].delay === 'pause' || siteOf(thread, other.id)!.call?.file === call.file;
}

function pick<Item>(random: Random, items: readonly Item[]): Item {
  return items[Math.floor(random() * items.length)]!;
}
