// Opens a trace by the path of its file: the complete file, or the live trace of a run that will become this file.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { manifestFileName } from '../../model/contract/launch.ts';
import type { LiveSource } from '../../protocol/liveSource.ts';
import type { TimelineSource } from '../../protocol/timelineSource.ts';
import { openRun } from '../../viewmodel/openRun.ts';
import { FollowedRun } from './followRun.ts';
import { findStoryFile, type StoryReader, withStoredStory } from './storyCache.ts';

/** Creates a source for one view. Views don't share sources, because each has its own rows. */
export type CreateSource = () => TimelineSource | LiveSource;

type OnOpen = (create: CreateSource, live: boolean) => void;

/** Maximum number of records of a run in progress to load. Their tables and indexes need about 0.8 GB. */
const maxLiveRecords = 5_000_000;

const pause = (): Promise<void> => new Promise((resume) => setImmediate(resume));

/**
 * Opens the trace `file`. If its run is still being recorded, continues to read new records.
 * @param onOpen - called once the trace can be read, and again when views have to be opened again, because another part of a long run is
 * loaded. `live`: the created sources are {@link LiveSource}s
 * @param onError - called if the trace can't be read
 * @param reader - without it, no story is stored
 * @returns a function that stops reading
 */
export function followTrace(
  file: string,
  onOpen: OnOpen,
  onError: (error: unknown) => void,
  maxRecords: number = maxLiveRecords,
  reader: StoryReader | null = null,
): () => void {
  const folder = runFolderOf(file);
  const onFile = (): void => openFinished(file, onOpen, onError, reader);
  if (existsSync(file) || !existsSync(join(folder, manifestFileName))) {
    onFile();
    return () => undefined;
  }
  const run = new FollowedRun(file, folder, { onLive: (trace) => onOpen(() => trace.open(), true), onFile, onError }, maxRecords);
  return () => run.stop();
}

function openFinished(file: string, onOpen: OnOpen, onError: (error: unknown) => void, reader: StoryReader | null): void {
  try {
    const run = readRecordedRun(file);
    const open = openRun(run, pause);
    const storyFile = reader && findStoryFile(file, run, reader);
    onOpen(storyFile === null ? open : () => withStoredStory(open(), storyFile), false);
  } catch (error) {
    onError(error);
  }
}
