// Excerpts of a run that is too long to be loaded as a whole: the sections that overlap a time range.

import type { RunExcerpt, RunManifest } from '../contract/launch.ts';
import { countRecords, type RecordedRun, type RecordedThread } from '../stored/recordedRun.ts';
import type { Frame } from '../stored/segment.ts';

/** Maximum number of records to load at a time. Their tables need 0.4 to 1.6 GB, depending on the program. */
export const maxLoadedRecords = 10_000_000;

/** A range with a smaller share of its maximum also gets the section before it, however long that is. */
const minShare = 0.1;

export interface TimeRange {
  readonly fromNs: number;
  readonly toNs: number;
}

/** Consecutive frames of a thread that can be read without the earlier ones. */
export interface Section extends TimeRange {
  readonly frames: readonly Frame[];
  readonly records: number;
}

/**
 * Divides a run into consecutive time ranges, whose excerpts have at most `maxRecords` records, unless single sections have more. The last
 * one has no end. Returns one range if the whole run has fewer records. O(sections × ranges).
 */
export function divideRun(run: RecordedRun, maxRecords: number): readonly TimeRange[] {
  if (countRecords(run) <= maxRecords) return [{ fromNs: 0, toNs: Infinity }];
  const latestFirst = run.threads.flatMap(sectionsOf).sort((a, b) => b.toNs - a.toNs);
  const ranges: TimeRange[] = [];
  for (let toNs = Infinity; toNs > 0; toNs = ranges[0]!.fromNs)
    ranges.unshift({ fromNs: startOfRange(latestFirst, toNs, maxRecords), toNs });
  return ranges;
}

/** Returns the earliest start of a range that ends at `toNs` and has at most `maxRecords` records. */
function startOfRange(latestFirst: readonly Section[], toNs: number, maxRecords: number): number {
  let records = 0;
  for (const section of latestFirst) {
    if (section.fromNs >= toNs) continue;
    records += section.records;
    // The range starts where this section ends, unless it would then be almost empty.
    if (records > maxRecords && records - section.records >= maxRecords * minShare && section.toNs < toNs) return section.toNs;
  }
  return 0;
}

/**
 * Returns the part of a run that overlaps `range`. Its manifest says so, and has no exit status if the run continues after it. Returns the
 * run itself if the range covers all of it.
 */
export function excerptOf(run: RecordedRun, range: TimeRange): RecordedRun {
  const { ended, ...manifest } = run.manifest;
  const known = manifest.excerpt ?? { fromNs: 0, toNs: durationOf(run), runNs: durationOf(run) };
  const isLast = range.toNs >= known.toNs;
  if (isLast && range.fromNs <= known.fromNs) return run;
  const excerpt: RunExcerpt = {
    ...known,
    fromNs: Math.max(known.fromNs, range.fromNs),
    toNs: Math.min(known.toNs, range.toNs),
    ...(isLast || ended?.code == null ? {} : { exitCode: ended.code }),
  };
  const threads = run.threads.flatMap((thread): RecordedThread[] => {
    const sections = sectionsOf(thread);
    const chosen = sections.filter(({ fromNs, toNs }) => fromNs < range.toNs && toNs > range.fromNs);
    if (chosen.length === 0) return [];
    const frames = chosen.flatMap((section) => section.frames);
    return [chosen.at(-1) === sections.at(-1) ? { ...thread, frames } : { frames, cutBytes: 0 }];
  });
  return {
    manifest: { ...manifest, ...(isLast && ended !== undefined ? { ended } : {}), excerpt },
    threads,
    get damage() {
      return run.damage;
    },
  };
}

/** Returns the run itself if it has at most `maxRecords` records, else the last of its excerpts. */
export function endOfRun(run: RecordedRun, maxRecords: number): RecordedRun {
  return excerptOf(run, divideRun(run, maxRecords).at(-1)!);
}

/**
 * Returns the shortest end of a run whose time covers at least `minRecords` records, or the run itself if it has no more. Unlike in
 * {@link endOfRun}, a section counts only if all of it is in that time, because nothing before that time is searched.
 */
export function endWithAtLeast(run: RecordedRun, minRecords: number): RecordedRun {
  const latestFirst = run.threads.flatMap(sectionsOf).sort((a, b) => b.fromNs - a.fromNs);
  let records = 0;
  for (const { fromNs, records: own } of latestFirst) {
    records += own;
    if (records >= minRecords) return excerptOf(run, { fromNs, toNs: Infinity });
  }
  return run;
}

/** Duration of the whole run, also if only an excerpt of it is loaded. */
export function runDuration({ durationNs, excerpt }: { readonly durationNs: number; readonly excerpt: RunExcerpt | null }): number {
  return excerpt?.runNs ?? durationNs;
}

/** Whether the run continues after the trace. Its threads are then neither complete nor killed. */
export function endsEarly({ excerpt, savedNs }: RunManifest): boolean {
  return savedNs !== undefined || (excerpt !== undefined && excerpt.toNs < excerpt.runNs);
}

export function sectionsOf({ frames, endNs = Infinity }: RecordedThread): readonly Section[] {
  const starts = frames.flatMap(({ startNs }, index) => (index === 0 || startNs !== undefined ? [index] : []));
  return starts.map((start, at) => {
    const own = frames.slice(start, starts[at + 1]);
    return {
      frames: own,
      records: own.reduce((sum, { records }) => sum + records, 0),
      fromNs: frames[start]!.startNs ?? 0,
      toNs: frames[starts[at + 1] ?? -1]?.startNs ?? endNs,
    };
  });
}

/** Of a run without an exit status, the last time that is known without replaying it. */
function durationOf({ manifest, threads }: RecordedRun): number {
  if (manifest.ended !== undefined) return manifest.ended.atNs;
  if (manifest.savedNs !== undefined) return manifest.savedNs;
  return threads.reduce(
    (last, { frames, endNs = 0 }) => frames.reduce((own, { startNs = 0 }) => Math.max(own, startNs), Math.max(last, endNs)),
    0,
  );
}
