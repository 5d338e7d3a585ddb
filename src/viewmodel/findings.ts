// The findings of a trace: as a list and by timeline item.

import { EvidenceMap } from '../analysis/findings/evidenceMap.ts';
import { threadOfEvidence } from '../analysis/findings/evidenceTime.ts';
import type { Evidence, Finding } from '../analysis/findings/finding.ts';
import type { Pausable } from '../analysis/pausable.ts';
import { isFailure, ruleOf } from '../analysis/rules/allRules.ts';
import { applyRules } from '../analysis/rules/collectFindings.ts';
import { nameOfRepeatable } from '../analysis/workload/exercisedFunctions.ts';
import { earlierStartsOf } from '../layout/threads/earlierStarts.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Selection } from '../protocol/timelineSource.ts';

/** Maximum number of rows returned as evidence of a finding: more than users step through. */
const maxEvidence = 1000;

export interface Findings {
  /** The findings of the program as it is, each with at most {@link maxEvidence} rows of evidence. */
  list(): readonly Finding[];
  /** Likewise, those that only the starts have that a watcher has replaced. */
  ofEarlierStarts(): readonly Finding[];
  /** The finding that a selected item is evidence of, also if only its task is. Null if there is none. */
  readonly of: (selection: Selection) => Finding | null;
}

export function* createFindings(trace: Trace): Pausable<Findings> {
  const findings = withoutIntendedWarnings(yield* applyRules(trace)).map((finding) => withRecurrence(trace, finding));
  const { latest, earlier } = splitByStart(trace, findings);
  let byEvidence: EvidenceMap<Finding> | undefined;
  return {
    list: () => latest.map(withLimitedEvidence),
    ofEarlierStarts: () => earlier.map(withLimitedEvidence),
    of({ kind, index }) {
      byEvidence ??= indexEvidence(trace, findings);
      if (kind === 'slice') return byEvidence.get('task', trace.slices.task[index]) ?? null;
      return kind === 'lane' || kind === 'message' || kind === 'counter' ? null : (byEvidence.get(kind, index) ?? null);
    },
  };
}

function withRecurrence(trace: Trace, finding: Finding): Finding {
  const { recursWith } = ruleOf(finding);
  if (recursWith !== 'request') return recursWith === undefined ? finding : { ...finding, recursWith };
  const [{ kind, index }] = finding.evidence;
  const request = kind === 'span' ? nameOfRepeatable(trace, index) : undefined;
  return request === undefined ? finding : { ...finding, recursWith, request };
}

function withLimitedEvidence(finding: Finding): Finding {
  return finding.evidence.length <= maxEvidence ? finding : { ...finding, evidence: finding.evidence.slice(0, maxEvidence) };
}

/** A finding that the latest start has too keeps only the evidence of that start. */
function splitByStart(trace: Trace, findings: readonly Finding[]): Readonly<Record<'latest' | 'earlier', readonly Finding[]>> {
  const replaced = earlierStartsOf(trace);
  if (replaced.size === 0) return { latest: findings, earlier: [] };
  const isLatest = (row: Evidence): boolean => !replaced.has(threadOfEvidence(trace, row));
  const { latest = [], earlier = [] } = Object.groupBy(findings, ({ evidence }) => (evidence.some(isLatest) ? 'latest' : 'earlier'));
  return { latest: latest.map((finding) => ({ ...finding, evidence: finding.evidence.filter(isLatest) })), earlier };
}

/** A warning or a race that the program has declared as intended needs no action, so views show it last, as information. */
function withoutIntendedWarnings(findings: readonly Finding[]): readonly Finding[] {
  const isIntended = (finding: Finding): boolean => finding.isIntended === true && !isFailure(finding);
  const intended = findings.filter(isIntended).map((finding): Finding => ({ ...finding, severity: 'information' }));
  return [...findings.filter((finding) => !isIntended(finding)), ...intended];
}

function indexEvidence(trace: Trace, findings: readonly Finding[]): EvidenceMap<Finding> {
  const byEvidence = new EvidenceMap<Finding>(trace);
  for (const finding of findings) {
    for (const { kind, index } of finding.evidence) {
      byEvidence.set(kind, index, finding);
      if (kind === 'wait') byEvidence.set('task', trace.waits.task[index], finding);
    }
  }
  return byEvidence;
}
