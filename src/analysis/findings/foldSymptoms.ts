// Folds a finding into a more important one that explains it.

import type { Trace } from '../../model/trace/trace.ts';
import { EvidenceMap } from './evidenceMap.ts';
import type { Evidence, Finding } from './finding.ts';
import type { Found } from './rule.ts';

type Cause = Finding & { readonly related: Finding['related'][number][] };

const maxRelated = 20;

/** `ranked`: the most important first. A symptom becomes a related location of its cause. O(rows of evidence). */
export function foldSymptoms(trace: Trace, ranked: readonly (Finding & Pick<Found, 'explains'>)[]): readonly Finding[] {
  const causes = new EvidenceMap<Cause>(trace);
  const causeOf = ({ kind, index }: Evidence): Cause | undefined =>
    causes.get(kind, index) ?? (kind === 'wait' ? causes.get('task', trace.waits.task[index]) : undefined);
  const kept: Finding[] = [];
  for (const { explains = [], ...finding } of ranked) {
    const explainedBy = finding.evidence.every(causeOf) ? causeOf(finding.evidence[0]) : undefined;
    const cause = explainedBy ?? { ...finding, related: finding.related.slice(0, maxRelated) };
    if (explainedBy === undefined) kept.push(cause);
    else addSymptom(cause, finding);
    for (const { kind, index } of explains) if (causes.get(kind, index) === undefined) causes.set(kind, index, cause);
  }
  return kept;
}

function addSymptom(cause: Cause, { location, message }: Finding): void {
  if (location === null || cause.related.length >= maxRelated) return;
  const isNamed = [cause, ...cause.related].some((each) => each.location?.file === location.file && each.location.line === location.line);
  if (!isNamed) cause.related.push({ location, message });
}
