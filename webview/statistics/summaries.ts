// Puts summaries and statistics on the pages of the panel, and keeps them in line with the selection.

import type { SidePanel } from '../view/sidePanel.ts';
import { createAreaSections } from './areaSections.ts';
import { paintHistograms } from './histogram.ts';
import { createLaneSections } from './laneSections.ts';
import type { SummaryContext } from './loadedPart.ts';
import { createStatisticsSection } from './statisticsSection.ts';

export interface Summaries {
  /** Call it after each change of the trace. `live`: more changes may follow. */
  refresh(live: boolean): void;
  applyTheme(): void;
}

export function showSummaries(context: SummaryContext, panel: SidePanel, setQuery: (query: string) => void): Summaries {
  const lane = createLaneSections(context, setQuery);
  const area = createAreaSections(context);
  const [ofRun, ofArea] = [createStatisticsSection(context), createStatisticsSection(context)];
  panel.pages.selection.after(lane.element);
  panel.pages.area.append(area.element, ofArea.element);
  panel.pages.run.after(ofRun.element);
  ofRun.show('run');
  context.store.subscribe(({ selection, range }) => {
    lane.show(selection?.kind === 'lane' ? selection.index : null);
    area.show(range);
    ofArea.show(range);
  });
  return {
    refresh(live) {
      for (const part of [lane, area, ofRun, ofArea]) part.refresh(live);
    },
    applyTheme: () => void paintHistograms(panel.element, context.theme.colors).catch(context.onError),
  };
}
