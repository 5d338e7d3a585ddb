// Hands what the user has arranged from one view on to the next: the sizes of its parts, the zoom, and the choice of a view.

import type { Arrangement } from '../host/savedView.ts';
import type { StoredMessages } from '../host/storedDiagram.ts';
import type { ViewName } from '../state/viewState.ts';
import type { ViewParts } from '../view/showTrace.ts';

export function captureArrangement(parts: ViewParts): Arrangement {
  const { store, navigation, host } = parts.context;
  // A live trace can be opened again from its file before the zoom of the last run has returned.
  const inherited = navigation.canRestore('undo') ? null : (host.arrangement?.zoom ?? null);
  const view = store.get().chosenView ?? inheritedView(parts);
  return {
    sizes: parts.frame.element.style.cssText,
    openDetails: parts.panels.side.bar.capture(),
    hasValues: store.get().story?.hasValues ?? host.arrangement?.hasValues ?? false,
    choice: view && { command: commandOf(parts), view },
    zoom: navigation.isChosen ? { command: commandOf(parts), window: store.get().window } : inherited,
  };
}

/** The zoom returns when the run has ended, unless the user has gone elsewhere by then. Until then, the view follows the program. */
export function applyArrangement(parts: ViewParts, { sizes, openDetails, zoom }: Arrangement): void {
  const { store, navigation } = parts.context;
  parts.frame.element.style.cssText = sizes;
  parts.panels.side.bar.restore(openDetails);
  if (zoom === null) return;
  let hasReturned = false;
  // A short run can have ended before its view is built.
  const restoreZoom = (): void => {
    const fits = zoom.command === commandOf(parts) && zoom.window.fromNs < navigation.bounds.toNs;
    // The story of a live run can be final for a moment, and the zoom would then be moved into the part that exists.
    const hasEnded = store.get().story?.isFinal === true && parts.live.updates?.state.live !== true;
    if (hasReturned || !hasEnded || !fits || navigation.canRestore('undo')) return;
    hasReturned = true;
    queueMicrotask(() => navigation.show(zoom.window));
  };
  store.subscribe(restoreZoom);
  restoreZoom();
}

/** Null unless the user has chosen a view for an earlier run of the same command. */
export function inheritedView(parts: ViewParts): ViewName | null {
  const choice = parts.context.host.arrangement?.choice;
  return choice?.command === commandOf(parts) ? choice.view : null;
}

export function inheritedMessages(parts: ViewParts): StoredMessages | null {
  const view = inheritedView(parts);
  return view && { isShown: view === 'messages', diagram: null };
}

/** With its folder, because many programs are called `main.ts`. */
function commandOf({ trace: { overview }, context: { host } }: ViewParts): string {
  return JSON.stringify([host.editor?.origin?.folder, overview.declared?.command ?? overview.title]);
}
