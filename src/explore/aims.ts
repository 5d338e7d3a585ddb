// Chooses single delays that each put a step just behind a rival: a later step that touches the same file, socket or variable.
//
// A read completes at 1 ms and sets `config`, which a timer uses at 30 ms. The aim delays that read by a little more than 29 ms.

import { createRandom, type Random } from '../model/schedule/random.ts';
import { type ScheduledRun, type Step, siteOf, type ThreadSchedule, type Touch, userSteps } from '../model/schedule/schedule.ts';
import { stepTraits } from '../model/schedule/stepKinds.ts';
import { delayPast } from './crossings.ts';
import { lineOf } from './decidingPair.ts';
import type { Delay } from './shrink.ts';
import { laterIndependentSteps, pick } from './strategies.ts';

interface Aim extends Delay {
  /** Undefined if the two only may share state. */
  readonly shared: Touch | undefined;
  readonly lines: readonly [string, string];
  readonly rival: Step;
}

const max = { ofFiles: 8, ofSockets: 3, ofVariables: 8, stepsOfThread: 100 };

/** The most promising first. Those at variables precede the others, which take turns. */
export function aimDelays({ schedule, touches }: ScheduledRun): Delay[] {
  const random = createRandom(`aim ${schedule.seed}`);
  const aims = schedule.threads.flatMap((thread) => findAims(thread, ({ id }) => touches?.get(`${thread.name} ${id}`) ?? [], random));
  const { file = [], socket = [], server = [], variable = [] } = Object.groupBy(aims, ({ shared }) => shared?.kind ?? 'file');
  // The calls of one line often follow each other through a queue, which no log shows.
  const rank = ({ shared, lines }: Aim): number => (shared && lines[0] !== lines[1] ? 0 : 1);
  const others = file.sort((a, b) => rank(a) - rank(b)).slice(0, max.ofFiles);
  for (const [turn, aim] of rarest([...socket, ...server], max.ofSockets).entries()) others.splice(2 * turn + 1, 0, aim);
  return [...rarest(variable, max.ofVariables), ...others];
}

/** One for each pair of lines and what they share. */
function findAims(thread: ThreadSchedule, touchesOf: (step: Step) => readonly Touch[], random: Random): readonly Aim[] {
  const steps = userSteps(thread);
  // What can't be slow itself, such as a timer, is late if its cause is.
  const slow = new Map<string | undefined, Step | undefined>();
  for (const step of steps) slow.set(step.id, stepTraits[step.kind].delay === 'latency' ? step : slow.get(step.cause));
  const ofKind = (step: Step, kind: Touch['kind']): readonly Touch[] => touchesOf(step).filter((touch) => touch.kind === kind);
  const aimsOf = (step: Step, kind: Touch['kind']): readonly Aim[] => {
    const [delayed, own] = [slow.get(step.id)!, ofKind(step, kind)];
    const sharedWith = (other: Step): Touch | undefined => own.find((a) => ofKind(other, kind).some((b) => conflict(a, b)));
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
    return [...new Set(kind === 'file' ? firsts : [...firsts, ...all])].slice(0, max.stepsOfThread).flatMap((step) => aimsOf(step, kind));
  });
  return firstOfEach(aims, ({ lines, shared }) => `${lines} ${shared?.name}`);
}

/** What many pairs have in common, such as a counter or the step that collects all results, seldom decides. */
function rarest(aims: readonly Aim[], count: number): readonly Aim[] {
  const traitsOf = ({ shared, lines, rival }: Aim): readonly unknown[] => [shared!.name, String(lines), rival];
  const crowds = Map.groupBy(aims.flatMap(traitsOf), (trait) => trait);
  const crowdOf = (aim: Aim): number => Math.max(...traitsOf(aim).map((trait) => crowds.get(trait)!.length));
  const sorted = aims.toSorted((a, b) => crowdOf(a) - crowdOf(b));
  return firstOfEach(sorted, keyOfDelay).slice(0, count);
}

export function keyOfDelay({ thread, id, ms }: Delay): string {
  return `${thread} ${id} ${ms}`;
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
function mayShareState(thread: ThreadSchedule, step: Step, other: Step): boolean {
  const { call, userCode } = siteOf(thread, step.id)!;
  if (call === null || call.file !== userCode?.file) return false;
  return stepTraits[other.kind].delay === 'pause' || siteOf(thread, other.id)!.call?.file === call.file;
}
