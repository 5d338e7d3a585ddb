// Names what a fold between the lanes hides, so that only time without a request or test looks idle.
//
//     requests   ████████████████░░█─█──────────█        ░ only counted
//     lanes                         █─█          █
//     folds      ┊ 2,800 requests  ┊    ⋯ 9 s ⋯

import { observationsOf } from '../../analysis/observations.ts';
import type { Fold } from '../../layout/folds.ts';
import type { ActivityList } from '../../layout/rows/rowLayout.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { servedKinds, spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { countOfKinds } from '../../text/countOfKind.ts';
import { t } from '../../text/translate.ts';

/** `folds`: in order of time, and without a request or test that has a lane. O(spans × log folds). */
export function nameHidden(index: TraceIndex, folds: readonly Fold[], listed: ActivityList['kind']): readonly Fold[] {
  const { trace } = index;
  const { spans, spansUntilNs = Infinity } = trace;
  const kinds = listed === 'test' ? (['test'] as const) : servedKinds;
  const counts = new Map(kinds.map((kind) => [spanCode[kind], folds.map(() => 0)]));
  const gaps = folds.map(() => 0);
  const add = (sums: number[], fromNs: Nanoseconds, toNs: Nanoseconds, count: number): void => {
    const first = countBefore(folds.length, (at) => folds[at].toNs < fromNs);
    for (let at = first; at < folds.length && folds[at].fromNs < toNs; at++) sums[at] += count;
  };
  for (let span = 0; span < spans.count; span++) {
    const own = counts.get(spans.kind[span]);
    if (own !== undefined) add(own, spans.startNs.at(span), endOfSpan(index, span), 1);
    else if (spans.kind[span] === spanCode.gap) add(gaps, spans.startNs.at(span), endOfSpan(index, span), 1);
  }
  const omitted = listed === 'served' ? observationsOf(trace, 'omittedRequests', 'omittedHandlers') : [];
  for (const row of omitted) {
    const own = counts.get(spanCode[row.kind === 'omittedHandlers' ? row.handoff : 'request']);
    if (own !== undefined) add(own, row.timeNs, row.timeNs, row.count);
  }

  return folds.map((fold, at) => {
    if (fold.toNs > spansUntilNs) return { ...fold, hides: t('not read yet') };
    const hidden = kinds.map((kind) => ({ kind, count: counts.get(spanCode[kind])![at] })).filter(({ count }) => count > 0);
    if (hidden.length > 0) return { ...fold, hides: countOfKinds(hidden) };
    return gaps[at] > 0 ? { ...fold, hides: t('not recorded') } : fold;
  });
}
