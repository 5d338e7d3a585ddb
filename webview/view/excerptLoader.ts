// Loads another part of a long run when the user has moved to a time that is not loaded.

import { showExcerpt, type ViewParts } from './showTrace.ts';

/** Waits until the visible range has stopped moving. */
const settleMs = 200;

/** Returns a function to call after each change of the visible time range. */
export function createExcerptLoader(parts: ViewParts): () => void {
  const { context, excerptLoads } = parts;
  let timer: ReturnType<typeof setTimeout> | undefined;

  async function loadVisiblePart(): Promise<void> {
    const { excerpt } = parts.trace.overview;
    const { fromNs, toNs } = context.store.get().window;
    if (excerpt !== null && (fromNs >= excerpt.toNs || toNs <= excerpt.fromNs)) await showExcerpt(parts, (fromNs + toNs) / 2);
  }
  return () => {
    clearTimeout(timer);
    timer = setTimeout(() => void excerptLoads.enqueue(loadVisiblePart).catch(context.onError), settleMs);
  };
}
