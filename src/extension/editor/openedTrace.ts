// An open trace in the extension: owns the worker that reads it, and connects the worker to the views of the trace.

import { Worker } from 'node:worker_threads';
import * as vscode from 'vscode';
import { displayLanguage } from '../displayLanguage.ts';
import { pathOf } from '../pathOf.ts';
import { readRunAt } from '../readRun.ts';
import { invariantsFileOf } from './invariantsFile.ts';
import { versionOfTrace, watchTrace } from './traceChanges.ts';
import { workerLimits } from './workerLimits.ts';
import type { FromWorker, ToWorker } from './workerMessages.ts';

/** Receives the state of a trace and the answers to a view's requests. */
export type TraceListener = (message: FromWorker) => void;

type TraceState = Exclude<FromWorker, { kind: 'response' }>;

/** Finds the run of a trace, if this window has started it. `visible` resolves when the trace can be opened. */
export type FindStartedRun = (
  trace: vscode.Uri,
) => { readonly visible: Promise<unknown>; readonly ended: Promise<{ readonly trace: boolean }> } | undefined;

/** A trace, shared by its tabs and the Problems panel. Its worker runs from the first tab or reader until all references are released. */
export class OpenedTrace implements vscode.CustomDocument {
  readonly uri: vscode.Uri;
  readonly #script: string;
  readonly #log: vscode.LogOutputChannel;
  readonly #findStartedRun: FindStartedRun;
  readonly #views = new Map<number, TraceListener>();
  readonly #onRelease: () => void;
  #references = 0;
  #worker: Worker | null = null;
  #lastView = 0;
  /** The last reading state from the worker; null until the first one. */
  #state: TraceState | null = null;
  /** The version of the files when the worker began to read them. */
  #version = '';
  #stopWatching: (() => void) | undefined;

  /** @param onRelease - called when the last reference is released */
  constructor(uri: vscode.Uri, script: string, log: vscode.LogOutputChannel, findStartedRun: FindStartedRun, onRelease: () => void) {
    this.uri = uri;
    this.#onRelease = onRelease;
    this.#script = script;
    this.#log = log;
    this.#findStartedRun = findStartedRun;
  }

  /** Whether this window has started or adopted the run. */
  get isStartedHere(): boolean {
    return this.#findStartedRun(this.uri) !== undefined;
  }

  /** Whether this window has started the run, and nothing can be read yet. */
  get isStarting(): boolean {
    return this.#state === null && this.isStartedHere && !readRunAt(pathOf(this.uri))?.manifest;
  }

  /** Adds a reference, which the caller releases with {@link dispose}. */
  acquire(): this {
    this.#references++;
    return this;
  }

  /** Starts reading for a view that will be added soon. */
  prepare(): void {
    if (this.#state === null) this.#start();
  }

  /** Adds a view, and notifies its listener of the current state. Returns the view's id. */
  addView(listener: TraceListener): number {
    const view = ++this.#lastView;
    this.#views.set(view, listener);
    if (this.#state === null) this.#start();
    else listener(this.#state);
    return view;
  }

  removeView(view: number): void {
    this.#views.delete(view);
    this.#send({ kind: 'forget', view, channel: null });
  }

  request(view: number, channel: number, message: unknown): void {
    this.#send({ kind: 'request', view, channel, message });
  }

  closeChannel(view: number, channel: number): void {
    this.#send({ kind: 'forget', view, channel });
  }

  /** Reads the trace again, in a new worker. */
  reopen(): void {
    this.#end();
    this.#state = null;
    this.#start();
  }

  dispose(): void {
    if (--this.#references > 0) return;
    this.#views.clear();
    this.#end();
    this.#onRelease();
  }

  #start(): void {
    if (this.#worker !== null) return;
    const worker = new Worker(this.#script, {
      name: 'timeline',
      resourceLimits: workerLimits,
      workerData: displayLanguage(),
    });
    this.#worker = worker;
    worker.on('message', (message: FromWorker) => this.#handleMessage(message));
    const onExit = (why: string): void => {
      if (this.#worker !== worker) return;
      this.#worker = null;
      this.#handleMessage({ kind: 'unreadable', code: 'READER_FAILED', message: why });
    };
    worker.on('error', (error: Error) => onExit(error.message));
    worker.on('exit', (code) => onExit(vscode.l10n.t('The trace reader exited unexpectedly with code {0}.', code)));
    this.#read().catch((error: unknown) => {
      this.#handleMessage({ kind: 'unreadable', code: 'INPUT_MISSING', message: error instanceof Error ? error.message : String(error) });
    });
  }

  /** The worker reads local files itself; other files are read through VS Code's file system API. */
  async #read(): Promise<void> {
    const worker = this.#worker;
    await this.#findStartedRun(this.uri)?.visible;
    if (this.#worker !== worker) return;
    const file = invariantsFileOf(this.uri);
    if (file !== null) this.#send({ kind: 'invariants', file });
    if (this.uri.scheme === 'file') {
      this.#version = versionOfTrace(pathOf(this.uri));
      this.#send({ kind: 'read', from: { path: pathOf(this.uri) } });
      return;
    }
    const bytes = new Uint8Array(await vscode.workspace.fs.readFile(this.uri)).buffer;
    this.#send({ kind: 'read', from: { bytes } }, [bytes]);
  }

  #send(message: ToWorker, transfer: readonly ArrayBuffer[] = []): void {
    this.#worker?.postMessage(message, [...transfer]);
  }

  #end(): void {
    this.#stopWatching?.();
    const worker = this.#worker;
    this.#worker = null;
    void worker?.terminate();
  }

  #handleMessage(message: FromWorker): void {
    if (message.kind === 'response') {
      this.#views.get(message.view)?.(message);
      return;
    }
    if (message.kind === 'unreadable' && message.code === 'INPUT_MISSING' && this.#findStartedRun(this.uri) !== undefined) {
      void this.#reportMissing(message);
      return;
    }
    this.#setState(message);
  }

  /** Reports a missing trace. Waits for the run to end, to find out whether it recorded one at all. */
  async #reportMissing(missing: FromWorker & { kind: 'unreadable' }): Promise<void> {
    const worker = this.#worker;
    const ended = await this.#findStartedRun(this.uri)?.ended;
    if (this.#worker !== worker) return;
    const noTrace = { ...missing, code: 'NO_TRACE', message: vscode.l10n.t('No trace was recorded.') };
    this.#setState(ended?.trace === false ? noTrace : missing);
  }

  #setState(message: TraceState): void {
    this.#stopWatching?.();
    if (message.kind === 'unreadable') {
      this.#log.error(`${pathOf(this.uri)}: ${message.message} (${message.code})`);
      if (this.uri.scheme === 'file' && this.#references > 0)
        this.#stopWatching = watchTrace(pathOf(this.uri), this.#version, () => this.reopen());
    }
    this.#state = message;
    for (const listener of this.#views.values()) listener(message);
  }
}

/** The open traces. All users of a trace share one worker. */
export class OpenedTraces {
  readonly #open = new Map<string, OpenedTrace>();
  readonly #script: string;
  readonly #log: () => vscode.LogOutputChannel;
  readonly #findStartedRun: FindStartedRun;

  /** @param extension - the folder of the extension */
  constructor(extension: vscode.Uri, log: () => vscode.LogOutputChannel, findStartedRun: FindStartedRun) {
    this.#script = pathOf(vscode.Uri.joinPath(extension, 'dist', 'timelineWorker.cjs'));
    this.#log = log;
    this.#findStartedRun = findStartedRun;
  }

  /** Returns the trace at `uri` with a reference for the caller, who has to dispose it. */
  acquire(uri: vscode.Uri): OpenedTrace {
    const key = uri.toString();
    const trace =
      this.#open.get(key) ?? new OpenedTrace(uri, this.#script, this.#log(), this.#findStartedRun, () => this.#open.delete(key));
    this.#open.set(key, trace);
    return trace.acquire();
  }
}
