// The runs of debug sessions: opens their timelines, shows the stops there, and runs the debugger commands of a timeline.

import * as vscode from 'vscode';
import { type DebugFocus, type DebugState, type DebugStop, maxPastStops } from '../../protocol/debugMessages.ts';
import type { DebugRequest } from '../../protocol/editorMessages.ts';
import type { TimelineDebugger } from '../editor/connectPage.ts';
import type { TimelinePanel } from '../editor/timelinePanel.ts';
import { pathOf } from '../pathOf.ts';
import type { ActiveRun } from '../runs/activeRun.ts';
import { openRunTimeline } from '../runs/openRunTimeline.ts';
import { readSettings } from '../settings.ts';
import type { DebuggedThread } from './debuggedThread.ts';
import { DebugTimelines } from './debugTimelines.ts';
import { addBreakpoint } from './generatedBreakpoints.ts';
import { statementAt } from './statementAt.ts';

/** Distinguishes these runs from other runs that start by themselves. */
export const debugTag = 'debug';
/** For Run Without Debugging, which ignores breakpoints. */
export const noDebugTag = 'noDebug';

export interface DebuggedRun extends ActiveRun {
  /** Known once the run is visible. */
  readonly runId: string;
}

export class DebugRuns implements TimelineDebugger {
  /** By the id of their debug session. */
  readonly threads: Map<string, DebuggedThread> = new Map();
  readonly #runs = new Set<DebuggedRun>();
  /** Kept here, because a timeline starts anew when it moves between the panel and a tab. */
  readonly #histories = new WeakMap<DebuggedRun, DebugState['history']>();
  readonly #panel: TimelinePanel;
  readonly #timelines: DebugTimelines;
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onChange: vscode.Event<void> = this.#changed.event;
  #focus: DebugFocus | null = null;

  constructor(panel: TimelinePanel) {
    this.#panel = panel;
    this.#timelines = new DebugTimelines(panel);
  }

  /** Resolves when the run has ended. */
  async follow(run: DebuggedRun, isDebugged: boolean): Promise<void> {
    const when = readSettings(run.program.folder?.uri).openTimeline;
    if (isDebugged) this.#runs.add(run);
    try {
      if (when === 'whileRunning') await this.#open(run, isDebugged);
      if ((await run.ended).trace && when === 'afterwards') await this.#open(run, isDebugged);
    } finally {
      this.#runs.delete(run);
      this.#changed.fire();
    }
  }

  /** Updates the timelines after a thread has stopped or continued, or a frame was selected. */
  update(focus: DebugFocus | null): void {
    this.#focus = focus ?? this.#focus;
    const stopped = [...this.#runs].filter((run) => this.#stopsOf(run).length > 0);
    for (const each of stopped) this.#rememberStops(each);
    const run = stopped.find(({ runId }) => runId === this.#focus?.position.runId) ?? stopped[0];
    if (run !== undefined && readSettings(run.program.folder?.uri).openTimeline === 'whileRunning')
      void this.#timelines.showStop(vscode.Uri.file(run.file));
    this.#changed.fire();
  }

  stateOf(trace: vscode.Uri): DebugState | null {
    const run = this.#runOf(trace);
    if (run === undefined) return null;
    const stops = this.#stopsOf(run);
    const isStepping = this.#isStepping(run);
    return { stops, focus: this.#focusAmong(stops), history: this.#histories.get(run) ?? [], ...(isStepping && { isStepping }) };
  }

  async handle(trace: vscode.Uri, request: DebugRequest): Promise<void> {
    // Other traces are untrusted, and must not control the debugger.
    const run = this.#runOf(trace);
    if (run === undefined) return;
    if (request.kind === 'step') await this.threads.get(request.sessionId)?.step(request.action);
    else await addBreakpoint(request.offers, run.ended);
  }

  #rememberStops(run: DebuggedRun): void {
    const known = this.#histories.get(run) ?? [];
    const added = this.#stopsOf(run)
      .filter(({ position }) => !known.some(({ timeNs }) => timeNs === position.timeNs))
      .map(({ position, location }) => ({
        timeNs: position.timeNs,
        followsStep: this.#isStepping(run),
        location,
        statement: location === null ? '' : statementAt(location),
      }));
    this.#histories.set(run, [...known, ...added].sort((a, b) => a.timeNs - b.timeNs).slice(-maxPastStops));
  }

  #isStepping({ runId }: DebuggedRun): boolean {
    return [...this.threads.values()].some(({ steppedRunId }) => steppedRunId === runId);
  }

  #focusAmong(stops: readonly DebugStop[]): DebugFocus | null {
    if (stops.some(({ position }) => position.timeNs === this.#focus?.position.timeNs)) return this.#focus;
    return stops[0] === undefined ? null : { position: stops[0].position, asyncFrame: null };
  }

  #stopsOf({ runId }: DebuggedRun): readonly DebugStop[] {
    return [...this.threads.values()].flatMap(({ stop }) => (stop?.position.runId === runId ? stop : []));
  }

  #runOf(trace: vscode.Uri): DebuggedRun | undefined {
    return [...this.#runs].find(({ file }) => pathOf(vscode.Uri.file(file)) === pathOf(trace));
  }

  #open(run: DebuggedRun, isDebugged: boolean): Promise<void> {
    if (!isDebugged) return openRunTimeline(run, this.#panel);
    return this.#timelines.open(vscode.Uri.file(run.file), (trace) => this.#runOf(trace) !== undefined);
  }
}
