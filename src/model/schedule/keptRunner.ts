// How a search and the main process of Vitest take turns, if that process is kept between runs.

export const runnerScript = 'vitest.mjs';

/** When a run is over, the runner writes a {@link Pause} to this file among the logs. */
export const pauseFileName = 'pause';

export interface Pause {
  readonly pid: number;
  /** The code with which it would have exited. */
  readonly code: number;
  /** A hash of the variables and the working folder that the run has left. */
  readonly surroundings: string;
}

/** It then ends its standard output and error with this noncharacter. Unlike a longer mark, it can't arrive in two parts. */
export const pauseMark = '\uFDD0';

/** Starts the next run. */
export const resumeSignal = 'SIGUSR2';
