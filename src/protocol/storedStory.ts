// The story of a run as a text, so that a later view can show it before it has read the trace.

import { attempt } from '../model/attempt.ts';
import { crc32 } from '../model/stored/crc32.ts';
import { encodeUtf8 } from '../model/wire/utf8.ts';
import { packNumbers, unpackNumbers } from './jsonNumbers.ts';
import type { RunStory } from './runStory.ts';

/** Like the chunks of a trace, the story has a checksum: `[checksum,story]`. The text has no `<`, so a page can hold it unchanged. */
export function stringifyStory(story: RunStory): string {
  return withChecksum(JSON.stringify(packNumbers(story)).replaceAll('<', '\\u003c'));
}

/** Null if the text is missing or damaged. The story is then computed. */
export function parseStory(text: string | undefined): RunStory | null {
  if (text === undefined) return null;
  const json = text.slice(text.indexOf(',') + 1, -1);
  if (text !== withChecksum(json)) return null;
  return (attempt(() => unpackNumbers(JSON.parse(json))) ?? null) as RunStory | null;
}

function withChecksum(json: string): string {
  return `[${crc32(encodeUtf8(json))},${json}]`;
}
