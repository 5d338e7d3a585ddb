// Follows a debug session on the recording: a line at its position, and the selection of what ran there.

import { revealInterval } from '../../src/layout/timeWindow.ts';
import type { RecordingCursor } from '../../src/protocol/steppingSource.ts';
import { t } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { isSameItem } from '../state/undoSteps.ts';
import { fractionInLanes } from '../state/viewState.ts';
import { showCompleteExcerpt, type ViewParts } from '../view/showTrace.ts';

/** Null when the session has ended. */
export type ShowCursor = (cursor: RecordingCursor | null) => void;

export function addRecordingCursor(parts: ViewParts): ShowCursor {
  const { store, source, selecting, navigation, onError } = parts.context;
  const line = element('div', { class: 'now' }, element('span', {}, t('now')));
  let current: RecordingCursor | null = null;
  const place = (): void => {
    const fraction = current === null ? -1 : fractionInLanes(store.get(), current.timeNs);
    if (fraction < 0 || fraction > 1) return line.remove();
    line.style.left = `${fraction * 100}%`;
    if (!line.isConnected) parts.area.lanes.timeline.append(line);
  };
  const reveal = async (cursor: RecordingCursor): Promise<void> => {
    await showCompleteExcerpt(parts, cursor.timeNs);
    const item = await source.findBookmark(cursor.bookmark);
    if (cursor === current && item !== null && !isSameItem(item, store.get().selection)) await selecting.select(item, { reveal: 'pan' });
    const { window } = store.get();
    const next = revealInterval(window, { fromNs: cursor.timeNs, toNs: cursor.timeNs }, navigation.bounds);
    if (cursor === current && next !== window) navigation.goTo(next);
  };
  store.subscribe(place);
  return (cursor) => {
    current = cursor;
    place();
    if (cursor !== null) reveal(cursor).catch(onError);
  };
}
