// What the page of a selected function, activity or thread says about all its calls.

import type { LaneIndex } from '../../src/model/trace/indexes.ts';
import type { Bucket, LaneSummary } from '../../src/protocol/statistics.ts';
import { t } from '../../src/text/translate.ts';
import type { Child } from '../dom/element.ts';
import { queryOfBucket } from './bucketLimits.ts';
import { histogramSection } from './histogram.ts';
import { createLoadedPart, type LoadedPart, type SummaryContext } from './loadedPart.ts';
import { figureList, rankingSection, remark } from './summaryParts.ts';

/** A bar of the histogram filters the timeline by its durations, and is pressed as long as that is the filter. */
export function createLaneSections(context: SummaryContext, setQuery: (query: string) => void): LoadedPart<LaneIndex> {
  const { source, store, links } = context;
  let markPressedBar = (): void => undefined;
  store.subscribe((now, before) => now.rowOptions !== before.rowOptions && markPressedBar());

  function sectionsOf({ caveat, figures, title, durations, query, hue, rankings }: LaneSummary): Child[] {
    const isFilter = (bucket: Bucket): boolean => store.get().rowOptions.filter === queryOfBucket(query, bucket);
    const choose = (bucket: Bucket): void => setQuery(isFilter(bucket) ? '' : queryOfBucket(query, bucket));
    const histogram = durations.count > 1 ? histogramSection(durations, { title, hint: t('click a bar to filter'), hue, choose }) : null;
    markPressedBar = () =>
      histogram?.querySelectorAll('button').forEach((bar, at) => {
        bar.ariaPressed = String(isFilter(durations.buckets[at]));
      });
    markPressedBar();
    return [remark(caveat), figureList(figures), histogram, ...rankings.map((ranking) => rankingSection(ranking, links))];
  }
  return createLoadedPart(
    context,
    (lane: LaneIndex) => source.laneSummary(lane),
    (summary) => (summary === null ? [] : sectionsOf(summary)),
  );
}
