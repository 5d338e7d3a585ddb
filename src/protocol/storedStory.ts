// The story of a run as a text, so that a later view can show it before it has read the trace.

import { packNumbers, unpackNumbers } from './jsonNumbers.ts';
import type { RunStory } from './runStory.ts';

export function stringifyStory(story: RunStory): string {
  return JSON.stringify(packNumbers(story));
}

/** Null if the text is missing or damaged. The story is then computed. */
export function parseStory(text: string | null | undefined): RunStory | null {
  try {
    const story = unpackNumbers(JSON.parse(text ?? '')) as RunStory;
    return typeof story.headline === 'string' && Array.isArray(story.findings) ? story : null;
  } catch {
    return null;
  }
}
