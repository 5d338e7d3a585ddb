// Reads the files that a program has loaded, after its end, and adds the hints for `--instances` and `--node-state` to its run.
//
// Only the launcher of a run does this. A reader never opens the files that a trace names.

import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { contentKey } from '../../model/contentKey.ts';
import { samplerPid, segmentFileName } from '../../model/contract/launch.ts';
import { observationTypes } from '../../model/facts/observations.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import { maxHintFiles, type SourceHints, type SourceText } from '../../model/trace/sourceHints.ts';
import { ignoredRecords, RecordReader } from '../../model/wire/readRecords.ts';
import type { Records } from '../../model/wire/records.ts';
import { nodeWords } from '../../model/words.ts';
import { openCacheFolder } from '../files/cacheFolder.ts';
import { loadBundle } from '../files/loadBundle.ts';
import { SeriesLog } from '../sampling/seriesLog.ts';
import { valueOrNull } from '../valueOrNull.ts';

/** These limits keep the time after a run short. A program loads its files at its start. */
const maxSourceBytes = 300_000;
const maxThreads = 32;
const maxRecordBytes = 100_000;

interface HintFinder {
  findSourceHints(files: readonly SourceText[]): SourceHints;
}

/** `dist`: the folder of the bundles. @throws the Node.js system error */
export function writeSourceHints(folder: string, run: RecordedRun, dist: string): void {
  const files = readSources(findUserFiles(run));
  if (!files.some(({ source }) => nodeWords.topic.test(source))) return;
  const { instances: likely, role, changed, include, guess } = findHints(files, dist);
  const instances = include === '' || existsSync(join(run.manifest.cwd, include)) ? likely : [];
  if (instances.length + changed.length + guess.length === 0) return;
  // Its name comes after that of the sampler's segment, because a reader without hints takes the first one for that.
  const path = join(folder, segmentFileName({ pid: samplerPid, startNs: run.manifest.ended?.atNs ?? 0, threadId: 1, fileIndex: 0 }));
  const log = new SeriesLog(() => path, { runId: run.manifest.runId, startNs: 0, everyMs: 0 }, Number.POSITIVE_INFINITY);
  const { code, fields } = observationTypes.sourceHints;
  log.observe(code, fields.encode({ instances: instances.join(), role, changed: changed.join(), include, guess }));
  log.close({ passes: 0, costNs: 0, unsampledThreads: 0 });
}

/** Parsing can take longer than a small program, so the result for an unchanged one is in the cache. */
function findHints(files: readonly SourceText[], dist: string): SourceHints {
  const cache = openCacheFolder(process.env);
  const key = contentKey(JSON.stringify([statSync(join(dist, 'transform.cjs')).mtimeMs, files]));
  const entry = cache && join(cache, `${key}.json`);
  const known = entry && valueOrNull(() => JSON.parse(readFileSync(entry, 'utf8')) as SourceHints);
  if (known) return known;
  const hints = loadBundle<HintFinder>(dist, 'transform').findSourceHints(files);
  if (entry) valueOrNull(() => writeFileSync(entry, JSON.stringify(hints), { flag: 'wx', mode: 0o600 }));
  return hints;
}

function findUserFiles({ threads }: RecordedRun): readonly string[] {
  const paths = new Set<string>();
  const visitor: Records = {
    ...ignoredRecords,
    observation(_time, kind, _site, [path]) {
      if (kind === observationTypes.userFile.code && typeof path === 'string') paths.add(path);
    },
  };
  for (const { frames } of threads.slice(0, maxThreads)) {
    const reader = new RecordReader();
    for (let at = 0, room = maxRecordBytes; at < frames.length && room > 0; at++) {
      const { payload } = frames[at]!;
      room -= reader.read(payload, visitor, 0, Math.min(room, payload.length));
    }
  }
  return [...paths];
}

/** None if there are too many. */
function readSources(paths: readonly string[]): readonly SourceText[] {
  const files = paths.length > maxHintFiles ? [] : paths.filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
  const bytes = files.reduce((sum, path) => sum + statSync(path).size, 0);
  return bytes > maxSourceBytes ? [] : files.map((path) => ({ path, source: readFileSync(path, 'utf8') }));
}
