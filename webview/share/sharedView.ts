// The state of a view that a link or a file carries to another person, who may have other indexes for the same items.

import { defaultRowOptions } from '../../src/layout/rows.ts';
import type { TimeWindow } from '../../src/layout/timeWindow.ts';
import { type Check, isIndex, isNumber, listOf, nullOr, optional, shape, text } from '../../src/model/checks.ts';
import { type ActivityQuery, isActivityQuery } from '../../src/protocol/activityTable.ts';
import { type Bookmark, isBookmark, type RowsBookmark } from '../../src/protocol/bookmark.ts';
import { isNote, maxNotes, type Note } from '../../src/protocol/notes.ts';
import { isOfLaterVersion, storedVersions } from '../../src/protocol/storedVersions.ts';
import { isRowsBookmark } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { isStoredMessages, type StoredMessages } from '../host/storedDiagram.ts';
import type { Measuring } from '../measure/measuring.ts';
import type { ViewSwitch } from '../messages/switchViews.ts';
import type { Notebook } from '../notes/notebook.ts';
import type { ViewSnapshot } from '../state/viewState.ts';
import { showCompleteExcerpt, showNewLanes, type ViewParts } from '../view/showTrace.ts';
import { currentViewHeight } from '../view/viewHeight.ts';

/** A {@link ViewSnapshot} with bookmarks instead of indexes. */
interface SharedView extends Pick<ViewSnapshot, 'window' | 'scrollTop'> {
  readonly range: TimeWindow | null;
  /** The rows of the selected area, as the `toggled` ones; null for all rows. */
  readonly areaRows: RowsBookmark | null;
  readonly startedAt: string;
  /** A time in the loaded part of a long run. The window may cover several parts. */
  readonly loadedNs: number;
  readonly selection: Bookmark | null;
  readonly reference: Bookmark | null;
  readonly rows: RowsBookmark;
  readonly notes: readonly Note[];
  /** Both are absent in version 1. */
  readonly version?: number;
  readonly messages?: StoredMessages;
  /** Both are absent before version 7. */
  readonly ruler?: TimeWindow | null | undefined;
  readonly table?: ActivityQuery | null | undefined;
}

/** The tools whose state is shared too. */
interface SharedTools {
  readonly notebook: Notebook;
  readonly views: ViewSwitch;
  readonly measuring: Measuring;
}

const isTime = (value: unknown): value is number => isNumber(value) && Math.abs(value) <= Number.MAX_SAFE_INTEGER;
const hasTimes = shape({ fromNs: isTime, toNs: isTime });
const isWindow = (value: unknown): value is TimeWindow => hasTimes(value) && value.fromNs <= value.toNs;
const hasFirstFields: Check<Omit<SharedView, 'version' | 'messages'>> = shape({
  startedAt: text(),
  loadedNs: isTime,
  window: isWindow,
  scrollTop: isIndex,
  range: nullOr(isWindow),
  areaRows: nullOr(isRowsBookmark),
  selection: nullOr(isBookmark),
  reference: nullOr(isBookmark),
  rows: isRowsBookmark,
  notes: listOf(isNote, maxNotes),
  ruler: optional(nullOr(isWindow)),
  table: optional(nullOr(isActivityQuery)),
});
const isSharedView = (value: unknown): value is SharedView =>
  hasFirstFields(value) && (!('messages' in value) || isStoredMessages(value.messages));

/** Resolves to JSON. */
export async function captureSharedView(
  { context: { store, source }, trace, panels }: ViewParts,
  { notebook, views, measuring }: SharedTools,
): Promise<string> {
  const { window, scrollTop, range, selection, reference, rowOptions } = store.get();
  const loaded = trace.overview.excerpt ?? window;
  return JSON.stringify({
    version: storedVersions.sharedView,
    messages: views.capture() ?? { isShown: false, diagram: null },
    startedAt: trace.overview.startedAt,
    loadedNs: (Math.max(window.fromNs, loaded.fromNs) + Math.min(window.toNs, loaded.toNs)) / 2,
    window,
    scrollTop: Math.max(0, Math.round(scrollTop)),
    range: range && { fromNs: range.fromNs, toNs: range.toNs },
    areaRows: range?.rows ? await source.bookmarkRows({ ...defaultRowOptions, toggled: range.rows }) : null,
    selection: selection && (await source.bookmark(selection)),
    reference: reference && (await source.bookmark(reference)),
    rows: await source.bookmarkRows(rowOptions),
    notes: notebook.get().notes.slice(0, maxNotes),
    ruler: measuring.capture(),
    table: panels.table.capture(),
  } satisfies SharedView & Record<keyof ViewSnapshot, unknown>);
}

/** Rejects, and changes nothing, unless `json` is a valid view of this run. */
export async function showSharedView(parts: ViewParts, { notebook, views, measuring }: SharedTools, json: string): Promise<void> {
  const { source, store, navigation, selecting } = parts.context;
  const view = parseSharedView(json);
  if (view?.startedAt !== parts.trace.overview.startedAt) throw new Error(t('The shared view is damaged, or belongs to another run.'));
  notebook.addShared(view.notes);
  selecting.clear();
  navigation.show(view.window);
  await showCompleteExcerpt(parts, view.loadedNs);
  await showNewLanes(parts, { ...(await source.findRows(view.rows)), viewHeight: currentViewHeight() });
  const rows = view.areaRows && (await source.findRows(view.areaRows)).toggled;
  store.update({ scrollTop: view.scrollTop, range: view.range && { ...view.range, rows } });
  const selection = view.selection && (await source.findBookmark(view.selection));
  const reference = view.reference && (await source.findBookmark(view.reference));
  if (selection !== null) await selecting.select(selection, { reveal: 'no', reference });
  measuring.restore(view.ruler ?? null);
  parts.panels.table.restore(view.table ?? null);
  if (view.messages !== undefined) views.restore(view.messages);
}

/** Null if it is damaged, or if a later release has saved it. */
export function parseSharedView(json: string): SharedView | null {
  try {
    const view: unknown = JSON.parse(json);
    return isSharedView(view) && !isOfLaterVersion(view, 'sharedView') ? view : null;
  } catch {
    return null;
  }
}
