// Replaces all rows by the own lanes of a request or of a paused call, and leads back to the earlier rows and time range.

import type { RowItem } from '../../src/layout/geometry.ts';
import { itemKey } from '../../src/layout/rows/rowKey.ts';
import { isStopSubject, type RowSubject } from '../../src/layout/rows/rowLayout.ts';
import { fitInterval, type TimeWindow } from '../../src/layout/timeWindow.ts';
import type { SpanIndex } from '../../src/model/trace/indexes.ts';
import type { Selection, TimelineSource } from '../../src/protocol/timelineSource.ts';
import type { Navigation } from './navigation.ts';
import type { RowControl } from './rowControl.ts';
import type { SelectControl } from './selecting.ts';
import { isSameItem } from './undoSteps.ts';
import type { Store, ViewState } from './viewState.ts';

export interface OwnLanes {
  /** Selects a request, test, outgoing call or command, shows its waterfall and zooms to it. */
  show(span: SpanIndex): Promise<void>;
  /** As {@link show} for an item that has a waterfall. Any other item is selected and revealed in the current view. */
  open(selection: Selection): Promise<void>;
  /**
   * Shows the calls around a paused one, unless it has a swim-lane already, or the user has left them since the last Continue.
   * A stop outside of all calls has no `task`, and keeps the lanes that there are.
   */
  showStop(task: RowItem | null, stop: { readonly followsStep: boolean; readonly isOfActivity: boolean }): Promise<void>;
  /** Shows all rows again, unless the user has chosen other lanes meanwhile. */
  endStop(): Promise<void>;
  leave(): Promise<void>;
}

interface Dependencies {
  readonly store: Store<ViewState>;
  readonly source: TimelineSource;
  readonly navigation: Navigation;
  readonly rowControl: RowControl;
  readonly selecting: SelectControl;
}

export function createOwnLanes({ store, source, navigation, rowControl, selecting }: Dependencies): OwnLanes {
  /** The time range before the first of several waterfalls; null if they were restored or shared. */
  let earlier: TimeWindow | null = null;
  let hasLeftStop = false;
  const subject = (): RowSubject | null => store.get().rowOptions.subject ?? null;
  const stopSubject = (): RowSubject | null => (isStopSubject(store.get().rowOptions.subject) ? subject() : null);

  async function show(index: SpanIndex): Promise<void> {
    const item = { kind: 'span', index } as const;
    const wasSelected = isSameItem(item, store.get().selection);
    const [link] = await Promise.all([source.activityOf(item), selecting.select(item, { reveal: 'no', reference: null })]);
    const { selection, window } = store.get();
    // Something else was selected in the meantime.
    if (selection !== item || link === null) return;
    if (subject()?.kind !== 'span') earlier = window;
    (wasSelected ? navigation.goToRows : navigation.goToSelection)(fitInterval(link, navigation.bounds));
    await rowControl.setSubject(item);
    const row = store.get().position?.row ?? -1;
    if (row >= 0) navigation.scrollToRow(row);
  }

  return {
    show,
    async open(selection) {
      const activity = selection.kind === 'span' ? await source.activityOf(selection) : null;
      await (activity === null ? selecting.select(selection, { reveal: 'zoom', keepsView: true }) : show(activity.span));
    },
    async showStop(task, { followsStep, isOfActivity }) {
      hasLeftStop &&= followsStep;
      const { rows, swimLanes, scrollTop } = store.get();
      const shown = stopSubject();
      const paused = task ?? shown;
      if (paused === null || hasLeftStop) return;
      // The swim-lanes of a whole run would let requests share a lane.
      const hasSwimLanes = subject() === null && swimLanes?.activities === undefined && !isOfActivity;
      if (hasSwimLanes && rows.some(({ callKeys }) => callKeys?.includes(itemKey(paused)))) return;
      if (isSameItem(paused, shown)) return;
      await rowControl.setSubject(paused);
      const hasSameLanes = shown !== null && swimLanes !== null && store.get().swimLanes !== null;
      if (hasSameLanes) store.update({ scrollTop });
    },
    async endStop() {
      if (stopSubject() !== null) await rowControl.setSubject(null);
    },
    async leave() {
      hasLeftStop ||= stopSubject() !== null;
      // The time of a stop stays in view.
      if (subject()?.calls !== undefined) navigation.goToRows(navigation.bounds);
      else if (subject()?.kind === 'span') navigation.goToRows(earlier ?? navigation.bounds);
      await rowControl.setSubject(null);
    },
  };
}
