// Moves a new view to its finding, to Messages or to the time axis when the rule of `firstViewOf` says so, until the user does something.

import { areAboutTime, firstViewOf, openingFinding } from '../../src/protocol/firstView.ts';
import type { SavedView } from '../host/savedView.ts';
import type { ViewSwitch } from '../messages/switchViews.ts';
import { createStoryActions } from '../panels/run/storyActions.ts';
import type { ViewContext } from '../panels/viewContext.ts';
import { pictureOf, type ViewName, type ViewState, viewOfRows } from '../state/viewState.ts';
import type { ViewParts } from '../view/showTrace.ts';
import { inheritedView } from './arrangement.ts';

/** The result tells whether the user has pressed a key or a button, or has scrolled, since this call. */
export function watchInput(): () => boolean {
  let hasInput = false;
  for (const type of ['pointerdown', 'keydown', 'wheel'])
    document.addEventListener(type, () => (hasInput = true), { capture: true, passive: true, once: true });
  return () => hasInput;
}

/** The source has applied the same rule to the rows. Findings come later, and a live run gains its traits as it goes on. */
export function openFirstView(parts: ViewParts, views: ViewSwitch, saved: SavedView | null, hasInput: () => boolean): void {
  const { context, trace, live, frame } = parts;
  const { store } = context;
  // A live view is opened again from its file when the run ends.
  const wasWatching = saved === null || (saved.following && saved.selection === null);
  // At their end, tests make way for the first failure. Requests stay.
  const wasLive = Boolean(live.updates) || saved?.following === true;
  const chosen = inheritedView(parts);
  if (saved === null) showChosenRows(context, chosen);
  // The picture of a finding is made of lanes.
  let mayShowFinding = wasWatching && (chosen === null || chosen === 'lanes');
  context.host.sharing.onView(() => (mayShowFinding = false));

  const isUntouched = (): boolean => {
    const { rowOptions, selection } = store.get();
    const hasFirstRows = rowOptions.swimLanes !== undefined && rowOptions.subject === undefined && rowOptions.filter === '';
    return hasFirstRows && selection === null && !frame.element.classList.contains('debugged');
  };
  const apply = (): void => {
    const mayMove = mayShowFinding && !hasInput() && isUntouched();
    const findings = mayMove && !context.storedStory.isEarly() ? (store.get().story?.findings ?? []) : [];
    const finding = openingFinding(findings);
    const isFindingInMessages = finding?.rule === 'invariant-violated' || trace.overview.isSimulated;
    const view = firstViewOf({
      ...trace.overview,
      hasFinding: finding !== undefined,
      isFindingInMessages,
      isSmall: store.get().swimLanes !== null,
      isAboutTime: areAboutTime(findings),
      isLive: live.updates?.state.live || (wasLive && !trace.overview.activities?.test),
    });
    if (view === 'messages' && store.get().selection === null) views.showUnlessChosen();
    if (view === 'time') showTimeAxis(context);
    if (view !== 'finding') return;
    mayShowFinding = false;
    createStoryActions(context).showFinding(finding!);
  };
  store.subscribe((now, before) => now.story !== before.story && now.story !== null && queueMicrotask(apply));
  apply();
}

function showTimeAxis({ store, rowControl, navigation, onError }: ViewContext): void {
  const isChosen = store.get().rowOptions.axis !== 'auto';
  if (isChosen || pictureOf(store.get()) === undefined) return;
  // The zoom of the last run may have returned meanwhile.
  const showWholeRun = (): void => {
    if (!navigation.isChosen) navigation.goToSelection(navigation.bounds);
  };
  rowControl.setAxis({ axis: 'real' }).then(showWholeRun, onError);
}

/** Lanes are asked for only when the run has no longer got them by itself, because only then does it choose their axis. */
function showChosenRows({ store, rowControl, onError }: ViewContext, chosen: ViewName | null): void {
  if (chosen === 'overview') rowControl.setSwimLanes({ swimLanes: undefined }).catch(onError);
  if (chosen !== 'lanes') return;
  const keepLanes = (state: ViewState): void => {
    const hasLostLanes = viewOfRows(state) === 'overview' && state.rowOptions.swimLanes === 'ifSmall';
    if (hasLostLanes && state.selection === null) rowControl.setSwimLanes({ swimLanes: 'always' }).catch(onError);
  };
  store.subscribe((now, before) => now.rows !== before.rows && keepLanes(now));
  keepLanes(store.get());
}
