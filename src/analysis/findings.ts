// Collects the findings of all rules.

import type { Trace } from '../model/trace.ts';
import type { Finding, Severity } from './finding.ts';
import { foldSymptoms } from './foldSymptoms.ts';
import { rules } from './rules.ts';

const severities: readonly Severity[] = ['error', 'warning', 'information'];

/** The most severe first, then in the order of the rules. O(size of the trace) for each rule. */
export function collectFindings(trace: Trace): readonly Finding[] {
  const found = rules.flatMap((rule) =>
    rule.find(trace).map((each) => {
      // A problem that a rule has reduced to information needs no action.
      const isReduced = each.severity === 'information' && rule.severity !== 'information';
      return { suggestion: isReduced ? null : rule.suggestion, ...each, rule: rule.name };
    }),
  );
  return foldSymptoms(trace, found.sort(compareSeverity));
}

/** Sorts the most severe first. */
export function compareSeverity(a: Pick<Finding, 'severity'>, b: Pick<Finding, 'severity'>): number {
  return severities.indexOf(a.severity) - severities.indexOf(b.severity);
}
