// The panel below the lanes: details of the selection, and tabs whose data is fetched when they are opened.

import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import type { DataPanel, PanelActions } from '../panels/dataPanel.ts';
import { createTabs, type Tabs } from '../panels/tabs.ts';
import { statisticsPanel } from '../statistics/statisticsPanel.ts';
import type { Theme } from '../theme/theme.ts';

/** The tabs after Details, from left to right. */
const dataPanels: readonly DataPanel<unknown>[] = [statisticsPanel];

export interface SidePanel {
  readonly tabs: Tabs;
  /** Container for the details of the selection. */
  readonly detail: HTMLElement;
  /** Redraws the open data panel in the current theme. */
  redraw(): Promise<void>;
  /** Discards the data of all panels because the trace has changed, and fetches that of the open one again. */
  refresh(): Promise<void>;
}

export function createSidePanel(
  source: TimelineSource,
  theme: () => Theme,
  actions: PanelActions,
  onError: (error: unknown) => void,
): SidePanel {
  const detail = element('div', {});
  const dataTabs = dataPanels.map((content) => ({ id: content.id, title: t(content.title), panel: element('div', {}), content }));
  const loaded = new Map<string, Promise<unknown>>();
  async function draw(id: string): Promise<void> {
    const tab = dataTabs.find((candidate) => candidate.id === id);
    if (tab === undefined) return;
    if (!loaded.has(id)) loaded.set(id, tab.content.load(source));
    await tab.content.show(tab.panel, await loaded.get(id), theme(), actions);
  }
  const tabs = createTabs([{ id: 'detail', title: t('Details'), panel: detail }, ...dataTabs], (id) => void draw(id).catch(onError));
  return {
    tabs,
    detail,
    redraw: () => draw(tabs.current),
    refresh() {
      loaded.clear();
      return draw(tabs.current);
    },
  };
}
