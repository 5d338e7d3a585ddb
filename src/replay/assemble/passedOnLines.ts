// Gives a line that a child has written to a pipe the text that its parent has printed for it.

import { entryOf } from '../../model/entryOf.ts';
import { endingsOf } from '../../model/texts/pipedLines.ts';
import type { RunRows } from '../rows/runRows.ts';

/** What one thread has written to pipes, and what it has printed while it was reading those of its children. */
export class PipedLines {
  /** `mark`: the kind of its mark once it counts as output. */
  readonly piped: { readonly event: number; readonly mark: number; readonly tag: string }[] = [];
  /** `tags`: one for each ending of each line, with spaces between them. */
  readonly printed: { readonly event: number; readonly tags: string }[] = [];
}

/** A line that no parent has printed afterwards stays without a text. O(lines). */
export function linkPassedOnLines(threads: readonly PipedLines[], { events, texts }: RunRows): void {
  const piped = threads.flatMap((thread) => thread.piped);
  if (piped.length === 0) return;

  const wanted = new Set(piped.map(({ tag }) => tag));
  const printed = new Map<string, { text: string; lastNs: number }>();
  for (const { event, tags } of threads.flatMap((thread) => thread.printed)) {
    const endings = texts.strings[events.name[event]].split('\n').flatMap(endingsOf);
    const ownTags = tags.split(' ');
    // A secret that was masked later can have changed the words.
    if (ownTags.length !== endings.length) continue;
    for (const [at, tag] of ownTags.entries()) {
      if (!wanted.has(tag)) continue;
      const line = entryOf(printed, tag, () => ({ text: endings[at], lastNs: 0 }));
      line.lastNs = Math.max(line.lastNs, events.timeNs[event]);
    }
  }

  for (const { event, mark, tag } of piped) {
    const line = printed.get(tag);
    if (line !== undefined && line.lastNs >= events.timeNs[event]) events.link(event, -1, texts.intern(line.text), mark);
  }
}
