// Puts summaries and statistics on the pages of the panel, and keeps them in line with the selection.

import type { LaneIndex } from '../../src/model/trace/indexes.ts';
import type { Area, AreaSummary, Bucket, LaneSummary } from '../../src/protocol/statistics.ts';
import { formatDuration, formatInstant } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, type Child } from '../dom/element.ts';
import { pageHeading } from '../dom/sections.ts';
import { createStoryActions } from '../panels/run/storyActions.ts';
import { storySections } from '../panels/run/storySections.ts';
import type { SidePanel } from '../panels/sidePanel.ts';
import { queryOfBucket } from './bucketLimits.ts';
import { createComputedSection } from './computedSection.ts';
import { histogramSection, paintHistograms } from './histogram.ts';
import type { SummaryContext } from './loadedPart.ts';
import { createLoadedPart, type LoadedPart } from './loadedPart.ts';
import { createStatisticsSection } from './statisticsSection.ts';
import { figureList, rankingSection, remark } from './summaryParts.ts';

export interface Summaries {
  /** Call it after each change of the trace. `live`: more changes may follow. */
  refresh(live: boolean): void;
  applyTheme(): void;
}

export function showSummaries(context: SummaryContext, panel: SidePanel, setQuery: (query: string) => void): Summaries {
  const lane = createLaneSections(context, setQuery);
  const area = createAreaSections(context, panel.computed.area);
  const [ofRun, ofArea] = [createStatisticsSection(context), createStatisticsSection(context)];
  panel.pages.selection.after(lane.element);
  panel.pages.area.append(area.element, ofArea.element);
  panel.pages.time.after(ofRun.element);
  const computed = { run: createComputedSection(context), area: createComputedSection(context), selection: createComputedSection(context) };
  for (const page of ['run', 'area', 'selection'] as const) panel.computed[page].append(computed[page].element);
  ofRun.show('run');
  context.store.subscribe(({ selection, range, story, isStoryOutdated }) => {
    // The section is part of the story. An earlier request would delay the findings of a large trace.
    computed.run.show(story === null || isStoryOutdated ? null : 'run');
    lane.show(selection?.kind === 'lane' ? selection.index : null);
    area.show(range);
    ofArea.show(range);
    computed.area.show(range);
    computed.selection.show(selection);
  });
  return {
    refresh(live) {
      for (const part of [lane, area, ofRun, ofArea, ...Object.values(computed)]) part.refresh(live);
    },
    // The page Time can be in the panel of the Messages view.
    applyTheme: () => void paintHistograms(document.body, context.theme.colors).catch(context.onError),
  };
}

/** The page of a selected area: what ran and waited in it, and its part of the run's story. */
function createAreaSections(context: SummaryContext, computed: HTMLElement): LoadedPart<Area> {
  const { source, store, navigation, links, announcer } = context;
  let announced: Area | null = null;

  function sectionsOf({ caveat, scope, running, waiting, story }: AreaSummary, area: Area): Child[] {
    const title = t('{0} of {1}', formatDuration(area.toNs - area.fromNs), scope ?? t('all threads'));
    const start = t('from {0}', formatInstant(area.fromNs, (area.toNs - area.fromNs) / 10));
    if (area !== announced) announcer.announce(`${title}, ${start}`);
    announced = area;
    const zoom = button({ class: 'link' }, () => navigation.fit(area), t('Zoom in'));
    const widen = scope && button({ class: 'link' }, () => store.update({ range: { ...area, rows: null } }), t('Include all rows'));
    const [findings, path, ...rest] = storySections(story, createStoryActions(context));
    return [
      pageHeading(title, `${start} · `, zoom, widen && ' · ', widen),
      remark(caveat),
      findings,
      path,
      computed,
      rankingSection(running, links) ?? (caveat === null ? remark(t('No running code was recorded here.')) : null),
      rankingSection(waiting, links),
      ...rest,
    ];
  }
  return createLoadedPart(context, (area: Area) => source.areaSummary(area), sectionsOf, { hasTitle: true });
}

/**
 * What the page of a selected function, activity or thread says about all its calls.
 * A bar of the histogram filters the timeline by its durations, and is pressed as long as that is the filter.
 */
function createLaneSections(context: SummaryContext, setQuery: (query: string) => void): LoadedPart<LaneIndex> {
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
