// The findings with which `check` warns that calls never settled. A search fails a run for them.

import { factsAt, type SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Finding } from '../findings/finding.ts';
import { sourceOfWait } from '../waitGraph/describeWaits.ts';
import { outermostTasks } from '../waitGraph/neededTasks.ts';
import { waitingBehind } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import type { WaitNode } from '../waitGraph/waitNode.ts';
import { collectFindings } from './collectFindings.ts';
import { neverSettled } from './never-settled/rule.ts';
import { atUserLine } from './userLine.ts';

/**
 * Returns the warnings of `never-settled`, and the findings that have one as their symptom, such as a listener that came too late. Idle
 * consumers and silenced lines have none.
 */
export function findStuckCalls(trace: Trace): readonly Finding[] {
  const findings = collectFindings(trace).filter((finding) => isWarning(finding) && !isIdleConsumer(trace, finding));
  if (findings.every(({ rule }) => rule === neverSettled.name)) return findings;

  const symptoms = neverSettled.find(trace).filter(isWarning);
  const lines = new Set(symptoms.map((found) => lineOf(atUserLine(trace, found).location)));
  const hasSymptom = (finding: Finding): boolean => [finding, ...finding.related].some(({ location }) => lines.has(lineOf(location)));
  return findings.filter((finding) => finding.rule === neverSettled.name || hasSymptom(finding));
}

/** The rule knows a consumer by its earlier rounds, so it warns about one that has had no item yet. */
function isIdleConsumer(trace: Trace, { rule, evidence }: Finding): boolean {
  if (rule !== neverSettled.name) return false;
  const graph = waitGraphOf(trace);
  const outermost = new Set(outermostTasks(graph));
  const takesNextItem = (node: WaitNode): boolean => factsAt(trace, sourceOfWait(graph, node)).takesNextItem === true;
  return evidence.every(({ kind, index }) => {
    const waiting = kind === 'wait' ? graph.ofTask(trace.waits.task[index]) : -1;
    if (waiting < 0) return false;
    const callers = [waiting, ...waitingBehind(graph, [waiting], new Set())].filter((node) => outermost.has(node));
    return callers.length > 0 && callers.every(takesNextItem);
  });
}

function isWarning({ severity }: Pick<Finding, 'severity'>): boolean {
  return severity !== 'information';
}

function lineOf(location: SourceLocation | null): string {
  return `${location?.file}:${location?.line}`;
}
