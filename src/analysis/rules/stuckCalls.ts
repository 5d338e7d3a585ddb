// The findings with which `check` warns that calls never settled. A search fails a run for them.

import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Finding } from '../findings/finding.ts';
import { collectFindings } from './collectFindings.ts';
import { neverSettled } from './never-settled/rule.ts';
import { atUserLine } from './userLine.ts';

/**
 * Returns the warnings of `never-settled`, and the findings that have one as their symptom, such as a listener that came too late. Idle
 * consumers and silenced lines have none.
 */
export function findStuckCalls(trace: Trace): readonly Finding[] {
  const findings = collectFindings(trace).filter(isWarning);
  if (findings.every(({ rule }) => rule === neverSettled.name)) return findings;

  const symptoms = neverSettled.find(trace).filter(isWarning);
  const lines = new Set(symptoms.map((found) => lineOf(atUserLine(trace, found).location)));
  const hasSymptom = (finding: Finding): boolean => [finding, ...finding.related].some(({ location }) => lines.has(lineOf(location)));
  return findings.filter((finding) => finding.rule === neverSettled.name || hasSymptom(finding));
}

function isWarning({ severity }: Pick<Finding, 'severity'>): boolean {
  return severity !== 'information';
}

function lineOf(location: SourceLocation | null): string {
  return `${location?.file}:${location?.line}`;
}
