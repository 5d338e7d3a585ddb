// Keeps the story of a large trace in the user's cache folder, so that its findings appear at once when it is opened again.

import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { writePrivateFile } from '../../host/files/atomicFile.ts';
import { openCacheFolder } from '../../host/files/cacheFolder.ts';
import { attempt } from '../../model/attempt.ts';
import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { maxLoadedRecords } from '../../model/trace/excerpt.ts';
import { parseStory, stringifyStory } from '../../protocol/storedStory.ts';
import type { TimelineSource } from '../../protocol/timelineSource.ts';
import { maxRecordsAtOnce } from '../../viewmodel/firstPart.ts';

/** What a story depends on, apart from its trace. */
export interface StoryReader {
  /** The path of the code that computes it. */
  readonly code: string;
  readonly language: string;
}

/** Null if the story is not worth keeping, or if the run has several, as one for each excerpt. Call it right after the file was read. */
export function findStoryFile(trace: string, run: RecordedRun, { code, language }: StoryReader): string | null {
  const records = countRecords(run);
  const folder = records > maxRecordsAtOnce && records <= maxLoadedRecords ? openCacheFolder(process.env) : null;
  const key = attempt(() => JSON.stringify([versionOf(trace), run.manifest.runId, records, versionOf(code), language]));
  if (folder === null || key === undefined) return null;
  return join(folder, `${createHash('sha256').update(key).digest('hex')}.story`);
}

export function withStoredStory(source: TimelineSource, file: string): TimelineSource {
  return {
    ...source,
    storedStory: async () => parseStory(attempt(() => readFileSync(file, 'utf8'))),
    async runStory() {
      const story = await source.runStory();
      attempt(() => writePrivateFile(file, [Buffer.from(stringifyStory(story))]));
      return story;
    },
  };
}

/** No program can set the time of a change, as it can that of a modification. */
function versionOf(path: string): readonly unknown[] {
  const { ino, size, ctimeMs } = statSync(path);
  return [path, ino, size, ctimeMs];
}
