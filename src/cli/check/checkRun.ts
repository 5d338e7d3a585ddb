// Checks a run of any length, one excerpt at a time.

import { type FailedRequests, findFailedRequests } from '../../analysis/activities/failedRequests.ts';
import { describeCutSearches } from '../../analysis/cutSearches.ts';
import { compareRank } from '../../analysis/rules/collectFindings.ts';
import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { divideRun, excerptOf } from '../../model/trace/excerpt.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { extentOf } from '../../report/extent.ts';
import { describeUnseenMessages, missingTexts } from '../../report/missing.ts';
import { type CheckReport, createCheckReport, type ReportedFinding, reportFindings, withFindings } from './checkReport.ts';
import { type ReportedMeanwhile, reportMeanwhile } from './meanwhileReport.ts';

/** Excerpts share the sections that overlap them. This limits the average number of reads per record, because a trace is untrusted. */
const maxReadsPerRecord = 4;

/** The outcome, the critical path and the returned trace are those of the last excerpt. `maxRecords`: of one excerpt. */
export function checkRun(
  run: RecordedRun,
  maxRecords: number,
  load: (part: RecordedRun) => Trace,
): { readonly report: CheckReport; readonly trace: Trace } {
  const parts = chooseParts(run, maxRecords);
  const earlier = parts.slice(0, -1).map((part) => {
    const trace = load(part);
    return {
      findings: reportFindings(trace),
      missing: [...missingTexts(trace), ...describeCutSearches(trace), ...describeUnseenMessages(trace)],
      failedRequests: findFailedRequests(trace),
      extent: extentOf(trace),
      meanwhile: reportMeanwhile(trace),
    };
  });
  const trace = load(parts.at(-1)!);
  const last = createCheckReport(trace, run.damage, { checkedFromNs: parts[0]!.manifest.excerpt?.fromNs });
  const hasSkippedStart = (parts[0]!.manifest.excerpt?.fromNs ?? 0) > (run.manifest.excerpt?.fromNs ?? 0);
  const isIncomplete = hasSkippedStart || earlier.some(({ extent }) => extent === 'incomplete');
  const extent = isIncomplete ? 'incomplete' : last.extent;
  if (earlier.length === 0) return { report: withFindings({ ...last, extent }, last.findings), trace };
  const findings = mergeFindings([...earlier.map((part) => part.findings), reportFindings(trace)]);
  return {
    report: {
      ...withFindings({ ...last, extent }, findings),
      failedRequests: mergeFailures([...earlier, last].flatMap((part) => part.failedRequests)),
      meanwhile: mergeMeanwhile([...earlier, last].flatMap((part) => part.meanwhile)),
      missing: [...new Set([last, ...earlier].flatMap(({ missing }) => missing))],
    },
    trace,
  };
}

/** Returns at least one excerpt, in the order of time. If they overlap too much, the first ones are missing. */
function chooseParts(run: RecordedRun, maxRecords: number): readonly RecordedRun[] {
  const { fromNs = 0, toNs = Infinity } = run.manifest.excerpt ?? {};
  const parts: RecordedRun[] = [];
  let remaining = countRecords(run) * maxReadsPerRecord;
  for (const range of divideRun(run, maxRecords).toReversed()) {
    if (range.fromNs > toNs) continue;
    parts.unshift(excerptOf(run, range));
    remaining -= countRecords(parts[0]!);
    if (remaining <= 0 || range.fromNs <= fromNs) break;
  }
  return parts;
}

/** Takes each finding from the excerpt in which it is worst. Counts can't be added, because excerpts overlap. */
function mergeFindings(parts: readonly ReadonlyMap<string, ReportedFinding>[]): readonly ReportedFinding[] {
  const merged = new Map<string, ReportedFinding>();
  for (const [id, finding] of parts.flatMap((part) => [...part])) {
    const known = merged.get(id);
    if (known === undefined || (compareRank(finding, known) || known.count - finding.count) < 0) merged.set(id, finding);
  }
  return [...merged.values()].sort(compareRank);
}

/** Excerpts overlap, so two of them can have the same failure. */
function mergeMeanwhile(all: readonly ReportedMeanwhile[]): readonly ReportedMeanwhile[] {
  return [...new Map(all.map((section) => [section.failure, section])).values()];
}

/** Like findings, each has the count of the excerpt in which it is most frequent. */
function mergeFailures(all: readonly FailedRequests[]): readonly FailedRequests[] {
  const groups = Map.groupBy(
    all.toSorted((a, b) => b.count - a.count),
    ({ route, status }) => `${status} ${route}`,
  );
  return Array.from(groups.values(), (alike) => alike[0]!);
}
