// Compares a run with the one before it in the background, for the line "Since the last run".

import * as vscode from 'vscode';
import type { ListedRun } from '../readRun.ts';
import { maxRecordsInBackground } from '../runs/runFindings.ts';
import type { TimeChanges } from '../runs/runHistory.ts';
import { readSettings } from '../settings.ts';
import { compareInWorker } from './compareInWorker.ts';
import type { ShownComparison } from './shownComparison.ts';

interface Entry {
  text: string | null;
  /** What was compared last. Null if the run has continued since. */
  state: string | null;
}

/** A run that continues is compared now and then. That must not slow down its start, or the program whose times it compares. */
const pause = { firstMs: 10_000, minMs: 3000, factor: 30 };
/** The size of a run that continues says little about its records, so this ends the comparisons of a large one. */
const maxLiveCostMs = 5000;

export class BackgroundComparisons implements TimeChanges, vscode.Disposable {
  readonly #context: vscode.ExtensionContext;
  readonly #entries = new Map<string, Entry>();
  readonly #disposed = new AbortController();
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onChange: vscode.Event<void> = this.#changed.event;
  #queue: Promise<void> = Promise.resolve();

  constructor(context: vscode.ExtensionContext) {
    this.#context = context;
  }

  describe(earlier: ListedRun, later: ListedRun): string | null {
    const isSmall = Math.max(earlier.records, later.records) <= maxRecordsInBackground;
    if (!isSmall || !vscode.workspace.isTrusted || readSettings(vscode.Uri.file(later.file)).findings === 'never') return null;

    const key = JSON.stringify([earlier, later].map(({ file, manifest }) => [file, manifest?.runId]));
    const state = `${earlier.kind} ${later.kind}`;
    const entry = this.#entries.get(key) ?? this.#createEntry(later, state);
    this.#entries.set(key, entry);
    if (entry.state !== state) {
      entry.state = state;
      this.#queue = this.#queue.then(() => this.#compare(earlier, later, entry));
    }
    return entry.text;
  }

  dispose(): void {
    this.#disposed.abort();
    this.#changed.dispose();
  }

  #createEntry(later: ListedRun, state: string): Entry {
    if (!isRunning(later)) return { text: null, state: null };
    const entry: Entry = { text: null, state };
    this.#expireAfter(entry, pause.firstMs);
    return entry;
  }

  async #compare(earlier: ListedRun, later: ListedRun, entry: Entry): Promise<void> {
    const { signal } = this.#disposed;
    if (signal.aborted) return;
    const startMs = performance.now();
    // The timeline explains why a trace can't be read.
    const comparison = await compareInWorker(this.#context, { A: earlier.file, B: later.file }, signal).catch(() => null);
    const costMs = performance.now() - startMs;

    const isTooLarge = isRunning(later) && costMs > maxLiveCostMs;
    entry.text = comparison === null || isTooLarge ? null : lineOf(comparison);
    this.#changed.fire();
    if (isRunning(later) && !isTooLarge) this.#expireAfter(entry, Math.max(pause.minMs, pause.factor * costMs));
  }

  /** Only a timeline that is still open asks again. */
  #expireAfter(entry: Entry, ms: number): void {
    const expire = (): void => {
      if (entry.state?.endsWith('unfinished')) entry.state = null;
      this.#changed.fire();
    };
    setTimeout(expire, ms).unref();
  }
}

function isRunning({ kind, manifest }: ListedRun): boolean {
  return kind === 'unfinished' && manifest?.ended === undefined;
}

/** A gain means little if the runs have different results, so that comes first. */
function lineOf({ headline, summary, hasOtherResult, hasOtherFailures }: ShownComparison): string | null {
  if (summary === null) return hasOtherFailures ? headline : null;
  return hasOtherResult ? `${headline} ${summary}` : summary;
}
