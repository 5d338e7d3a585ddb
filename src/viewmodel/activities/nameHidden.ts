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
import { spanCode } from '../../model/codes.ts';
import { countBefore } from '../../model/columns/binarySearch.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { t, translateCount } from '../../text/translate.ts';

/** `folds`: in order of time, and without a request or test that has a lane. O(spans × log folds). */
export function nameHidden(index: TraceIndex, folds: readonly Fold[], kind: ActivityList['kind']): readonly Fold[] {
  const { trace } = index;
  const { spans, spansUntilNs = Infinity } = trace;
  const counts = folds.map(() => 0);
  const gaps = folds.map(() => 0);
  const add = (sums: number[], fromNs: Nanoseconds, toNs: Nanoseconds, count: number): void => {
    const first = countBefore(folds.length, (at) => folds[at].toNs < fromNs);
    for (let at = first; at < folds.length && folds[at].fromNs < toNs; at++) sums[at] += count;
  };
  const code = spanCode[kind];
  for (let span = 0; span < spans.count; span++) {
    if (spans.kind[span] === code) add(counts, spans.startNs.at(span), endOfSpan(index, span), 1);
    else if (spans.kind[span] === spanCode.gap) add(gaps, spans.startNs.at(span), endOfSpan(index, span), 1);
  }
  if (kind === 'request') for (const { timeNs, count } of observationsOf(trace, 'omittedRequests')) add(counts, timeNs, timeNs, count);

  return folds.map((fold, at) => {
    if (fold.toNs > spansUntilNs) return { ...fold, hides: t('not read yet') };
    if (counts[at] > 0) return { ...fold, hides: countOf(counts[at], kind) };
    return gaps[at] > 0 ? { ...fold, hides: t('not recorded') } : fold;
  });
}

function countOf(count: number, kind: ActivityList['kind']): string {
  return kind === 'test' ? translateCount(count, 'test', 'tests') : translateCount(count, 'request', 'requests');
}
