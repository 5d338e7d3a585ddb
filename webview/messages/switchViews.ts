// Switches between the timeline and the Messages view, and takes the selection along.

import type { Selection } from '../../src/protocol/selection.ts';
import type { StoredDiagram, StoredMessages } from '../host/storedDiagram.ts';
import { currentFinding, hasFindingArrived } from '../state/currentFinding.ts';
import { type ViewState, viewOfRows } from '../state/viewState.ts';
import type { ViewParts } from '../view/showTrace.ts';
import { createMessagesView, type MessagesView } from './messagesView.ts';

/** The Messages view is created when it is first shown. It covers the timeline, which keeps its size. */
export class ViewSwitch {
  readonly #parts: ViewParts;
  #view: MessagesView | undefined;
  #isShown = false;
  /** Whether the trace has changed since the diagram was loaded. */
  #isOutdated = true;
  /** Until then, a run that turns out to be about its messages switches by itself. */
  #hasChosen = false;
  /** The selection of the timeline that the diagram already has. */
  #shared: Selection | null = null;

  /** Until the Messages view is created. */
  #stored: StoredDiagram | null = null;
  readonly #onChange: () => void;

  /** `saved`: what the tab has shown before. `onChange`: called when {@link capture} may have another result. */
  constructor(parts: ViewParts, saved: StoredMessages | null, onChange: () => void) {
    this.#parts = parts;
    this.#onChange = onChange;
    parts.context.store.subscribe((now, before) => {
      if (now.excerptChanges !== before.excerptChanges) this.#excerptChanged();
      if (now.story !== before.story && now.story !== null) this.#traceChanged(before);
      const isNew = now.selection !== before.selection || hasFindingArrived(now, before);
      if (isNew && now.selection !== null && now.selection !== this.#shared) this.#selected(now, now.selection);
    });
    if (saved !== null) this.restore(saved);
    const { source, onError } = parts.context;
    source.whenComplete().then(async (wasPartial) => (wasPartial ? this.shown?.control.reload() : undefined), onError);
  }

  /** Null while the timeline is shown. */
  get shown(): MessagesView | null {
    return this.#isShown ? this.#view! : null;
  }

  /** Null while a run may still switch by itself. */
  capture(): StoredMessages | null {
    return this.#hasChosen ? { isShown: this.#isShown, diagram: this.#view?.control.capture() ?? this.#stored } : null;
  }

  restore({ isShown, diagram }: StoredMessages): void {
    // The selection that was restored with it must not switch back to the timeline.
    this.#shared = this.#parts.context.store.get().selection ?? this.#parts.context.host.savedView?.selection ?? null;
    this.#stored = diagram;
    this.#show(isShown);
    if (isShown) this.#refresh();
  }

  toggle(): void {
    const { store, selecting, onError } = this.#parts.context;
    const { selection } = store.get();
    const event = this.shown?.control.store.get().focus?.event;
    this.#show(!this.#isShown);
    store.update({ chosenView: this.#isShown ? 'messages' : viewOfRows(store.get()) });
    if (this.#isShown && selection !== null && selection !== this.#shared) this.#select([selection]);
    (this.shown?.diagram ?? this.#parts.area.lanes.timeline).focus();
    if (event === undefined) return;
    this.#shared = { kind: 'event', index: event };
    selecting.select(this.#shared, { reveal: 'zoom' }).catch(onError);
  }

  showUnlessChosen(): void {
    if (!this.#hasChosen) this.#show(true);
  }

  #excerptChanged(): void {
    this.#view?.control.forgetDiagram();
    this.#isOutdated = true;
    if (this.#isShown) this.#refresh();
  }

  /** The first story of a finished run comes with no new events. */
  #traceChanged(before: ViewState): void {
    const isLive = this.#parts.context.host.live !== null;
    this.#isOutdated ||= isLive || before.story === null;
    if (this.#isShown) this.#refresh();
  }

  /** A violated invariant is shown at its cut. Other findings are on the timeline, but a debugger does not change the view. */
  #selected(state: ViewState, selection: Selection): void {
    const finding = currentFinding(state)?.finding;
    const isCut = finding?.rule === 'invariant-violated';
    if (isCut || !this.#parts.frame.element.classList.contains('debugged')) this.#show(isCut);
    if (this.#isShown) this.#select(isCut ? finding.evidence : [selection]);
  }

  #select(items: readonly Selection[]): void {
    this.#shared = this.#parts.context.store.get().selection;
    void this.#view!.control.select({ kind: 'items', items });
  }

  #show(isShown: boolean): void {
    const { frame, panels, theme } = this.#parts;
    this.#hasChosen = true;
    if (isShown === this.#isShown) return;
    this.#isShown = isShown;
    if (this.#view === undefined) {
      this.#view = createMessagesView(this.#parts, theme);
      this.#view.control.store.subscribe(this.#onChange);
    }
    frame.cover(isShown ? this.#view.element : null);
    panels.toolbar.showMessages(isShown ? this.#view.search : null);
    panels.side.lendTimePage(isShown ? this.#view.timePage : null);
    panels.viewChoice.showMessagesShown(isShown);
    if (isShown) this.#refresh();
    else this.#view.stopPlaying();
    this.#onChange();
  }

  #refresh(): void {
    if (this.#stored !== null) void this.#view!.control.restore(this.#stored);
    else if (this.#isOutdated) void this.#view!.control.reload();
    [this.#isOutdated, this.#stored] = [false, null];
  }
}
