// The selected step. A selection names a slice, and its position says which step of that slice is meant.

import { repetitionAt } from '../../src/layout/steps/stepPicture.ts';
import { pictureOf, type ViewState } from './viewState.ts';

/** Its position in the picture; −1 if there is none. */
export function currentStepOf(state: ViewState): number {
  const { selection, position } = state;
  const steps = pictureOf(state)?.steps ?? [];
  if (selection?.kind !== 'slice' || position === null) return -1;
  const isOfSlice = ({ slices }: (typeof steps)[number]): boolean => slices.includes(selection.index);
  const exact = steps.findIndex((step) => isOfSlice(step) && step.fromNs === position.fromNs);
  return exact >= 0 ? exact : steps.findIndex(isOfSlice);
}

/** The step after or before the selection, or else the first one in view. It skips repetitions, and is −1 at either end. */
export function adjacentStepOf(state: ViewState, by: 1 | -1): number {
  const { steps, repetitions } = pictureOf(state)!;
  const current = currentStepOf(state);
  const fromNs = (state.position ?? state.window).fromNs;
  const following = steps.findIndex((step) => step.fromNs >= fromNs);
  const nearest = following < 0 ? steps.length - 1 : following;
  const next = current < 0 ? nearest : current + by;
  const folded = repetitionAt(repetitions, next);
  if (folded !== undefined) return by === 1 ? folded.end : folded.first - 1;
  return next < steps.length ? next : -1;
}
