// Finds steps of a thread that happened in one order in A, and in the other in B.
//
// One swap reorders everything that follows from its two steps. So a pair counts only if both were possible at once: in each run, the
// cause of the later step had already happened when the earlier step did.

import { happenedInBoth, isMatched, type MatchedStep, type Run, type RunStep } from './step.ts';

/** Two steps of run A, in their order. */
export type Swap = readonly [MatchedStep, MatchedStep];

/** A step that came late in one run is close to those that overtook it, in at least one of the runs. */
const maxDistance = 64;

/** From a request through a timer of the server and the response to the `await` of the client. */
const maxHops = 3;

/** A line with this many swapped steps runs in no particular order, like that of a pool or a polling loop. */
const minUnorderedSteps = 4;

export interface Swaps {
  readonly swaps: readonly Swap[];
  /** Whether a step of run A belongs to a line that swaps all the time. */
  readonly isUnordered: (step: RunStep) => boolean;
}

/** O(steps × (log steps + maxDistance)). */
export function findSwaps(a: Run): Swaps {
  const steps = a.steps.filter(isMatched).filter((step) => step.hasHappened || step.twin.hasHappened);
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
