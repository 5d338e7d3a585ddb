// Opens the schedule, the notes and the views that the releases have stored.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { parseScheduleFile } from '../../../src/model/schedule/scheduleFile.ts';
import { applyNoteChange, type RunNotes, storedNotes } from '../../../src/protocol/notes.ts';
import { storedVersions } from '../../../src/protocol/storedVersions.ts';
import type { TimelineSource } from '../../../src/protocol/timelineSource.ts';
import { openRun } from '../../../src/viewmodel/openRun.ts';
import { type PersistedState, readStoredView, restoreView } from '../../../webview/host/savedView.ts';
import { parseSharedView } from '../../../webview/share/sharedView.ts';
import { firstRelease, readJson, secondRelease } from '../../support/releases.ts';

const open = (release: string): TimelineSource => openRun(readRecordedRun(join(release, 'full.ctrace')), async () => {})();
const readText = (name: string): string => readFileSync(join(secondRelease, name), 'utf8');

describe('a released schedule', () => {
  it('is read whole', () => {
    expect(parseScheduleFile(readText('bank.schedule.json'), 'bank')).toEqual(readJson(secondRelease, 'bank.schedule.json'));
  });
});

describe('released notes', () => {
  const stored = readJson<readonly RunNotes[]>(secondRelease, 'notes.json');

  it('are read whole, and each one finds its item', async () => {
    const source = open(secondRelease);
    expect(storedNotes(stored)).toEqual(stored);
    const bookmarks = stored[0]!.notes.flatMap(({ item }) => item?.bookmark ?? []);
    const found = await Promise.all(bookmarks.map((bookmark) => source.findBookmark(bookmark)));
    expect(found.map((item) => item?.kind)).toEqual(['task', 'slice', 'wait', 'event', 'message', 'lane']);
    expect(await Promise.all(found.map((item) => source.bookmark(item!)))).toEqual(bookmarks);
  });

  it('of a later version are not shown, and survive the saving of another note', () => {
    const later = { ...stored[0], version: storedVersions.notes + 1 };
    const added = { timeNs: 1, text: 'New', item: null };
    expect(storedNotes([later])).toEqual([]);
    expect(applyNoteChange([later], { startedAt: 'another run', removed: null, added, wasShared: false })).toContainEqual(later);
  });
});

describe('a released view', () => {
  it('that was shared is read whole, and finds its selection and its rows', async () => {
    const [view, source] = [parseSharedView(readText('sharedView.json'))!, open(secondRelease)];
    expect(view).toEqual(readJson(secondRelease, 'sharedView.json'));
    expect(await source.bookmark((await source.findBookmark(view.selection!))!)).toEqual(view.selection);
    expect(await source.bookmarkRows(await source.findRows(view.rows))).toEqual(view.rows);
  });

  it('of a tab is restored whole', async () => {
    const state = readJson<PersistedState>(secondRelease, 'savedView.json');
    expect(restoreView(readStoredView(state)!, await open(secondRelease).overview())).toEqual({
      ...state.savedView,
      version: storedVersions.savedView,
      range: null,
      reference: null,
    });
  });

  it('of a tab of the first release keeps its position, and drops its indexes', async () => {
    const view = restoreView(readStoredView(readJson(firstRelease, 'savedView.json'))!, await open(firstRelease).overview());
    const position = { window: { fromNs: 2e8, toNs: 5e8 }, scrollTop: 24, following: false };
    expect(view).toMatchObject({ ...position, selection: null, rowOptions: { hideIdle: true, toggled: [] } });
  });

  it('of a tab keeps its area and its item A only as long as the run has the same numbering', async () => {
    const [stored, overview] = [readStoredView(readJson(secondRelease, 'savedView.json'))!, await open(secondRelease).overview()];
    const selected = { range: { fromNs: 1, toNs: 2, rows: [3] }, reference: { kind: 'task', index: 1 } } as const;
    const view = readStoredView({ savedView: { ...stored, ...selected } })!;
    expect(restoreView(view, overview)).toMatchObject(selected);
    expect(restoreView(view, { ...overview, numbering: 'other' })).toMatchObject({ range: null, reference: null });
  });

  it('of a tab keeps its filter, also if the run has been numbered again', async () => {
    const stored = readStoredView(readJson(secondRelease, 'savedView.json'))!;
    const filtered = { filter: 'fetchPage', hideUnmatched: true };
    const view = { ...stored, numbering: 'live', rowOptions: { ...stored.rowOptions, ...filtered } };
    expect(restoreView(view, await open(secondRelease).overview())?.rowOptions).toMatchObject(filtered);
  });

  it('of a later version is not shown', () => {
    const { savedView } = readJson<PersistedState>(secondRelease, 'savedView.json');
    const shared = { ...readJson(secondRelease, 'sharedView.json'), version: storedVersions.sharedView + 1 };
    expect(readStoredView({ savedView: { ...savedView, version: storedVersions.savedView + 1 } })).toBeNull();
    expect(parseSharedView(JSON.stringify(shared))).toBeNull();
  });
});
