// Reports events that swapped their order, once for each pair of source lines.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { describeRunStep, nameOfRunStep, placeOfRunStep } from './describeStep.ts';
import type { Divergence, Run, RunStep } from './step.ts';
import { happenedInBoth, isMatched, type MatchedStep } from './step.ts';

/** Two steps of run A, in their order. */
type Swap = readonly [MatchedStep, MatchedStep];

/** A step that came late in one run is close to those that overtook it, in at least one of the runs. */
const maxDistance = 64;

/** From a request through a timer of the server and the response to the `await` of the client. */
const maxHops = 3;

/** A line with this many swapped steps runs in no particular order, like that of a pool or a polling loop. */
const minUnorderedSteps = 4;

interface Swaps {
  readonly swaps: readonly Swap[];
  /** Whether a step of run A belongs to a line that swaps all the time. */
  readonly isUnordered: (step: RunStep) => boolean;
}

/** @param isSuspect - whether a step belongs to a test whose result has changed */
export function compareOrder(a: Run, isSuspect: (step: RunStep) => boolean): readonly Divergence[] {
  const { swaps, isUnordered } = findSwaps(a);
  if (swaps.length === 0) return [];
  const ordinals = numberTasks(a);
  // All unordered lines of a function count as one, and so does everything that an interval has overtaken.
  const codeOf = (step: RunStep): number | string => (isUnordered(step) ? a.trace.tasks.source[step.task] : step.source) || step.kind;
  const groupOf = (swap: Swap): string => String(swap.find(({ kind }) => kind === 'interval')?.source ?? swap.map(codeOf).sort());
  const groups = Map.groupBy(swaps, (swap) => `${swap.some(isSuspect)} ${groupOf(swap)}`);
  return Array.from(groups.values(), (alike) => ({
    ...describeSwap(alike[0], ordinals),
    count: alike.length,
    isCommon: alike[0].some((step) => isUnordered(step) || step.source === 0),
  }));
}

function describeSwap(swap: Swap, ordinals: Uint32Array): Omit<Divergence, 'count' | 'isCommon'> {
  const [first, second] = swap;
  const { tasks } = first.run.trace;
  const isSameFunction = tasks.source[first.task] === tasks.source[second.task];
  const describe = (step: RunStep, inA: RunStep = step): TranslatableText =>
    isSameFunction && first.kind === second.kind ? describeCall(step, ordinals[inA.task]) : describeRunStep(step);
  return {
    kind: 'order',
    message: swapText(swap, describe),
    places: [
      ...swap.map((step) => placeOfRunStep(step, describe(step))),
      ...[second, first].map((step) => placeOfRunStep(step.twin, describe(step.twin, step))),
    ],
    steps: [first, second, first.twin, second.twin],
  };
}

/** Starts with a run in which both steps have happened. */
function swapText([first, second]: Swap, describe: (step: RunStep, inA?: RunStep) => TranslatableText): TranslatableText {
  const inA = [describe(first), describe(second)];
  const inB = [describe(second.twin, second), describe(first.twin, first)];
  if (second.hasHappened && first.twin.hasHappened)
    return hasOtherWords(first) || hasOtherWords(second)
      ? translatableText('In A, {0} before {1}. In B, {2} before {3}.', ...inA, ...inB)
      : translatableText('In A, {0} before {1}. In B, the order was reversed.', ...inA);
  if (!second.hasHappened && !first.twin.hasHappened) return translatableText('In A, {0}. In B, {1} instead.', inA[0], inB[0]);
  const values = second.hasHappened ? ['A', ...inA, 'B'] : ['B', ...inB, 'A'];
  return translatableText('In {0}, {1} before {2}. In {3}, only the second of these happened.', ...values);
}

/** Lines and requests correspond even if their numbers differ, and then B has not had what A has. A message is named by its sender. */
function hasOtherWords({ kind, name, twin }: MatchedStep): boolean {
  return kind !== 'message' && name !== twin.name;
}

/** Distinguishes calls of the same function. */
function describeCall(step: RunStep, ordinal: number): TranslatableText {
  if (ordinal === 0 || step.source === 0) return describeRunStep(step);
  const text = describeRunStep(step, translatableText('{0} (call {1})', nameOfRunStep(step), { count: ordinal }));
  const { cause } = step;
  return cause?.kind === 'response' || cause?.kind === 'message' ? translatableText('{0} (after {1})', text, describeRunStep(cause)) : text;
}

/** By task: its ordinal among those with the same source, from 1; 0 without a source. */
function numberTasks({ trace: { tasks, sources } }: Run): Uint32Array {
  const counts = new Uint32Array(sources.count);
  return new Uint32Array(tasks.count).map((_, task) => tasks.source[task] && ++counts[tasks.source[task]]);
}

/**
 * Finds steps of a thread that happened in one order in A, and in the other in B.
 *
 * One swap reorders everything that follows from its two steps. So a pair counts only if both were possible at once: in each run, the
 * cause of the later step had already happened when the earlier step did.
 * O(steps × (log steps + maxDistance)).
 */
function findSwaps(a: Run): Swaps {
  const steps = a.steps.matched.filter((step) => step.hasHappened || step.twin.hasHappened);
  const nearest = swapsAmong(steps);
  const byLine = Map.groupBy(new Set(nearest.flat()), ({ source, kind }) => source || kind);
  const isUnordered = ({ source, kind }: RunStep): boolean =>
    kind === 'interval' || (byLine.get(source || kind)?.length ?? 0) >= minUnorderedSteps;
  // Unordered steps get between any two others, and hide their swap.
  const hidden = nearest.length === 0 ? [] : swapsAmong(steps.filter((step) => !isUnordered(waiterOf(step))));
  const unique = new Map(nearest.concat(hidden).map((swap) => [`${swap[0].key} ${swap[1].key}`, swap]));
  return { swaps: [...unique.values()], isUnordered };
}

/** For each step, its nearest swap in each run. */
function swapsAmong(steps: MatchedStep[]): readonly Swap[] {
  const inB = swapsIn(steps.map(({ twin }) => twin)).map(([first, second]): Swap => [second.twin, first.twin]);
  return swapsIn(steps).concat(inB).map(asWaiters);
}

function swapsIn(steps: MatchedStep[]): readonly Swap[] {
  steps.sort((one, other) => one.thread - other.thread || one.position - other.position);
  const swaps: Swap[] = [];
  steps.forEach((first, at) => {
    const end = Math.min(steps.length, at + maxDistance);
    let later = at + 1;
    while (later < end && !isSwap(first, steps[later])) later++;
    if (later < end) swaps.push([first, steps[later]]);
  });
  return swaps;
}

function isSwap(first: MatchedStep, second: MatchedStep): boolean {
  if (!precedes(second.twin, first.twin) || !precedes(first, second)) return false;
  const wasPossible = hasOtherCause(first) && hasOtherCause(second) ? wasWaiting : wasCaused;
  return wasPossible(second, first) && wasPossible(first.twin, second.twin);
}

function precedes(first: RunStep, second: RunStep): boolean {
  return first.position < second.position && first.thread === second.thread && first.hasHappened;
}

/** As when two replies on one channel swap: the messages look the same, but each wakes the other caller. */
function hasOtherCause(step: MatchedStep): boolean {
  return step.wait >= 0 && step.cause !== null && step.cause.twin !== step.twin.cause && happenedInBoth(step);
}

function wasCaused({ cause }: RunStep, at: RunStep): boolean {
  return (cause?.position ?? -1) < at.position;
}

function wasWaiting({ run: { trace }, wait }: RunStep, at: RunStep): boolean {
  return trace.waits.startNs.at(wait) <= trace.events.timeNs.at(at.position);
}

/** Prefers the code that waited for the two steps, if it has swapped too. Users know `await sleep()`, and not the timer in it. */
function asWaiters(swap: Swap): Swap {
  const [first, second] = swap.map(waiterOf);
  return first.position < second.position && second.twin.position < first.twin.position ? [first, second] : swap;
}

/** The code that waited for a timer or message in both runs, or else the step itself. */
function waiterOf(step: MatchedStep): MatchedStep {
  let at = step;
  for (let hops = 0; hops <= maxHops; hops++) {
    if (at.kind === 'resume' || at.kind === 'reaction' || at.kind === 'call') return at;
    const effect = at.effect ?? at.twin.effect?.twin ?? null;
    if (effect === null || !isMatched(effect) || !follows(effect, at) || !follows(effect.twin, at.twin)) break;
    at = effect;
  }
  return step;
}

function follows(effect: RunStep, cause: RunStep): boolean {
  return cause.hasHappened ? effect.cause === cause : !effect.hasHappened;
}
