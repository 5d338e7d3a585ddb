// Finds the listeners that one line has added again and again.

import { lastSliceBy } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { type HistoryEntry, isState, stepsUntil, type Thing } from './thing.ts';

export interface Pile {
  readonly thing: Thing;
  readonly count: number;
  /** The recorded additions from the line that has the most; at least two. */
  readonly adds: readonly HistoryEntry[];
  /** Whether any other line has added one too. */
  readonly isMixed: boolean;
  /** Whether their number was ever seen to fall. */
  readonly hasShrunk: boolean;
  /** Whether that line has added them in more than one callback. */
  readonly isRepeated: boolean;
}

/** The tracer records lines from the third listener on, so it takes four to see a line twice. */
const minCount = 4;
/** Node.js warns about more. One call, such as `pipeline`, can add this many at once. */
export const maxUsualListeners = 10;

/** Null unless the thing is such a list at that time. */
export function pileAt(trace: Trace, thing: Thing, atNs: Nanoseconds): Pile | null {
  const { sources } = trace;
  const steps = stepsUntil(thing, atNs);
  const count = steps.findLast(({ step }) => step === 'add' || isState(step))?.amount ?? 0;
  if (thing.kind !== 'listeners' || count < minCount) return null;
  const byLine = [
    ...Map.groupBy(
      steps.filter(({ step }) => step === 'add'),
      ({ source }) => `${sources.file[source]}:${sources.line[source]}`,
    ).values(),
  ];
  const [adds = []] = byLine.sort((a, b) => b.length - a.length);
  const hasShrunk = steps.some(({ step, amount }, at) => at > 0 && amount < steps[at - 1].amount + Number(step === 'add'));
  const isRepeated = new Set(adds.map(({ task, timeNs }) => lastSliceBy(trace, task, timeNs))).size > 1;
  return adds.length < 2 || (!isRepeated && count <= maxUsualListeners)
    ? null
    : { thing, count, adds, isMixed: byLine.length > 1, hasShrunk, isRepeated };
}
