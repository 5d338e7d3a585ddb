// The page of a selected area: what ran and waited in it, and its part of the run's story.

import type { Area, AreaSummary } from '../../src/protocol/statistics.ts';
import { formatDuration, formatInstant } from '../../src/text/format.ts';
import { t } from '../../src/text/translate.ts';
import { button, type Child } from '../dom/element.ts';
import { pageHeading } from '../dom/sections.ts';
import { createStoryActions } from '../panels/run/storyActions.ts';
import { storySections } from '../panels/run/storySections.ts';
import { createLoadedPart, type LoadedPart, type SummaryContext } from './loadedPart.ts';
import { rankingSection, remark } from './summaryParts.ts';

export function createAreaSections(context: SummaryContext): LoadedPart<Area> {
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
      rankingSection(running, links) ?? (caveat === null ? remark(t('No running code was recorded here.')) : null),
      rankingSection(waiting, links),
      ...rest,
    ];
  }
  return createLoadedPart(context, (area: Area) => source.areaSummary(area), sectionsOf);
}
