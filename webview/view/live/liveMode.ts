// Live mode of a view: receives updates while the program runs, and follows the latest events until the user navigates elsewhere.

import type { TimeWindow } from '../../../src/layout/timeWindow.ts';
import type { LiveSource } from '../../../src/protocol/liveSource.ts';
import { restoreFollowing } from '../../host/savedView.ts';
import type { LiveState } from '../../state/following.ts';
import { type FollowedRun, Following } from '../../state/following.ts';
import type { Navigation } from '../../state/navigation.ts';
import type { ViewState } from '../../state/viewState.ts';
import type { CurrentTrace } from '../currentTrace.ts';
import type { OpenedView } from '../openedView.ts';
import { followLiveTrace, type LiveUpdateDependencies, type LiveUpdates } from './followLiveTrace.ts';

export interface LiveMode {
  readonly following: Following;
  /** Null if the trace is not live. */
  readonly updates: LiveUpdates | null;
  /** The state for the header; null if it should not show any. */
  readonly shownState: LiveState | null;
  stopFollowing(): void;
  /** Keeps the length of the visible time range. */
  toggleFollowing(navigation: Navigation, state: Pick<ViewState, 'window' | 'swimLanes'>, run: FollowedRun): void;
  /** Restores what a saved view had followed. */
  restore(opened: OpenedView, isLive: boolean, bounds: TimeWindow): void;
  /** Starts to receive updates. `shown`: what the page already shows. */
  start(source: LiveSource, shown: CurrentTrace, dependencies: Omit<LiveUpdateDependencies, 'following' | 'onStateChange'>): void;
}

/** @param onStateChange - called after each change of following or of `updates.state` */
export function createLiveMode(onStateChange: () => void): LiveMode {
  let updates: LiveUpdates | null = null;
  let following = new Following(false);
  let openedGeneration = 0;

  const stopFollowing = (): void => {
    if (!following.isActive) return;
    following.isActive = false;
    onStateChange();
  };
  return {
    get following() {
      return following;
    },
    get updates() {
      return updates;
    },
    get shownState() {
      if (updates === null) return null;
      const { state, isUpdating } = updates;
      // Stays visible after the program has ended until the page shows everything, so that the user can resume paused updates.
      return state.live || state.paused || isUpdating ? state : null;
    },
    stopFollowing,
    toggleFollowing(navigation, { window, swimLanes }, run) {
      if (following.isActive) return stopFollowing();
      following.start(window, navigation.bounds);
      navigation.setDuration(run.overview.durationNs, following.windowFor(run, swimLanes));
      onStateChange();
    },
    restore({ savedView, generation }, isLive, bounds) {
      openedGeneration = generation;
      following = restoreFollowing(savedView, isLive, bounds);
    },
    start(source, shown, dependencies) {
      const { durationNs, counts } = shown.overview;
      if (following.isActive)
        dependencies.navigation.setDuration(durationNs, following.windowFor(shown, dependencies.store.get().swimLanes));
      const first = { generation: openedGeneration, durationNs, events: counts.events, live: true };
      updates = followLiveTrace(source, first, { ...dependencies, following, onStateChange });
      onStateChange();
    },
  };
}
