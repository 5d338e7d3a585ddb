// Creates the state and the controls that all parts of a view share.

import type { Selection, TimelineSource } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import type { Scale } from '../draw/scale.ts';
import type { ViewHost } from '../host/host.ts';
import { createAnnouncer } from '../panels/announcer.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { createAsking } from '../state/asking.ts';
import { createFrameScheduler } from '../state/frameScheduler.ts';
import { createNavigation } from '../state/navigation.ts';
import { createOwnLanes } from '../state/ownLanes.ts';
import { createRowControl, type RowControl } from '../state/rowControl.ts';
import { createSelectControl, type SelectControl } from '../state/selecting.ts';
import { createShowTargets } from '../state/showTargets.ts';
import { createStoredStory } from '../state/storedStory.ts';
import { createStoryLoader } from '../state/storyLoader.ts';
import { createStore, type ViewState } from '../state/viewState.ts';
import type { LiveUpdates } from './live/followLiveTrace.ts';
import type { LiveMode } from './live/liveMode.ts';
import { emptyView, initialState } from './openedView.ts';

/** @param laneSize - returns the visible size of the lanes in CSS pixels */
export function createViewContext(
  source: TimelineSource,
  host: ViewHost,
  live: LiveMode,
  laneSize: () => Pick<Scale, 'width' | 'height'>,
): ViewContext {
  const store = createStore<ViewState>(initialState(emptyView));
  const frames = createFrameScheduler((paint) => requestAnimationFrame(paint));
  const announcer = createAnnouncer();
  const onError = (error: unknown): void => announcer.showToast(error instanceof Error ? error.message : String(error));
  const navigation = createNavigation(store, frames, laneSize, live.stopFollowing);
  const immediateRowControl = createRowControl(store, source);
  const immediateSelecting = createSelectControl(store, source, navigation, immediateRowControl);
  const selecting = queueSelecting(immediateSelecting, () => live.updates);
  const rowControl = queueRowControl(immediateRowControl, () => live.updates);
  const enqueue = <Result>(work: () => Promise<Result>): Promise<Result> => live.updates?.enqueue(work) ?? work();
  const storedStory = createStoredStory(store, source);
  const ownLanes = createOwnLanes({ store, source, navigation, rowControl, selecting });
  const followLink = async (selection: Selection): Promise<void> => {
    const activity = selection.kind === 'span' ? await source.activityOf(selection) : null;
    await (activity?.span === selection.index ? ownLanes.show(activity.span) : selecting.select(selection, { reveal: 'zoom' }));
  };
  return {
    source,
    host,
    store,
    frames,
    navigation,
    rowControl,
    selecting,
    asking: createAsking({
      store,
      source,
      navigation,
      rowControl: immediateRowControl,
      selecting: immediateSelecting,
      enqueue,
      announcer,
      onError,
    }),
    ownLanes,
    showTargets: createShowTargets(source, immediateSelecting, enqueue, (visitedFinding) => store.update({ visitedFinding })),
    loadStory: createStoryLoader(store, source, onError),
    storedStory,
    announcer,
    links: {
      select: (selection) => storedStory.withRows(() => void selecting.select(selection, { reveal: 'zoom' }).catch(onError)),
      follow: (selection) => storedStory.withRows(() => void followLink(selection).catch(onError)),
      reveal: (location) => void host.revealSource(location).then((message) => message !== null && announcer.showToast(message), onError),
    },
    copy: (text) => void host.copy(text).then(() => announcer.showToast(t('Copied')), onError),
    onError,
  };
}

/**
 * Selecting items and collapsing lanes in a live trace: queues each action between updates, which replace the row list.
 * @param liveUpdates - returns null if the trace is not live; actions then run immediately
 */
function queueSelecting(selecting: SelectControl, liveUpdates: () => LiveUpdates | null): SelectControl {
  return {
    clear: selecting.clear,
    select: (selection, options) =>
      liveUpdates()?.enqueue(() => selecting.select(selection, options)) ?? selecting.select(selection, options),
    step: (direction) => liveUpdates()?.enqueue(() => selecting.step(direction)) ?? selecting.step(direction),
  };
}

function queueRowControl(rowControl: RowControl, liveUpdates: () => LiveUpdates | null): RowControl {
  const enqueue = (action: () => Promise<void>): Promise<void> => liveUpdates()?.enqueue(action) ?? action();
  return {
    toggleCollapsed: (key) => enqueue(() => rowControl.toggleCollapsed(key)),
    togglePinned: (key) => enqueue(() => rowControl.togglePinned(key)),
    expandCalls: (row, prepare) => enqueue(() => rowControl.expandCalls(row, prepare)),
    toggleIdle: () => enqueue(rowControl.toggleIdle),
    setViewHeight: (height) => enqueue(() => rowControl.setViewHeight(height)),
    setFilter: (change, prepare) => enqueue(() => rowControl.setFilter(change, prepare)),
    setSubject: (subject) => enqueue(() => rowControl.setSubject(subject)),
    setSwimLanes: (change) => enqueue(() => rowControl.setSwimLanes(change)),
    setAxis: (change) => enqueue(() => rowControl.setAxis(change)),
    setDebugged: (history) => enqueue(() => rowControl.setDebugged(history)),
    expand: rowControl.expand,
    get pending() {
      return rowControl.pending;
    },
  };
}
