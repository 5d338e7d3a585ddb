// The open timelines: tracks the most recently used one, and sends them requests to show an item.

import * as vscode from 'vscode';
import type { StepState } from '../../model/schedule/steps.ts';
import type { EditorMessage, ShowTarget } from '../../protocol/editorMessages.ts';
import type { RecordingCursor } from '../../protocol/steppingSource.ts';
import type { TimelinePlace } from './timelinePlace.ts';

/** Position of the selected item, from 1, and the number of items. Both are 0 if there are none. */
export interface ShowResult {
  readonly at: number;
  readonly total: number;
}

const answerTimeoutMs = 30_000;

/** The timeline on one tab, or in the panel. */
export class Timeline {
  readonly uri: vscode.Uri;
  readonly place: TimelinePlace;
  readonly #post: (message: EditorMessage) => void;
  /** The last `handOver` of its page. */
  view: string | null = null;
  /** True once the page has opened its trace. It stays loaded while its tab is hidden. */
  #isReady = false;
  #waiting: EditorMessage[] = [];
  #lastId = 0;
  /** A page that is loaded again needs it again. */
  #steps: StepState | null = null;
  readonly #pending = new Map<number, (shown: ShowResult | null) => void>();

  constructor(uri: vscode.Uri, place: TimelinePlace, post: (message: EditorMessage) => void) {
    this.uri = uri;
    this.place = place;
    this.#post = post;
  }

  /** Called after the page was notified that its trace is open. Sends the waiting requests. */
  opened(): void {
    this.#isReady = true;
    if (this.#steps !== null) this.#post({ kind: 'steps', state: this.#steps });
    for (const message of this.#waiting.splice(0)) this.#post(message);
  }

  /** Called when the page starts, which it does again in another window. */
  loading(): void {
    this.#isReady = false;
  }

  answered(id: number, shown: ShowResult | null): void {
    this.#pending.get(id)?.(shown);
    this.#pending.delete(id);
  }

  /** Resolves all pending requests with null, because the page won't answer them. */
  failed(): void {
    this.#waiting = [];
    for (const id of [...this.#pending.keys()]) this.answered(id, null);
  }

  switchView(): void {
    this.#send({ kind: 'switchView' });
  }

  showExport(): void {
    this.#send({ kind: 'export' });
  }

  /** Returns false if the page shows no trace yet, and so has no selection. */
  debugSelection(): boolean {
    if (this.#isReady) this.#post({ kind: 'debugSelection' });
    return this.#isReady;
  }

  showCursor(cursor: RecordingCursor | null): void {
    this.#send({ kind: 'cursor', cursor });
  }

  showSteps(state: StepState | null): void {
    this.#steps = state;
    if (this.#isReady) this.#post({ kind: 'steps', state });
  }

  /** Continues what `other` shows of the same trace. */
  takeOver(other: Timeline): void {
    this.#steps = other.#steps;
    this.view = other.view;
  }

  showFault(atNs: number, isFailure: boolean): void {
    this.#send({ kind: 'showFault', atNs, isFailure });
  }

  #send(message: EditorMessage): void {
    if (this.#isReady) this.#post(message);
    else this.#waiting.push(message);
  }

  /** Resolves to null if the timeline can't show its trace or doesn't answer in time. */
  show(target: ShowTarget, step: 1 | -1): Promise<ShowResult | null> {
    const id = ++this.#lastId;
    this.#send({ kind: 'show', id, target, step });
    return new Promise((answer) => {
      this.#pending.set(id, answer);
      setTimeout(() => this.answered(id, null), answerTimeoutMs);
    });
  }
}

export class Timelines {
  /** From the least to the most recently used. */
  readonly #open: Timeline[] = [];
  readonly #changed = new vscode.EventEmitter<void>();
  /** The last `handOver` of any page, also of one that has closed. */
  lastView: string | null = null;

  add(timeline: Timeline): void {
    const other = this.find(timeline.uri);
    if (other !== undefined) timeline.takeOver(other);
    this.#open.push(timeline);
    this.#update();
    const activation = timeline.place.onDidActivate(() => this.#open.push(...this.#open.splice(this.#open.indexOf(timeline), 1)));
    timeline.place.onDidClose(() => {
      activation.dispose();
      timeline.failed();
      this.#open.splice(this.#open.indexOf(timeline), 1);
      this.#update();
    });
  }

  /** Calls `listener` when the last timeline of `trace` has closed. A move to another place does not count. */
  onDidClose(trace: vscode.Uri, listener: () => void): vscode.Disposable {
    return this.#changed.event(() => this.find(trace) === undefined && listener());
  }

  /** VS Code creates the view of the panel some time after it was revealed. */
  whenInPanel(trace: vscode.Uri): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (!this.#open.some(({ uri, place }) => place.kind === 'panel' && uri.toString() === trace.toString())) return;
        listener.dispose();
        resolve();
      };
      const listener = this.#changed.event(check);
      check();
    });
  }

  /** The trace of the most recently used timeline; null if none is open. */
  get newest(): vscode.Uri | null {
    return this.#open.at(-1)?.uri ?? null;
  }

  #update(): void {
    this.#changed.fire();
    void vscode.commands.executeCommand('setContext', 'traceConcurrency.timelineOpen', this.#open.length > 0);
  }

  find(trace: vscode.Uri): Timeline | undefined {
    return this.#open.findLast(({ uri }) => uri.toString() === trace.toString());
  }
}
