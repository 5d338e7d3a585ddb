// The result of `diff`: how two runs differ. It is also the format of `diff --json`.

import { compareTraces } from '../../analysis/diff/compareTraces.ts';
import type { Difference, RunName } from '../../analysis/diff/difference.ts';
import { loadForComparison } from '../../host/traces/loadTrace.ts';
import { evidenceId } from '../../interchange/evidenceId.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { translateText } from '../../text/translate.ts';

/** Fields may be added, but not removed or changed, without a new version. See docs/reference/output-formats.md. */
export interface DiffReport {
  readonly version: 1;
  readonly traces: Readonly<Record<RunName, string>>;
  readonly headline: string;
  readonly diverged: boolean;
  /** The lines of output that differ. They don't make `diverged` true. */
  readonly outputs: readonly ReportedDifference[];
  readonly differences: readonly ReportedDifference[];
  readonly omitted: number;
  readonly missing: readonly string[];
}

export interface ReportedDifference extends Pick<Difference, 'kind' | 'count' | 'lines'> {
  readonly message: string;
  readonly places: readonly {
    readonly run: RunName;
    readonly message: string;
    readonly place: SourceLocation | null;
    /** An id in the NDJSON export of the run. */
    readonly evidence: string;
  }[];
}

/** @throws the errors of {@link loadForComparison} */
export function createDiffReport(pathA: string, pathB: string, ignoredRules: readonly string[] = []): DiffReport {
  const runs = { A: loadForComparison(pathA), B: loadForComparison(pathB) };
  const { headline, hasDiverged, differences, omitted, missing } = compareTraces(runs.A, runs.B, ignoredRules);
  const reported = differences.map((difference) => ({
    ...difference,
    message: translateText(difference.message),
    places: difference.places.map(({ run, message, location, evidence }) => ({
      run,
      message: translateText(message),
      place: location,
      evidence: evidenceId(runs[run].trace, evidence),
    })),
  }));
  return {
    version: 1,
    traces: { A: pathA, B: pathB },
    headline: translateText(headline),
    diverged: hasDiverged,
    outputs: reported.filter(({ kind }) => kind === 'output'),
    differences: reported.filter(({ kind }) => kind !== 'output'),
    omitted,
    missing: missing.map(translateText),
  };
}
