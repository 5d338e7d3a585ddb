// What the side bar shows about a simulated cluster: a run with its story, or a search that has found nothing.

import type { FaultKind } from '../../model/kinds/faultKinds.ts';
import type { FaultsReport, StorySentence, TriedFaults } from '../../model/schedule/report.ts';
import type { Program } from '../program.ts';

export interface ClusterChecks {
  /** Absolute path of the file; null if there is none. */
  readonly invariants: string | null;
  readonly expectations: readonly string[];
}

export interface Search {
  readonly program: Program;
  readonly checks: ClusterChecks;
  /** Without any, the search tries those of `--faults all`. */
  readonly kinds?: readonly FaultKind[];
  readonly seed: number;
  readonly runs: number;
}

export interface ToldRun {
  /** Absolute paths. */
  readonly schedule: string;
  readonly trace: string | null;
  /** The run that this one varies, or the one without its faults. */
  readonly other: string | null;
  readonly hasFailed: boolean;
  /** Set for a run that was taken step by step, and in which no message was held. */
  readonly isUnchecked?: boolean;
  /** One for each fault, and then one for the failure. */
  readonly sentences: readonly StorySentence[];
  readonly doubts: TriedFaults['doubts'];
}

export interface ClusterResult {
  readonly program: Program;
  /** Absent unless a search has led to it. */
  readonly search?: Search & { readonly report: FaultsReport };
  /** Null if the search has found no failure. */
  readonly run: ToldRun | null;
}
