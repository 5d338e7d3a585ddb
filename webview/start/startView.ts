// Starts the view of a trace: creates its parts and connects them.

import { runDuration } from '../../src/model/trace/excerpt.ts';
import type { FirstAnswers } from '../../src/protocol/firstAnswers.ts';
import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import { watchPresses } from '../dom/afterPress.ts';
import { hostCommandsOf, type ViewHost } from '../host/host.ts';
import { captureView } from '../host/savedView.ts';
import { createOutline } from '../panels/selection/outline.ts';
import { createSerialQueue } from '../state/serialQueue.ts';
import { pictureOf, type ViewState } from '../state/viewState.ts';
import { followTheme } from '../theme/currentTheme.ts';
import { showValues } from '../values/showValues.ts';
import { createContextMenu } from '../view/contextMenu.ts';
import { createCorner } from '../view/corner.ts';
import { createViewContext } from '../view/createViewContext.ts';
import { CurrentTrace } from '../view/currentTrace.ts';
import { createTimelineArea } from '../view/lanes/timelineArea.ts';
import { createLiveMode } from '../view/live/liveMode.ts';
import { onlyPointerMoved, openFromAnswers, openView } from '../view/openedView.ts';
import { createFrame } from '../view/pageFrame.ts';
import { createPainter } from '../view/painter.ts';
import { showSelectionDetails } from '../view/selectionDetails.ts';
import { showStory } from '../view/showStory.ts';
import { showExcerpt, showOpenedTrace, type ViewParts } from '../view/showTrace.ts';
import { createTimings } from '../view/timings.ts';
import { followViewHeight } from '../view/viewHeight.ts';
import { createViewPanels } from '../view/viewPanels.ts';
import { applyArrangement, captureArrangement, inheritedMessages } from './arrangement.ts';
import { openFirstView, watchInput } from './openFirstView.ts';
import { showNewValues } from './showNewValues.ts';
import { addViewTools } from './viewTools.ts';

/**
 * Shows the trace of `source` in `root`. The page is built while the source still reads, and is inert until the trace's overview is known.
 * Rejects if the trace can't be read.
 * @param first - for the current height of the window. With them, the view is shown and takes input before `source` answers
 */
export async function startView(
  root: HTMLElement,
  source: TimelineSource,
  host: ViewHost,
  first: FirstAnswers | null = null,
): Promise<ViewParts & Pick<Tools, 'views'>> {
  const opening = first === null ? openView(source, host) : openFromAnswers(source, first);
  watchPresses();
  const hasInput = watchInput();
  let tools: Tools | undefined;
  const parts: ViewParts = buildView(root, source, host, () => tools!);
  const opened = await opening;
  showOpenedTrace(parts, opened);
  tools = addViewTools(parts, opened.savedView?.messages ?? inheritedMessages(parts), () => saveView(parts, tools));
  openFirstView(parts, tools.views, opened.savedView, hasInput);
  if (host.arrangement !== undefined) applyArrangement(parts, host.arrangement);
  showNewValues(parts, hasInput);
  // The splitters and the key that hides the panel change no state.
  new ResizeObserver(() => saveView(parts, tools)).observe(parts.area.lanes.timeline);
  parts.panels.toolbar.showHostCommands(hostCommandsOf(host, parts.live.updates?.state.live ?? false));
  const { rowControl, onError } = parts.context;
  followViewHeight((height) => void rowControl.setViewHeight(height).catch(onError));
  return { ...parts, views: tools.views };
}

type Tools = ReturnType<typeof addViewTools>;

/** Before the tools exist, the Messages view is still as it was saved. */
function saveView(parts: ViewParts, tools: Tools | undefined): void {
  const { host, store } = parts.context;
  const messages = tools === undefined ? (host.savedView?.messages ?? inheritedMessages(parts)) : tools.views.capture();
  host.saveView(captureView(store.get(), parts.trace.overview, parts.live.following, messages), captureArrangement(parts));
}

/** Builds the page without data. */
function buildView(root: HTMLElement, source: TimelineSource, host: ViewHost, tools: () => Tools): ViewParts {
  const live = createLiveMode(() => showLiveState(parts));
  const context = createViewContext(source, host, live, () => area.lanes.scale());
  const { store, frames, navigation } = context;
  const timings = createTimings(frames);
  const theme = followTheme(document.documentElement, () => {
    painter.paintAll();
    panels.applyTheme();
    tools()?.views.shown?.paint();
  });
  const area = createTimelineArea(context, () => frames.request(painter.paintScene));
  const panels = createViewPanels(context, area, theme, {
    tools,
    toggleFollow: () => live.toggleFollowing(navigation, store.get(), trace),
    togglePause: () => live.updates?.togglePause(),
  });
  const corner = createCorner(context, panels);
  const trace = new CurrentTrace((overview) => {
    panels.status.show(overview);
    panels.table.show(overview, host.live !== null && overview.ended === null);
    corner.show(overview);
    area.lanes.setStandstills(overview.standstills ?? []);
  });
  const painter = createPainter({ context, area, panels, trace, live, theme, timings });

  store.subscribe((now, before) => {
    saveView(parts, tools());
    if (now.window !== before.window || now.rows !== before.rows) timings.moved();
    if (now.window !== before.window) loadVisibleExcerpt();
    frame.element.classList.toggle('zoomed', isZoomed(now, trace));
    if (now.rowOptions !== before.rowOptions) frame.element.classList.toggle('own-lanes', now.rowOptions.subject !== undefined);
    if (now.swimLanes !== before.swimLanes) frame.element.classList.toggle('swim-lanes', now.swimLanes !== null);
    if (now.swimLanes !== before.swimLanes) frame.element.classList.toggle('activity-lanes', now.swimLanes?.activities !== undefined);
    if (now.story !== before.story) panels.status.showStory(now.story);
    if (now.story !== before.story || now.highlightedAction !== before.highlightedAction) painter.paintMinimap();
    frames.request(onlyPointerMoved(now, before) ? painter.paintPointerLayer : painter.paintScene);
  });
  const selectionText = showSelectionDetails(context, panels, live, trace);
  const findingLines = showStory(context, panels);
  const frame = createFrame({
    toolbar: panels.toolbar.element,
    findingLines,
    minimap: panels.minimap.element,
    caption: panels.minimap.caption,
    corner: corner.element,
    axis: area.lanes.axis,
    table: panels.table.element,
    lanes: area.lanes.element,
    outline: createOutline(context, panels.runCommand),
    detailsBar: panels.side.bar.element,
    panel: panels.side.element,
    notice: panels.status.notice,
    floating: [
      context.announcer.region,
      context.announcer.toast,
      selectionText,
      createContextMenu(context, area, panels),
      ...panels.dialogs,
    ],
  });
  root.replaceChildren(frame.element);
  painter.paintAll();
  const parts: ViewParts = { context, area, panels, trace, live, painter, frame, timings, theme, excerptLoads: createSerialQueue() };
  showValues(parts);
  const loadVisibleExcerpt = createExcerptLoader(parts);
  return parts;
}

/** Whether some of the program's work is out of view on the time axis. The minimap then shows where the view is. */
function isZoomed(state: ViewState, { overview, minimap }: CurrentTrace): boolean {
  if (pictureOf(state) !== undefined || state.rowOptions.subject !== undefined) return false;
  const { fromNs, toNs } = state.window;
  return overview.excerpt !== null || fromNs > minimap.workStartNs || toNs < runDuration(overview);
}

/** Shows in the header whether the view follows a live trace and receives updates. */
function showLiveState(parts: ViewParts): void {
  const { context, panels, live, painter } = parts;
  const { shownState } = live;
  panels.status.showRecordingState(shownState);
  panels.toolbar.showRecordingState(shownState === null ? null : { following: live.following.isActive, paused: shownState.paused });
  panels.toolbar.showHostCommands(hostCommandsOf(context.host, live.updates?.state.live ?? false));
  // An update in progress repaints the lanes itself.
  if (!live.updates?.isUpdating) context.frames.request(painter.paintScene);
}

/** Waits until the visible range has stopped moving. */
const settleMs = 200;

/**
 * Loads another part of a long run when the user has moved to a time that is not loaded.
 * Returns a function to call after each change of the visible time range.
 */
function createExcerptLoader(parts: ViewParts): () => void {
  const { context, excerptLoads } = parts;
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function loadVisiblePart(): Promise<void> {
    const { excerpt } = parts.trace.overview;
    const { fromNs, toNs } = context.store.get().window;
    if (excerpt !== null && (fromNs >= excerpt.toNs || toNs <= excerpt.fromNs)) await showExcerpt(parts, (fromNs + toNs) / 2);
  }
  return () => {
    clearTimeout(timer);
    timer = setTimeout(() => void excerptLoads.enqueue(loadVisiblePart).catch(context.onError), settleMs);
  };
}
