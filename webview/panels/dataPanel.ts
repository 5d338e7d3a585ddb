// The contract of a tab that shows data about the whole trace.

import type { Selection, TimelineSource } from '../../src/protocol/timelineSource.ts';
import type { TimeWindow } from '../state/timeWindow.ts';
import type { Theme } from '../theme/theme.ts';

export interface PanelActions {
  select(selection: Selection): void;
  show(window: TimeWindow): void;
}

export interface DataPanel<Data> {
  readonly id: string;
  /** In English, marked with `translatable`. */
  readonly title: string;
  /** Called only while the tab is open, at most once for each change of the trace. */
  load(source: TimelineSource): Promise<Data>;
  /** Replaces the content of `container`. Called when the tab opens, and when its data or the theme changes. */
  show(container: HTMLElement, data: Data, theme: Theme, actions: PanelActions): void | Promise<void>;
}
