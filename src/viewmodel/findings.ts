// The findings of a trace: as a list and by timeline item.

import type { Finding } from '../analysis/finding.ts';
import { applyRules } from '../analysis/findings.ts';
import type { Pausable } from '../analysis/pausable.ts';
import type { Trace } from '../model/trace.ts';
import type { Selection } from '../protocol/timelineSource.ts';

/** Maximum number of rows returned as evidence of a finding: more than users step through. */
const maxEvidence = 1000;

export interface Findings {
  /** All findings, each with at most {@link maxEvidence} rows of evidence. */
  list(): readonly Finding[];
  /** The finding that a selected item is evidence of, also if only its task is. Null if there is none. */
  readonly of: (selection: Selection) => Finding | null;
}

/** By the kind of a row, then by its index. */
type ByEvidence = ReadonlyMap<string, ReadonlyMap<number, Finding>>;

export function* createFindings(trace: Trace): Pausable<Findings> {
  const findings = yield* applyRules(trace);
  let byEvidence: ByEvidence | undefined;
  return {
    list: () => findings.map((finding) => ({ ...finding, evidence: finding.evidence.slice(0, maxEvidence) })),
    of({ kind, index }) {
      byEvidence ??= indexEvidence(trace, findings);
      const task = kind === 'slice' ? trace.slices.task[index] : -1;
      return byEvidence.get(kind)?.get(index) ?? byEvidence.get('task')?.get(task) ?? null;
    },
  };
}

function indexEvidence(trace: Trace, findings: readonly Finding[]): ByEvidence {
  const byEvidence = new Map<string, Map<number, Finding>>();
  const add = (kind: string, index: number, finding: Finding): void => {
    byEvidence.set(kind, (byEvidence.get(kind) ?? new Map()).set(index, finding));
  };
  for (const finding of findings) {
    for (const { kind, index } of finding.evidence) {
      add(kind, index, finding);
      if (kind === 'wait') add('task', trace.waits.task[index], finding);
    }
  }
  return byEvidence;
}
