// View host for a plain HTML page. Without an editor, it copies source locations to the clipboard.

import { applyNoteChange, storedNotes } from '../src/protocol/notes.ts';
import { createPageSharing } from './share/pageSharing.ts';
import type { ViewHost } from './view/host.ts';

const notesKey = 'traceConcurrency.notes';

/** @param page - returns the HTML of this page with its trace */
export function createPageHost(page: () => BlobPart[]): ViewHost {
  return {
    async revealSource({ file, line, column }) {
      const location = `${file}:${line}:${column}`;
      await copyText(location);
      return `Copied ${location}`;
    },
    copy: copyText,
    keys: {},
    doubleClick: 'zoom',
    savedView: null,
    saveView: () => undefined,
    // A getter, because the first access to the storage is slow, and the view first sends its requests.
    get savedNotes() {
      return storedNotes(readStorage());
    },
    saveNote: async (change) => localStorage.setItem(notesKey, JSON.stringify(applyNoteChange(readStorage(), change))),
    sharing: createPageSharing(page),
    compare: null,
    lookCloser: null,
    editor: null,
    live: null,
  };
}

function readStorage(): unknown {
  try {
    return JSON.parse(localStorage.getItem(notesKey) ?? 'null');
  } catch {
    // The browser denies access, or another page has written this key.
    return null;
  }
}

/** Falls back to `execCommand` because some browsers have no `navigator.clipboard` on `file:` pages. */
async function copyText(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    const field = document.createElement('textarea');
    field.value = text;
    document.body.append(field);
    field.select();
    const copied = document.execCommand('copy');
    field.remove();
    if (!copied) throw new Error(`The browser denied access to the clipboard. Text to copy: ${text}`);
  }
}
