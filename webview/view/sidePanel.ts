// The panel below the lanes: details of the selection, and statistics, which are fetched when their tab is opened.

import type { Statistics, TimelineSource } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { createTabs, type Tabs } from '../panels/tabs.ts';
import type { StatisticsActions } from '../statistics/figures.ts';
import { showStatistics } from '../statistics/showStatistics.ts';
import type { Theme } from '../theme/theme.ts';

export interface SidePanel {
  readonly tabs: Tabs;
  /** Container for the details of the selection. */
  readonly detail: HTMLElement;
  /** Redraws the statistics in the current theme, if their tab is open. */
  drawStatistics(): Promise<void>;
  /** Discards the statistics because the trace has changed. Fetches them again when they are visible. */
  refreshStatistics(): Promise<void>;
}

export function createSidePanel(
  source: Pick<TimelineSource, 'statistics'>,
  theme: () => Theme,
  actions: StatisticsActions,
  onError: (error: unknown) => void,
): SidePanel {
  const detail = element('div', {});
  const statistics = element('div', {});
  let fetched: Promise<Statistics> | null = null;
  const drawStatistics = async (): Promise<void> => {
    if (tabs.current !== 'statistics') return;
    fetched ??= source.statistics();
    await showStatistics(statistics, await fetched, theme(), actions);
  };
  const tabs = createTabs(
    [
      { id: 'detail', title: t('Details'), panel: detail },
      { id: 'statistics', title: t('Statistics'), panel: statistics },
    ],
    (id) => {
      if (id === 'statistics') void drawStatistics().catch(onError);
    },
  );
  return {
    tabs,
    detail,
    drawStatistics,
    refreshStatistics() {
      fetched = null;
      return drawStatistics();
    },
  };
}
