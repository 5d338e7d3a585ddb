// The history of an object: where it appeared, which requests have used it, and how it was changed.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import { exactNameOf } from '../activities/exactName.ts';
import { activityOf } from '../values/callTree.ts';
import type { ValueLog } from '../values/valueLog.ts';
import { writersOf } from '../values/writers.ts';
import type { RelatedRow } from './origin.ts';
import { callAt, changeText, nameAt, related, valueAt } from './wording/words.ts';

export interface ObjectHistory {
  readonly title: TranslatableText;
  /** In order of time. Of a long history: the first step, one that says how many are left out, and the last ones. */
  readonly steps: readonly RelatedRow[];
}

const maxSteps = 60;
const maxScannedUses = 20_000;

/** Null if the value of the row is no object. */
export function historyOfObject(log: ValueLog, row: ValueIndex): ObjectHistory | null {
  const [owner, writers] = [log.objectOf(row), writersOf(log)];
  if (owner === 0) return null;
  const uses = log.rowsOfObject(owner);
  const changes = writers.changesOf(owner).filter(({ kind }) => kind !== 'member');
  const step = (at: ValueIndex, deed: TranslatableText | string): readonly RelatedRow[] => {
    const activity = activityOf(log, at);
    const text = translatableText('{0}, in {1}', deed, callAt(log, at));
    return related(log, at, activity < 0 ? text : translatableText('{0}, for {1}', text, exactNameOf(log.trace, activity)));
  };
  const byActivity = Map.groupBy([uses[0], ...uses.subarray(-maxScannedUses)], (use) => activityOf(log, use));
  const firstUses = Array.from(byActivity.values(), ([use]) => use).slice(1);
  const later = [
    ...firstUses.slice(-maxSteps).flatMap((use) => step(use, translatableText('Used as {0}', nameAt(log, use) || valueAt(log, use)))),
    ...changes.slice(-maxSteps).flatMap((change) => step(change.row, changeText(log, change))),
  ]
    .sort((a, b) => a.row - b.row)
    .slice(-maxSteps);
  const omitted = { count: firstUses.length + changes.length - later.length };
  const value = valueAt(log, uses[0]);
  const isMade = log.spotOf(uses[0]).role === 'literal';
  return {
    title: translatableText('The recorded history of {0}', nameAt(log, row) || valueAt(log, row)),
    steps: [
      ...step(uses[0], isMade ? translatableText('Created as {0}', value) : translatableText('First seen as {0}', value)),
      ...related(log, omitted.count > 0 ? uses[0] : -1, translatableText('Entries that are left out: {0}', omitted)),
      ...later,
    ],
  };
}
