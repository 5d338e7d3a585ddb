// Collects the findings of all rules.

import type { Trace } from '../../model/trace/trace.ts';
import type { Finding, Severity } from './finding.ts';
import { foldSymptoms } from './foldSymptoms.ts';
import { withoutIgnored } from './ignoredFindings.ts';
import { type Pausable, withoutPauses } from '../pausable.ts';
import { rules } from '../rules/allRules.ts';

const severities: readonly Severity[] = ['error', 'warning', 'information'];

const ruleOrder: ReadonlyMap<string, number> = new Map(rules.map(({ name }, index) => [name, index]));

/** A comparison needs the findings that a view already has. */
const known = new WeakMap<Trace, readonly Finding[]>();

/** The most important first. O(size of the trace) for each rule, once per trace. */
export function collectFindings(trace: Trace): readonly Finding[] {
  return withoutPauses(applyRules(trace));
}

/** Like {@link collectFindings}, with a pause after each rule. */
export function* applyRules(trace: Trace): Pausable<readonly Finding[]> {
  if (known.has(trace)) return known.get(trace)!;
  const found: Finding[] = [];
  for (const rule of rules) {
    if (rule.needsFullDetail && trace.header.level !== 'full') continue;
    for (const each of rule.find(trace)) {
      // A problem that a rule has reduced to information needs no action.
      const isReduced = each.severity === 'information' && rule.severity !== 'information';
      found.push({ suggestion: isReduced ? null : rule.suggestion, ...each, rule: rule.name });
    }
    yield;
  }
  known.set(trace, withoutIgnored(trace, foldSymptoms(trace, found.sort(compareRank))));
  return known.get(trace)!;
}

type Ranked = Pick<Finding, 'severity' | 'rule'>;

/** Sorts the most severe first, then in the order of the rules. */
export function compareRank(a: Ranked, b: Ranked): number {
  return severities.indexOf(a.severity) - severities.indexOf(b.severity) || ruleOrder.get(a.rule)! - ruleOrder.get(b.rule)!;
}
