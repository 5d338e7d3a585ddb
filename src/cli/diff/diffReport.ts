// The result of `diff`: how two runs differ. The texts use all of it, and `diff --json` prints its report.

import { isBeyondSpread } from '../../analysis/diff/changeOfTime.ts';
import type { OperationFigures } from '../../analysis/diff/compareOperations.ts';
import type { Difference, RunName } from '../../analysis/diff/difference.ts';
import { loadForComparison } from '../../host/traces/loadTrace.ts';
import { evidenceId } from '../../interchange/evidenceId.ts';
import type { RecordedRun } from '../../model/stored/recordedRun.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { isTraceOfSearch } from '../../ownFiles/ownNames.ts';
import type { ComparisonReport, OperationRow } from '../../protocol/comparison.ts';
import { describeComparison } from '../../report/comparison.ts';
import { translateText } from '../../text/translate.ts';

/** Fields may be added, but not removed or changed, without a new version. See docs/reference/output-formats.md. */
export interface DiffReport {
  readonly version: 1;
  readonly traces: Readonly<Record<RunName, string>>;
  readonly headline: string;
  readonly diverged: boolean;
  /** More failures first, and then the largest change. */
  readonly operations: readonly ReportedOperation[];
  /** The lines of output that differ. They don't make `diverged` true. */
  readonly outputs: readonly ReportedDifference[];
  readonly differences: readonly ReportedDifference[];
  readonly omitted: number;
  readonly missing: readonly string[];
}

interface ReportedOperation extends Pick<OperationRow, 'name' | 'kind'>, Readonly<Record<RunName, OperationFigures | null>> {
  /** Set if requests with these names count for the route. */
  readonly paths?: readonly string[];
  readonly change: 'faster' | 'slower' | 'same' | 'unknown';
  readonly part: { readonly label: string; readonly place: SourceLocation | null } | null;
}

export interface ReportedDifference extends Pick<Difference, 'kind' | 'count' | 'lines'> {
  readonly message: string;
  /** Set for a line of output that differs only in a timestamp, a pid or a port. */
  readonly folded?: true;
  readonly places: readonly {
    readonly run: RunName;
    readonly message: string;
    readonly place: SourceLocation | null;
    /** An id in the NDJSON export of the run. */
    readonly evidence: string;
  }[];
}

export interface Diff {
  readonly report: DiffReport;
  readonly comparison: ComparisonReport;
}

/** @throws the errors of {@link loadForComparison} */
export function createDiff(
  pathA: string,
  pathB: string,
  ignoredRules: readonly string[] = [],
  beforeReplay?: (part: RecordedRun) => void,
): Diff {
  const load = (path: string) => ({ ...loadForComparison(path, beforeReplay), isOfSearch: isTraceOfSearch(path) });
  const runs = { A: load(pathA), B: load(pathB) };
  const comparison = describeComparison(runs, ignoredRules);
  const reportDifference = (difference: Difference): ReportedDifference => ({
    ...difference,
    message: translateText(difference.message),
    places: difference.places.map(({ run, message, location, evidence }) => ({
      run,
      message: translateText(message),
      place: location,
      evidence: evidenceId(runs[run].trace, evidence),
    })),
  });
  const reported = comparison.differences.map(reportDifference);
  const folded = comparison.folded.map((difference): ReportedDifference => ({ ...reportDifference(difference), folded: true }));
  const report: DiffReport = {
    version: 1,
    traces: { A: pathA, B: pathB },
    headline: comparison.headline,
    diverged: comparison.hasDiverged,
    operations: comparison.operations.map(reportOperation),
    outputs: [...reported.filter(({ kind }) => kind === 'output'), ...folded],
    differences: reported.filter(({ kind }) => kind !== 'output'),
    omitted: comparison.omitted,
    missing: comparison.missing,
  };
  return { report, comparison };
}

function reportOperation({ name, kind, paths, A, B, verdict, part }: OperationRow): ReportedOperation {
  const change = isBeyondSpread(verdict) || verdict === 'same' ? verdict : 'unknown';
  return { name, kind, ...(paths.length > 0 && { paths }), A, B, change, part: part && { label: part.label, place: part.place } };
}
