// An exploration in the editor: what it runs, with which options, and its result.

import type { FoundFailure, SchedulesReport } from '../../model/schedule/report.ts';
import type { Program } from '../program.ts';

export interface ExploredProgram extends Program {
  /** Absolute path of the test file or the program. */
  readonly file: string;
}

export interface ExploreOptions {
  readonly program: ExploredProgram;
  readonly runs: number;
  readonly seed: number;
  /** Without it, a small program gets all orders, and any other one delays. `runs` applies only to delays. */
  readonly strategy?: 'allOrders' | 'delays' | undefined;
  readonly isInPlace: boolean;
  readonly environment: Readonly<Record<string, string>>;
  /** Path of the Node.js executable. */
  readonly node: string;
}

export interface Exploration extends ExploreOptions {
  readonly report: SchedulesReport;
  readonly isRunning?: boolean;
}

export interface FailedExploration extends ExploreOptions {
  readonly failure: FoundFailure;
  /** Replaces the command of the program in the arguments of `replay`. */
  readonly replayTail?: readonly string[];
}

/** The number of schedules for "Try More". */
export const moreRuns = 1000;

/** The arguments of the command line that replay a failure. They contain the command, because the file has its secrets masked. */
export function replayArguments(failed: FailedExploration, ...options: readonly string[]): readonly string[] {
  return ['replay', failed.failure.file, '--node', failed.node, ...options, ...(failed.replayTail ?? replayTailOf(failed))];
}

/** The command of the program, as the last arguments of `replay`. */
export function replayTailOf({ node, program }: ExploreOptions): readonly string[] {
  return ['--', ...(program.kind === 'program' ? [node] : []), ...program.args];
}
