// Reports steps that swapped their order, once for each pair of source lines.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { describeStep, nameOf, placeOf } from './describeStep.ts';
import { findSwaps, type Swap } from './findSwaps.ts';
import type { Divergence, Run, RunStep } from './step.ts';

/** @param isSuspect - whether a step belongs to a test whose result has changed */
export function compareOrder(a: Run, isSuspect: (step: RunStep) => boolean): readonly Divergence[] {
  const { swaps, isUnordered } = findSwaps(a);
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
    isSameFunction && first.kind === second.kind ? describeCall(step, ordinals[inA.task]) : describeStep(step);
  return {
    kind: 'order',
    message: swapText(swap, describe),
    places: [
      ...swap.map((step) => placeOf(step, describe(step))),
      ...[second, first].map((step) => placeOf(step.twin, describe(step.twin, step))),
    ],
    steps: [first, second, first.twin, second.twin],
  };
}

/** Starts with a run in which both steps have happened. */
function swapText([first, second]: Swap, describe: (step: RunStep, inA?: RunStep) => TranslatableText): TranslatableText {
  const inA = [describe(first), describe(second)];
  const inB = [describe(second.twin, second), describe(first.twin, first)];
  if (second.hasHappened && first.twin.hasHappened) return translatableText('In A, {0} before {1}. In B, the order was reversed.', ...inA);
  if (!second.hasHappened && !first.twin.hasHappened) return translatableText('In A, {0}. In B, {1} instead.', inA[0], inB[0]);
  const values = second.hasHappened ? ['A', ...inA, 'B'] : ['B', ...inB, 'A'];
  return translatableText('In {0}, {1} before {2}. In {3}, only the latter happened.', ...values);
}

/** Distinguishes calls of the same function. */
function describeCall(step: RunStep, ordinal: number): TranslatableText {
  if (ordinal === 0 || step.source === 0) return describeStep(step);
  const text = describeStep(step, translatableText('{0} (call {1})', nameOf(step), { count: ordinal }));
  const { cause } = step;
  return cause?.kind === 'response' || cause?.kind === 'message' ? translatableText('{0} (after {1})', text, describeStep(cause)) : text;
}

/** By task: its ordinal among those with the same source, from 1; 0 without a source. */
function numberTasks({ trace: { tasks, sources } }: Run): Uint32Array {
  const counts = new Uint32Array(sources.count);
  return new Uint32Array(tasks.count).map((_, task) => tasks.source[task] && ++counts[tasks.source[task]]);
}
