// How a search and a process that is kept between its runs take turns. That is the main process of Vitest, or a warm process of the program.

import { type TranslatableText, translatableText } from '../texts/translatableText.ts';

export const runnerScript = 'vitest.mjs';

/** When a run is over, the runner writes a {@link Pause} to this file among the logs. */
export const pauseFileName = 'pause';

export interface Pause {
  readonly pid: number;
  /** The code with which it would have exited. */
  readonly code: number;
  /** Only for Vitest: a hash of the variables and the working folder that the run has left. */
  readonly surroundings?: string;
}

/** It then ends its standard output and error with this noncharacter. Unlike a longer mark, it can't arrive in two parts. */
export const pauseMark = '\uFDD0';

/** Starts the next run. */
export const resumeSignal = 'SIGUSR2';

/** Why a process of the program can't serve another run, with the name of what is in the way. */
export type Obstacle = readonly [kind: ObstacleKind, name: string];

type ObstacleKind =
  'addon' | 'feature' | 'resource' | 'otherThread' | 'change' | 'openFile' | 'afterExit' | 'option' | 'warning' | 'otherResult';

const obstacleClauses: Readonly<Record<ObstacleKind, (name: string) => TranslatableText>> = {
  addon: (name) => translatableText('the program loads the native addon {0}', name),
  feature: (name) => translatableText('the program uses {0}, whose state can’t be reset', name),
  resource: (name) => translatableText('the program creates an async resource of the type {0}', name),
  otherThread: () => translatableText('the program waits for another thread or for native code'),
  change: (name) => translatableText('the program changes {0}', name),
  openFile: () => translatableText('the program leaves a file open'),
  afterExit: () => translatableText('the program calls process.exit where a catch or finally would run next'),
  option: (name) => translatableText('Node.js has the option {0}', name),
  warning: () => translatableText('Node.js prints a warning only once in a process'),
  otherResult: () => translatableText('repeating a run gave another result'),
};

export function describeObstacle([kind, name]: Obstacle): TranslatableText {
  return translatableText('The search started a new process for each run, which is slower, because {0}.', obstacleClauses[kind](name));
}
