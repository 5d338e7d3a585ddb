// Follows a run in progress until its trace is complete.

import { existsSync } from 'node:fs';
import { HostError } from '../../host/errors.ts';
import { type RunUpdate, tailRun } from '../../host/runFolder/tailRun.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { RunManifest } from '../../model/contract/launch.ts';
import { t } from '../../text/translate.ts';
import type { Timing } from '../../viewmodel/live/changeNotifier.ts';
import { LastSections } from '../../viewmodel/live/lastSections.ts';
import { LiveTrace } from '../../viewmodel/live/liveTrace.ts';

export interface RunListener {
  /** Called when the run can be read, and whenever an earlier part of a long run is no longer kept in memory. */
  onLive(trace: LiveTrace): void;
  /** The run has ended, and its trace has to be read from its file. */
  onFile(): void;
  onError(error: unknown): void;
}

const timing: Timing = {
  nowMs: () => performance.now(),
  later: (delayMs, work) => void setTimeout(work, delayMs),
  pause: () => new Promise((resume) => setImmediate(resume)),
};

const filePollMs = 250;

/** The run ended without recording anything, for example because its program could not be started. */
class NoTrace extends Error {
  readonly code = 'NO_TRACE';
}

/** Follows the run in `folder`, which will become the trace `file`. Keeps about `maxRecords` records in memory. */
export class FollowedRun {
  readonly #file: string;
  readonly #folder: string;
  readonly #listener: RunListener;
  readonly #maxRecords: number;
  readonly #stopTail: () => void;
  readonly #sections = new LastSections();
  #live: LiveTrace | null = null;
  #manifest: RunManifest | null = null;
  #isEmpty = true;
  #records = 0;
  /** Number of records at which to start again with the last ones. */
  #limit: number;
  #timer: NodeJS.Timeout | undefined;

  constructor(file: string, folder: string, listener: RunListener, maxRecords: number) {
    this.#file = file;
    this.#folder = folder;
    this.#listener = listener;
    this.#maxRecords = maxRecords;
    this.#limit = maxRecords;
    this.#stopTail = tailRun(folder, (update) => this.#handle(update));
  }

  stop(): void {
    this.#stopTail();
    clearInterval(this.#timer);
  }

  #handle(update: RunUpdate): void {
    switch (update.kind) {
      case 'manifest':
        this.#manifest = update.manifest;
        if (this.#live === null) this.#open(null);
        return;
      case 'frames':
        this.#isEmpty = false;
        for (const { records } of update.frames) this.#records += records;
        this.#sections.push(update.segment, update.frames);
        this.#live?.push(update.segment, update.frames);
        if (this.#isTooLong()) this.#open(this.#sections);
        return;
      case 'present':
        return this.#live?.observe(update.present);
      case 'damaged':
        return this.#live?.markDamaged(update.segment, update.why);
      case 'end':
        try {
          return this.#end(update);
        } catch (error) {
          return this.#listener.onError(error);
        }
    }
  }

  #isTooLong(): boolean {
    return this.#live !== null && this.#records > this.#limit && this.#sections.fromNs > this.#live.fromNs;
  }

  #open(start: LastSections | null): void {
    this.#live = new LiveTrace(this.#manifest!, timing, start);
    this.#records = this.#live.records;
    this.#limit = Math.max(this.#maxRecords, 2 * this.#records);
    this.#listener.onLive(this.#live);
  }

  #end({ how, manifest, cut, why }: RunUpdate & { kind: 'end' }): void {
    const live = this.#live;
    const hasFile = existsSync(this.#file);
    // A folder that is deleted while its manifest is read counts as unreadable. If it is deleted right after that, it counts as
    // ended, although its newest segments were not opened.
    const isPacked = hasFile && (how !== 'ended' || !existsSync(this.#folder));
    if (live === null && !hasFile) throw new HostError('INPUT_MISSING', why ?? `${this.#file}: expected a trace`);
    if (live === null || (isPacked && live.fromNs > 0)) return this.#listener.onFile();
    // The launcher has packed the trace and deleted the folder, perhaps before the last frames were read here.
    if (isPacked) return live.endAs(readRecordedRun(this.#file)) ? undefined : this.#listener.onFile();
    if (how === 'gone' && this.#isEmpty) throw new NoTrace(t('No trace was recorded.'));
    if (manifest !== null) live.end(manifest, cut);
    this.#awaitFile(live);
  }

  /**
   * The packed file has the last word, and replaces a live trace that differs from it. That happens if the run was long, if its limits
   * have dropped records, if a process has written after the end, or if an abandoned run is adopted.
   */
  #awaitFile(live: LiveTrace): void {
    this.#timer = setInterval(() => {
      // The folder is deleted after the file has been written.
      const [hasFolder, hasFile] = [existsSync(this.#folder), existsSync(this.#file)];
      if (hasFile || !hasFolder) clearInterval(this.#timer);
      if (hasFile && !valueOrNull(() => live.equals(readRecordedRun(this.#file)))) this.#listener.onFile();
    }, filePollMs).unref();
  }
}
