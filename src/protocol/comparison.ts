// The comparison of two runs with its texts, as the command line, the editor and the exported page show it.

import type { ComparedOperation } from '../analysis/diff/compareOperations.ts';
import type { Difference, Place, RunName } from '../analysis/diff/difference.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../model/units.ts';

export interface ComparisonReport<ShownPlace = Place> {
  readonly headline: string;
  /** What has changed in the operations. It can be the headline. Null if they have too few samples to tell. */
  readonly summary: string | null;
  /** So many of the differences come before the operations. The others follow them, one click further. */
  readonly leading: number;
  /** Whether the headline is about the results of the runs, which come before their times. */
  readonly hasOtherResult: boolean;
  /** Whether the headline says that something has failed more often in one run. */
  readonly hasOtherFailures: boolean;
  /** Whether the runs differ in more than durations, output, warnings and advice. */
  readonly hasDiverged: boolean;
  /** More failures first, and then the largest change. */
  readonly operations: readonly OperationRow[];
  /** The lines of output first, and then the most likely cause. */
  readonly differences: readonly ShownDifference<ShownPlace>[];
  /** The lines that differ only in a timestamp, a pid or a port. */
  readonly folded: readonly ShownDifference<ShownPlace>[];
  /** The number of further differences. */
  readonly omitted: number;
  /** What could not be compared. */
  readonly missing: readonly string[];
}

export interface ShownDifference<ShownPlace = Place> extends Omit<Difference, 'places'> {
  readonly places: readonly ShownPlace[];
}

export interface OperationRow extends Omit<ComparedOperation, 'part'> {
  readonly part: PartOfRow | null;
}

/** It has the time that the part has taken in one typical sample of each run. */
interface PartOfRow extends Readonly<Record<RunName, Nanoseconds>> {
  readonly label: string;
  readonly place: SourceLocation | null;
  /** The run that has this place. */
  readonly run: RunName;
}

/** Of an open trace and a file. The earlier run is A. */
export interface ComparisonWithFile extends ComparisonReport {
  readonly openRun: RunName;
}
