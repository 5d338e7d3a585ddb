// The findings of a trace: as a list and by timeline item.

import { EvidenceMap } from '../analysis/findings/evidenceMap.ts';
import type { Finding } from '../analysis/findings/finding.ts';
import type { Pausable } from '../analysis/pausable.ts';
import { applyRules } from '../analysis/rules/collectFindings.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Selection } from '../protocol/timelineSource.ts';

/** Maximum number of rows returned as evidence of a finding: more than users step through. */
const maxEvidence = 1000;

export interface Findings {
  /** All findings, each with at most {@link maxEvidence} rows of evidence. */
  list(): readonly Finding[];
  /** The finding that a selected item is evidence of, also if only its task is. Null if there is none. */
  readonly of: (selection: Selection) => Finding | null;
}

export function* createFindings(trace: Trace): Pausable<Findings> {
  const findings = withoutIntendedWarnings(yield* applyRules(trace));
  let byEvidence: EvidenceMap<Finding> | undefined;
  return {
    list: () =>
      findings.map((each) => (each.evidence.length <= maxEvidence ? each : { ...each, evidence: each.evidence.slice(0, maxEvidence) })),
    of({ kind, index }) {
      byEvidence ??= indexEvidence(trace, findings);
      if (kind === 'slice') return byEvidence.get('task', trace.slices.task[index]) ?? null;
      return kind === 'lane' || kind === 'message' || kind === 'counter' ? null : (byEvidence.get(kind, index) ?? null);
    },
  };
}

/** A warning that the program has declared as intended needs no action, so views show it last, as information. */
function withoutIntendedWarnings(findings: readonly Finding[]): readonly Finding[] {
  const isIntended = (finding: Finding): boolean => finding.isIntended === true && finding.severity !== 'error';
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
