// Saves a trace when a trigger of a run is reported, and decides which trigger the last trace of the run has.

import { isDetached, type RecordingLimits, type RunManifest } from '../../model/contract/launch.ts';
import { recorderSignal, type Trigger, type TriggerKind, triggerKinds, triggerTraits } from '../../model/contract/triggers.ts';
import { describeSystemError } from '../errors.ts';
import type { Pace } from '../launch/pace.ts';
import { readCurrentStalls } from '../runFolder/present.ts';
import { runTimeNs } from '../runFolder/runFolder.ts';
import { readManifest, readRecordedRun } from '../traces/readRecordedRun.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { handleRecorderSignal } from './recorderSignal.ts';
import { limitSavedTraces, savedTracePath } from './savedTraces.ts';
import { describeSnapshot, saveSnapshot, withSnapshot } from './saveSnapshot.ts';
import { clearTrigger, isReported, markAsSaved, readTrigger, reportTrigger } from './triggerFiles.ts';
import type { ReadRing, StartUploads, Uploads } from './uploads.ts';

const pollMs = 250;
/** A trace also has this time after its trigger: the consequences, and the records that threads write late. */
const maxDelayMs = 1000;
/** A thread reports a stall at its end. One that lasts this long may have none. */
const minEndlessNs = 3e9;

export interface SaveListener {
  onSaved?(trace: string, trigger: Trigger): void;
  /** `text`: one line. */
  onFailure?(text: string): void;
  /** Called often while a trace is written, which blocks all timers. */
  onProgress?(): void;
  readonly startUploads?: StartUploads | undefined;
}

/** No method throws. Does not keep the process alive. */
export class FlightRecorder {
  readonly #folder: string;
  readonly #limits: RecordingLimits;
  readonly #listener: SaveListener;
  readonly #kinds: readonly TriggerKind[];
  /** For each reported kind: what to do next, and when. */
  readonly #steps = new Map<TriggerKind, { readonly action: 'save' | 'clear'; readonly atMs: number }>();
  readonly #pace: Pace;
  #cancel: (() => void) | undefined;
  /** Whether the stall of the current trigger was found in progress, and not reported by its thread. */
  #isStallOpen = false;
  /** Set with `--store` or `--otlp`. */
  readonly uploads: Uploads | undefined;

  constructor(folder: string, limits: RecordingLimits, listener: SaveListener, pace: Pace) {
    this.#pace = pace;
    this.#folder = folder;
    this.#limits = limits;
    this.#listener = listener;
    this.#kinds = triggerKinds.filter((kind) => limits.saveOn?.[kind] !== undefined);
    this.uploads = this.#startUploads();
    if (this.#kinds.length > 0) this.#pass();
    process.on(recorderSignal, this.#onSignal);
  }

  #startUploads(): Uploads | undefined {
    const [folder, onFailure] = [this.#folder, (text: string): void => this.#listener.onFailure?.(text)];
    const readRing: ReadRing = (use) => {
      const manifest = readManifest(folder);
      return withSnapshot(folder, describeSnapshot(folder, manifest, null, runTimeNs(manifest)), use);
    };
    try {
      return this.#listener.startUploads?.({
        manifest: readManifest(folder),
        keepNs: this.#limits.keepNs ?? Infinity,
        readRing,
        onFailure,
      });
    } catch (error) {
      onFailure(`nothing is uploaded: ${describeSystemError(error)}`);
      return undefined;
    }
  }

  #pass(): void {
    for (const kind of this.#kinds) valueOrNull(() => this.#advance(kind));
    // A step is due by time, also if the program is idle.
    this.#cancel = this.#pace.after(pollMs, () => this.#pass(), { canWait: this.#steps.size === 0 });
  }

  /** The program needs no handler for the signal, because this process gets it. */
  readonly #onSignal = (): void => {
    valueOrNull(() => handleRecorderSignal(this.#folder, this.#limits, runTimeNs(readManifest(this.#folder))));
    this.#pace.report(true);
  };

  /** Call it when the program has ended. Returns the trigger that has not saved a trace yet, else `exit` if it applies, else null. */
  stop(ended: NonNullable<RunManifest['ended']>): Trigger | null {
    this.#cancel?.();
    process.off(recorderSignal, this.#onSignal);
    const pending = this.#kinds.flatMap((kind) => readTrigger(this.#folder, kind) ?? []).at(0);
    // A fatal error is not reported if another error has just saved a trace.
    const isWanted = this.#kinds.includes('exit') || this.#steps.has('error');
    const savesExit = isWanted && ended.code !== 0 && !isDetached(ended);
    return pending ?? (savesExit ? { kind: 'exit', atNs: ended.atNs, durationNs: 0, detail: '' } : null);
  }

  #advance(kind: TriggerKind): void {
    const step = this.#steps.get(kind);
    const nowMs = performance.now();
    const delayMs = Math.min(maxDelayMs, (this.#limits.keepNs ?? Infinity) / 1e6 / 4);
    if (step === undefined) {
      if (kind === 'stall') this.#isStallOpen = this.#reportEndlessStall();
      if (isReported(this.#folder, kind)) this.#steps.set(kind, { action: 'save', atMs: nowMs + delayMs });
    } else if (nowMs >= step.atMs && kind === 'stall' && this.#isStallOpen && readCurrentStalls(this.#folder).length === 0) {
      // It has ended since, perhaps just now. Its thread needs time to record it.
      this.#isStallOpen = false;
      this.#steps.set(kind, { ...step, atMs: nowMs + delayMs });
    } else if (nowMs >= step.atMs && step.action === 'save') {
      this.#steps.set(kind, { action: 'clear', atMs: nowMs + triggerTraits[kind].cooldownMs });
      const trigger = readTrigger(this.#folder, kind);
      if (trigger !== null) this.#save(trigger);
    } else if (nowMs >= step.atMs) {
      this.#steps.delete(kind);
      clearTrigger(this.#folder, kind);
    }
  }

  /** Returns whether there is one. */
  #reportEndlessStall(): boolean {
    for (const { startNs } of readCurrentStalls(this.#folder)) {
      const atNs = runTimeNs(readManifest(this.#folder));
      if (atNs - startNs <= Math.max(minEndlessNs, this.#limits.saveOn!.stall!)) continue;
      reportTrigger(this.#folder, { kind: 'stall', atNs, durationNs: atNs - startNs, detail: '' });
      return true;
    }
    return false;
  }

  #save(trigger: Trigger): void {
    const file = savedTracePath(this.#folder, trigger.kind, new Date());
    try {
      const manifest = readManifest(this.#folder);
      const snapshot = describeSnapshot(this.#folder, manifest, trigger, runTimeNs(manifest));
      const trace = saveSnapshot(this.#folder, snapshot, file, { onProgress: this.#listener.onProgress });
      markAsSaved(this.#folder, trigger.kind);
      this.#listener.onSaved?.(trace, trigger);
      this.uploads?.addSaved(readRecordedRun(trace), trace);
      valueOrNull(() => limitSavedTraces(trace, this.#limits));
    } catch (error) {
      this.#listener.onFailure?.(`${file}: cannot be written: ${describeSystemError(error)}`);
    }
  }
}
