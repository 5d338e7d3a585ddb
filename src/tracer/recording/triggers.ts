// Reports the events that make the launcher save a trace. The thread only creates a small file, so it never waits for the trace.

import { type RecordingLimits, textLimit } from '../../model/contract/launch.ts';
import { type Trigger, type TriggerKind, triggerFileName } from '../../model/contract/triggers.ts';
import { maskStart } from '../../model/texts/secrets.ts';
import type { Clock } from '../base/clock.ts';
import { join } from '../base/joinPath.ts';
import { closeSync, openSync, symlinkSync, writeSync } from '../base/originalFs.ts';
import { removeUnobserved } from '../base/removeUnobserved.ts';

// Captured at startup, because the program may replace them.
const { stringify } = JSON;

/** Minimum interval between two reports of one kind, which keeps them cheap if every request is slow. */
const minIntervalNs = 1e9;

/** A request that may never end is reported at this part of the time to keep, while the recording still has its start. */
const openShareOfKept = 1 / 3;

/** No method throws. */
export class Triggers {
  readonly #folder: string;
  readonly #clock: Clock;
  readonly #requestNs: number;
  readonly #openRequestNs: number;
  readonly #stallNs: number;
  readonly #savesErrors: boolean;
  readonly #nextNs = new Map<TriggerKind, number>();

  constructor(folder: string, clock: Clock, { saveOn: enabled = {}, keepNs }: RecordingLimits) {
    this.#folder = folder;
    this.#clock = clock;
    this.#requestNs = enabled['slow-request'] ?? Infinity;
    this.#openRequestNs = Math.max(this.#requestNs, (keepNs ?? Infinity) * openShareOfKept);
    this.#stallNs = enabled.stall ?? Infinity;
    this.#savesErrors = enabled.error !== undefined;
  }

  get savesSlowRequests(): boolean {
    return this.#requestNs !== Infinity;
  }

  /** Whether a request that has just ended must be passed to {@link onSlowRequest}. */
  isSlowRequest(durationNs: number): boolean {
    return durationNs > this.#requestNs && this.#isDue('slow-request', this.#clock.time);
  }

  onSlowRequest(durationNs: number, name: string): void {
    this.#report({ kind: 'slow-request', atNs: this.#clock.time, durationNs, detail: name });
  }

  /** Whether a request that has no response yet must be passed to {@link onOpenRequest}. */
  isOverdueRequest(durationNs: number): boolean {
    return durationNs > this.#openRequestNs;
  }

  onOpenRequest(durationNs: number, name: string): void {
    this.#report({ kind: 'slow-request', atNs: this.#clock.time, durationNs, detail: name, isOpen: true });
  }

  /** `ownNs`: the part in which the thread neither waited for a CPU nor was stopped. */
  onStall(startNs: number, durationNs: number, ownNs: number): void {
    if (ownNs > this.#stallNs) this.#report({ kind: 'stall', atNs: startNs + durationNs, durationNs, detail: '' });
  }

  onError(text: string): void {
    if (this.#savesErrors) this.#report({ kind: 'error', atNs: this.#clock.time, durationNs: 0, detail: text });
  }

  #isDue(kind: TriggerKind, atNs: number): boolean {
    return atNs >= (this.#nextNs.get(kind) ?? 0);
  }

  #report(trigger: Trigger): void {
    const { kind, atNs, detail } = trigger;
    if (!this.#isDue(kind, atNs)) return;
    this.#nextNs.set(kind, atNs + minIntervalNs);
    try {
      // Without a prototype, to which the program may have added `toJSON`.
      const text = stringify({ __proto__: null, ...trigger, detail: maskStart(detail, textLimit) });
      createReport(join(this.#folder, triggerFileName(kind)), text);
    } catch {
      // The file exists, because this trigger has saved a trace a short time ago. Or the folder can't be written, nor can a trace.
    }
  }
}

/**
 * A program that has run out of descriptors or of disk space needs a trace most. It may still be able to create a symbolic link, with the
 * text as its target.
 */
function createReport(path: string, text: string): void {
  try {
    writeReport(path, text);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') symlinkSync(text, path);
  }
}

function writeReport(path: string, text: string): void {
  const descriptor = openSync(path, 'wx', 0o600);
  try {
    writeSync(descriptor, text);
  } catch (error) {
    // An empty file says that the trigger has saved its trace.
    removeUnobserved(path);
    throw error;
  } finally {
    closeSync(descriptor);
  }
}
