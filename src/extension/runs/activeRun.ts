// A run of this window that is being recorded.

import type { Program } from '../program.ts';

/** How a run ended. `trace`: whether a trace was written. */
export interface RunEnd {
  readonly trace: boolean;
  readonly code: number | null;
  readonly signal: string | null;
}

export interface ActiveRun {
  readonly program: Program;
  /** Path of the `.ctrace` file that the run will create. */
  readonly file: string;
  /** Resolves when the trace has been written, or that has failed. */
  readonly ended: Promise<RunEnd>;
  /** Resolves to true when the trace can be opened, however long that takes, and to false if the run ended without a trace. */
  readonly visible: Promise<boolean>;
  /** Whether the program is known to have ended or been stopped. Its trace may still have to be written. */
  readonly isOver: boolean;
  /** Whether the run is stopped when the window is closed or reloaded. */
  readonly endsWithWindow: boolean;
  /** Whether recording is paused. The program continues to run. */
  readonly isPaused: boolean;
  /** @throws the Node.js system error if the run's folder can't be written, for example because it doesn't exist yet */
  setPaused(isPaused: boolean): void;
  /** Requests that the program and its child processes end, without waiting for it. The recorded part becomes a trace. */
  stop(): void;
}
