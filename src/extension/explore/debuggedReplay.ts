// The run that the command line records while it replays a failure under the debugger.

import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { pauseRecording, resumeRecording } from '../../host/runFolder/pauseAndResume.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import type { DebuggedRun } from '../debug/debugRuns.ts';
import type { Program } from '../program.ts';
import { readRunAt } from '../readRun.ts';
import type { RunEnd } from '../runs/activeRun.ts';

const pollMs = 50;
/** After the session was stopped, the command line still packs the trace. */
const packTimeoutMs = 10_000;

export class DebuggedReplay implements DebuggedRun {
  readonly program: Program;
  readonly file: string;
  readonly ended: Promise<RunEnd>;
  readonly visible: Promise<boolean>;
  readonly endsWithWindow = false;
  readonly stop: () => void;
  isPaused = false;
  runId = '';
  #sessionEndMs = Number.POSITIVE_INFINITY;

  constructor(program: Program, file: string, stop: () => void) {
    this.program = program;
    this.file = file;
    this.stop = stop;
    this.visible = this.#awaitStart();
    this.ended = this.visible.then((isStarted) => this.#awaitEnd(isStarted));
  }

  sessionEnded(): void {
    this.#sessionEndMs = Date.now();
  }

  get isOver(): boolean {
    return Number.isFinite(this.#sessionEndMs);
  }

  setPaused(isPaused: boolean): void {
    (isPaused ? pauseRecording : resumeRecording)(runFolderOf(this.file));
    this.isPaused = isPaused;
  }

  async #awaitStart(): Promise<boolean> {
    for (; ; await sleep(pollMs)) {
      this.runId = readRunAt(this.file)?.manifest?.runId ?? '';
      if (this.runId !== '' || Date.now() >= this.#sessionEndMs) return this.runId !== '';
    }
  }

  async #awaitEnd(isStarted: boolean): Promise<RunEnd> {
    while (isStarted && !existsSync(this.file) && Date.now() < this.#sessionEndMs + packTimeoutMs) await sleep(pollMs);
    const ended = readRunAt(this.file)?.manifest?.ended;
    return { trace: existsSync(this.file), code: ended?.code ?? null, signal: ended?.signal ?? null };
  }
}
