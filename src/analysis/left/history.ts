// What has happened to a resource, step by step.

import type { ThingKind } from '../../model/kinds/thingKinds.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { TaskIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../../model/units.ts';

export interface Histories {
  readonly things: readonly History[];
  /** Includes those that are not listed. */
  readonly count: number;
}

export interface History {
  readonly kind: ThingKind | 'field';
  readonly title: TranslatableText;
  /** The first and the last ones. */
  readonly steps: readonly HistoryStep[];
}

export interface HistoryStep {
  readonly timeNs: Nanoseconds;
  readonly message: TranslatableText;
  readonly location: SourceLocation | null;
  /** −1 if no task has done it. */
  readonly task: TaskIndex;
}

const maxStepsAtEachEnd = 20;

/** Describes the first and the last steps, and counts those between them. */
export function withoutMiddle<Step>(
  steps: readonly Step[],
  timeOf: (step: Step) => Nanoseconds,
  describe: (step: Step) => HistoryStep,
): readonly HistoryStep[] {
  const count = steps.length - 2 * maxStepsAtEachEnd;
  if (count <= 1) return steps.map(describe);
  const gap = {
    timeNs: timeOf(steps[maxStepsAtEachEnd]),
    message: translatableText('{0} more entries', { count }),
    location: null,
    task: -1,
  };
  return [...steps.slice(0, maxStepsAtEachEnd).map(describe), gap, ...steps.slice(-maxStepsAtEachEnd).map(describe)];
}
