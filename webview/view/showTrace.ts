// Puts the data of a trace on the page: when it has been opened, when the rest of it has been read, and after each live update.

import type { RowOptions } from '../../src/layout/rows.ts';
import { revealInterval, wholeRun, windowFrom } from '../../src/layout/timeWindow.ts';
import { runDuration } from '../../src/model/trace/excerpt.ts';
import type { Nanoseconds } from '../../src/model/units.ts';
import type { LiveSource } from '../../src/protocol/liveSource.ts';
import { listenToKeys } from '../input/keyboard.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { showTally } from '../state/currentStory.ts';
import type { SerialQueue } from '../state/serialQueue.ts';
import type { CurrentTheme } from '../theme/currentTheme.ts';
import type { CurrentTrace } from './currentTrace.ts';
import type { TimelineArea } from './lanes/timelineArea.ts';
import type { LiveMode } from './live/liveMode.ts';
import { fetchInitialData, initialState, type OpenedView } from './openedView.ts';
import type { PageFrame } from './pageFrame.ts';
import type { Painter } from './painter.ts';
import type { Timings } from './timings.ts';
import type { ViewPanels } from './viewPanels.ts';

export interface ViewParts {
  readonly context: ViewContext;
  readonly area: TimelineArea;
  readonly panels: ViewPanels;
  readonly trace: CurrentTrace;
  readonly live: LiveMode;
  readonly painter: Painter;
  readonly frame: PageFrame;
  readonly timings: Timings;
  readonly theme: CurrentTheme;
  /** Loads one excerpt of a long run at a time. */
  readonly excerptLoads: SerialQueue;
}

/** Call it once. */
export function showOpenedTrace(parts: ViewParts, opened: OpenedView): void {
  const { context, area, panels, trace, live, painter, frame, timings } = parts;
  const { host, store, navigation, selecting, onError } = context;
  const { overview, minimap, savedView } = opened;
  navigation.setDuration(runDuration(overview), null);
  const { bounds } = navigation;
  live.restore(opened, host.live !== null, bounds);
  panels.minimap.setBounds(bounds, overview);
  frame.show(overview, host.live !== null);
  trace.show(overview, minimap);
  if (opened.tile !== undefined) area.tiles.showMeanwhile(opened.tile, opened.list.generation);
  store.update(initialState(opened));
  listenToKeys(frame.element, panels.commands, panels.runCommand);
  painter.paintAll();
  if (savedView === null) navigation.frameSteps();
  // Requests the first tile right away instead of waiting for the next frame.
  area.tiles.setViewport(area.lanes.viewport());
  const hasStory = context.storedStory.show(showFullTrace(parts).then(() => timings.indexed()));
  hasStory.then((isShown) => isShown || context.loadStory(host.live !== null), onError);
  if (savedView?.selection) void selecting.select(savedView.selection, { reveal: 'no' }).catch(onError);
  if (host.live !== null) startLiveUpdates(parts, host.live);
}

/** When the whole trace has been read, replaces what was shown for its first part. */
async function showFullTrace(parts: ViewParts): Promise<void> {
  const { source, store, selecting } = parts.context;
  if (!(await source.whenComplete())) return;
  await showNewLanes(parts, store.get().rowOptions);
  const { selection } = store.get();
  if (selection !== null) await selecting.select(selection, { reveal: 'no' });
}

/** Loads the part of a long run that contains `atNs`, unless it is already loaded. */
export async function showExcerpt(parts: ViewParts, atNs: Nanoseconds): Promise<void> {
  const rowOptions = await parts.context.source.load(Math.min(Math.max(0, atNs), runDuration(parts.trace.overview) - 1));
  if (rowOptions === null) return;
  parts.context.store.update({ answers: [] });
  parts.context.selecting.clear();
  parts.context.store.update({ story: null, excerptChanges: parts.context.store.get().excerptChanges + 1 });
  parts.context.navigation.forgetSelections();
  await showNewLanes(parts, rowOptions);
  showFullTrace(parts).then(() => parts.context.loadStory(false), parts.context.onError);
}

/** Resolves when all items at this time can be selected. */
export async function showCompleteExcerpt(parts: ViewParts, atNs: Nanoseconds): Promise<void> {
  const { store, navigation } = parts.context;
  if (parts.trace.overview.excerpt !== null) {
    // Otherwise the visible part would be loaded again.
    navigation.show(revealInterval(store.get().window, { fromNs: atNs, toNs: atNs }, navigation.bounds));
    await parts.excerptLoads.enqueue(() => showExcerpt(parts, atNs));
  }
  if (parts.trace.overview.isPartial) await showFullTrace(parts);
}

/** Replaces everything on the page. */
export async function showNewLanes({ context, area, panels, trace, painter }: ViewParts, rowOptions: RowOptions): Promise<void> {
  const { source, store, navigation } = context;
  store.update({ rowOptions });
  const { overview, minimap, list } = await fetchInitialData(source, rowOptions);
  const activateTile = await area.tiles.prepare(area.lanes.viewport(list));
  // The rest of a trace can have standstills, which shorten the run.
  if (overview.standstills) navigation.setDuration(runDuration(overview), windowFrom(minimap.workStartNs, wholeRun(runDuration(overview))));
  trace.show(overview, minimap);
  showTally(store, overview.tally);
  panels.minimap.setBounds(navigation.bounds, overview);
  area.hovering.leave();
  // If the user has changed the rows meanwhile, the source already answers for those.
  if (store.get().rowOptions === rowOptions) {
    activateTile();
    store.update(list);
  }
  panels.search.refresh();
  panels.summaries.refresh(false);
  painter.paintAll();
}

function startLiveUpdates({ context, area, panels, trace, live, painter, frame }: ViewParts, source: LiveSource): void {
  const { store, frames, navigation, onError } = context;
  const { tiles, lanes, hovering } = area;
  live.start(source, trace, {
    store,
    navigation,
    tiles,
    viewport: lanes.viewport,
    onError,
    onUpdate(overview, minimap) {
      hovering.leave();
      panels.search.refresh();
      panels.minimap.setBounds(navigation.bounds, overview);
      trace.show(overview, minimap);
      showTally(store, overview.tally);
      const isLive = live.updates?.state.live ?? false;
      frame.show(overview, isLive);
      panels.summaries.refresh(isLive);
      context.loadStory(isLive, overview.replacedThreads ?? 0);
      // Not `paintAll`: resizing the canvases would leave the lanes blank until the next frame.
      painter.paintMinimap();
      frames.request(painter.paintScene);
    },
  });
}
