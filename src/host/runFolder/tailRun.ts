// Follows the folder of a run in progress: its manifest, new segments and frames, and its end.

import { type FSWatcher, statSync, watch } from 'node:fs';
import { basename } from 'node:path';
import { manifestFileName, type Present, parseSegmentFileName, type RunManifest, segmentFileName } from '../../model/contract/launch.ts';
import { TraceFormatError } from '../../model/errors.ts';
import { convertFrames } from '../../model/olderLayouts/convert.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import type { Frame } from '../../model/stored/segment.ts';
import { describeSystemError } from '../errors.ts';
import { readManifest } from '../traces/readRecordedRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { readPresent } from './present.ts';
import { listSegments } from './runFolder.ts';
import { SegmentTail } from './segmentTail.ts';
import { isBeingSimulated, simulatedPresent } from './simulatedRun.ts';
import { isSupervised } from './supervisor.ts';
import { liveWriters } from './writers.ts';

/** The manifest is reported first and the end last. The frames of a thread are reported in the order in which they were written. */
export type RunUpdate =
  | { readonly kind: 'manifest'; readonly manifest: RunManifest }
  /** `segment`: file name of the first segment of the thread. */
  | { readonly kind: 'frames'; readonly segment: string; readonly frames: readonly Frame[] }
  /** The program was running at this time, and all frames that it had written by then have been reported. */
  | { readonly kind: 'present'; readonly present: Present }
  /** The rest of the segment can't be read. */
  | { readonly kind: 'damaged'; readonly segment: string; readonly why: string }
  | {
      readonly kind: 'end';
      /**
       * `ended`: the manifest contains the exit status. `gone`: the folder was deleted, which happens after its trace was written.
       * `abandoned`: neither its processes nor its supervisor run any more. `unreadable`: it is not the folder of a run.
       */
      readonly how: 'ended' | 'gone' | 'abandoned' | 'unreadable';
      /** The last manifest that was read; null if there was none. */
      readonly manifest: RunManifest | null;
      /** For each segment, the number of bytes after its last complete frame. */
      readonly cut: ReadonlyMap<string, number>;
      /** Why the run is unreadable; null otherwise. */
      readonly why: string | null;
    };

/** Polling interval, in addition to `fs.watch`, which misses changes on some platforms. */
const pollIntervalMs = 100;
/** Shortest polling interval. Used while records arrive, because `fs.watch` does not report writes to mapped files. */
const minPollDelayMs = 20;
/** Maximum number of bytes to read from a segment at a time, so that the event loop is not blocked for long. */
const maxReadBytes = 4 << 20;
/** After this time without new records, checks whether the run was abandoned. */
const abandonedAfterMs = 4000;
const writerCheckIntervalMs = 1000;
const presentIntervalMs = 250;

/**
 * Reports the contents of the folder and everything that is added until the run ends. Never throws; errors are reported as updates.
 * @returns a function that stops following
 */
export function tailRun(folder: string, onUpdate: (update: RunUpdate) => void): () => void {
  const tail = new RunTail(folder, onUpdate);
  tail.start();
  return () => tail.stop();
}

/** File name of the first segment of the same thread. */
function threadOf(segment: string): string {
  const parts = parseSegmentFileName(segment);
  return parts === null ? segment : segmentFileName({ ...parts, fileIndex: 0 });
}

class RunTail {
  readonly #folder: string;
  readonly #onUpdate: (update: RunUpdate) => void;
  readonly #segments = new Map<string, SegmentTail | null>();
  #manifest: RunManifest | null = null;
  #manifestState = '';
  #watcher: FSWatcher | null = null;
  #timer: NodeJS.Timeout | undefined;
  #nextPollMs = 0;
  #lastWriteMs = performance.now();
  #lastWriterCheckMs = 0;
  #nextPresentMs = 0;
  /** The last present that was reported. That of a simulated run is reported only when it has changed. */
  #simulatedNs = -1;
  /** Whether the program runs on this machine, whose clock is then that of the trace. */
  #isLocal = false;
  #stopped = false;

  constructor(folder: string, onUpdate: (update: RunUpdate) => void) {
    this.#folder = folder;
    this.#onUpdate = onUpdate;
  }

  start(): void {
    try {
      this.#watcher = watch(this.#folder, { persistent: false }, () => this.#schedulePoll(minPollDelayMs));
      // If watching fails, polling continues.
      this.#watcher.on('error', () => this.#watcher?.close());
    } catch {
      // Watching is not supported here. Polling is sufficient.
    }
    this.#schedulePoll(0);
  }

  stop(): void {
    this.#stopped = true;
    clearTimeout(this.#timer);
    this.#watcher?.close();
    for (const segment of this.#segments.values()) segment?.close();
    this.#segments.clear();
  }

  /** Polls after `delayMs`, or earlier if a poll is already scheduled. */
  #schedulePoll(delayMs: number): void {
    if (this.#stopped) return;
    const pollAtMs = performance.now() + delayMs;
    if (this.#timer !== undefined && this.#nextPollMs <= pollAtMs) return;
    clearTimeout(this.#timer);
    this.#nextPollMs = pollAtMs;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#poll();
    }, delayMs);
  }

  #poll(): void {
    const gone = !this.#readFolder();
    const present = gone ? null : this.#readPresent();
    const unread = this.#readSegments();
    if (this.#stopped) return;
    if (unread > 0) return this.#schedulePoll(0);
    if (present !== null) this.#onUpdate({ kind: 'present', present });
    this.#simulatedNs = present?.savedNs ?? this.#simulatedNs;
    if (this.#manifest === null) {
      if (gone) this.#end('unreadable', `${this.#folder}: expected the folder of a run`);
      // The launcher writes the manifest right after it has created the folder.
      else if (performance.now() - this.#lastWriteMs > abandonedAfterMs)
        this.#end('unreadable', `${this.#folder}: expected the manifest of a run`);
      else this.#schedulePoll(pollIntervalMs);
      return;
    }
    if (this.#manifest.ended !== undefined) this.#end('ended');
    else if (gone) this.#end('gone');
    else if (this.#isAbandoned()) this.#end('abandoned');
    else this.#schedulePoll(performance.now() - this.#lastWriteMs < pollIntervalMs ? minPollDelayMs : pollIntervalMs);
  }

  /** To be called before the segments are read. Null unless an update is due. */
  #readPresent(): Present | null {
    const [manifest, nowMs] = [this.#manifest, performance.now()];
    if (manifest !== null && isSimulated(manifest))
      return manifest.savedNs === this.#simulatedNs || manifest.ended !== undefined ? null : simulatedPresent(manifest);
    if (manifest === null || manifest.ended !== undefined || this.#segments.size === 0 || nowMs < this.#nextPresentMs) return null;
    this.#isLocal ||= this.#hasWriters();
    this.#nextPresentMs = nowMs + (this.#isLocal ? presentIntervalMs : writerCheckIntervalMs);
    return this.#isLocal ? valueOrNull(() => readPresent(this.#folder, manifest)) : null;
  }

  /** Reads the manifest if it has changed, and opens new segments. Returns false if the folder no longer exists. */
  #readFolder(): boolean {
    try {
      this.#readManifest();
      for (const { path } of listSegments(this.#folder)) this.#open(path);
      return true;
    } catch (error) {
      if (error instanceof TraceFormatError) {
        this.#end('unreadable', `${this.#folder}: ${error.message}`);
        return true;
      }
      return statSync(this.#folder, { throwIfNoEntry: false }) !== undefined;
    }
  }

  /** Must be called before reading segments: once the manifest says that the run has ended, all segments are complete. */
  #readManifest(): void {
    const file = statSync(`${this.#folder}/${manifestFileName}`, { throwIfNoEntry: false });
    if (file === undefined) return;
    const state = `${file.ino} ${file.size} ${file.mtimeMs}`;
    if (state === this.#manifestState) return;
    const manifest = readManifest(this.#folder);
    this.#manifestState = state;
    this.#manifest = manifest;
    this.#onUpdate({ kind: 'manifest', manifest });
  }

  #open(path: string): void {
    const name = basename(path);
    if (this.#stopped || this.#segments.has(name)) return;
    try {
      this.#segments.set(name, new SegmentTail(path));
    } catch (error) {
      // The file was deleted since the folder was listed.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') this.#damage(name, `cannot be read: ${describeSystemError(error)}`);
    }
  }

  /** Returns the number of bytes that can be read immediately. */
  #readSegments(): number {
    let left = 0;
    const incomplete = new Set<string>();
    // A thread completes a file before it starts the next one. A file that starts during this pass waits, so that it can't overtake.
    const started = [...this.#segments].filter(([, segment]) => valueOrNull(() => segment?.hasStarted()) !== false);
    for (const [name, segment] of started) {
      const thread = threadOf(name);
      if (segment === null || this.#stopped || this.#manifest === null || incomplete.has(thread)) continue;
      try {
        const { frames, unread } = segment.read(maxReadBytes);
        left += unread;
        // Later segments of the same thread have to wait until this one has been read completely.
        if (unread > 0) incomplete.add(thread);
        if (frames.length === 0) continue;
        this.#lastWriteMs = performance.now();
        this.#onUpdate({ kind: 'frames', segment: thread, frames: convertFrames(this.#manifest, frames) });
      } catch (error) {
        segment.close();
        this.#damage(name, error instanceof TraceFormatError ? error.message : `cannot be read: ${describeSystemError(error)}`);
      }
    }
    return left;
  }

  #damage(segment: string, why: string): void {
    this.#segments.set(segment, null);
    this.#onUpdate({ kind: 'damaged', segment: threadOf(segment), why });
  }

  /** Checks the processes only after a time without records, because that is slow. */
  #isAbandoned(): boolean {
    const nowMs = performance.now();
    if (nowMs - this.#lastWriteMs < abandonedAfterMs || nowMs - this.#lastWriterCheckMs < writerCheckIntervalMs) return false;
    this.#lastWriterCheckMs = nowMs;
    return this.#segments.size > 0 && !isSupervised(this.#folder) && !isBeingSimulated(this.#manifest!) && !this.#hasWriters();
  }

  /** The folder may be deleted at any moment. */
  #hasWriters(): boolean {
    return (valueOrNull(() => liveWriters(this.#folder).length) ?? 0) > 0;
  }

  #end(how: (RunUpdate & { kind: 'end' })['how'], why: string | null = null): void {
    if (this.#stopped) return;
    const cut = new Map<string, number>();
    for (const [name, segment] of this.#segments) {
      cut.set(threadOf(name), (cut.get(threadOf(name)) ?? 0) + (segment?.incompleteBytes ?? 0));
    }
    this.stop();
    this.#onUpdate({ kind: 'end', how, manifest: this.#manifest, cut, why });
  }
}
