// The findings with which `check` warns that calls never settled. A search fails a run for them.

import type { SourceIndex } from '../../model/trace/indexes.ts';
import { factsAt, type SourceLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Finding } from '../findings/finding.ts';
import { sourceOfWait } from '../waitGraph/describeWaits.ts';
import { outermostTasks } from '../waitGraph/neededTasks.ts';
import { waitingBehind } from '../waitGraph/reachable.ts';
import { waitGraphOf } from '../waitGraph/waitGraph.ts';
import { ruleOf } from './allRules.ts';
import { collectFindings } from './collectFindings.ts';
import { neverSettled } from './never-settled/rule.ts';
import { atUserLine } from './userLine.ts';

/**
 * Returns the warnings of `never-settled`, and the findings that explain a call that still waits, such as a listener that came too late or
 * a permit that was not released. Idle consumers and silenced lines have none.
 */
export function findStuckCalls(trace: Trace): readonly Finding[] {
  const findings = collectFindings(trace).filter((finding) => isWarning(finding) && !isIdleConsumer(trace, finding));
  if (findings.every(({ rule }) => rule === neverSettled.name)) return findings;

  const symptoms = neverSettled.find(trace).filter(isWarning);
  const symptomLines = new Set(symptoms.map((found) => lineOf(atUserLine(trace, found).location)));
  const waitingLines = new Set(listWaitingSources(trace).map((source) => lineOf(sourceLocation(trace, source))));
  return findings.filter((finding) => {
    if (finding.rule === neverSettled.name || namesLine(finding, symptomLines)) return true;
    // Another finding at such a line, as about a slow loop, is not about the wait that is left.
    return ruleOf(finding).causes === 'hang' && namesLine(finding, waitingLines);
  });
}

function listWaitingSources(trace: Trace): readonly SourceIndex[] {
  const graph = waitGraphOf(trace);
  const { reactions, source } = trace.pendingPromises;
  const ofCalls = Array.from(graph.tasks, (node) => trace.waits.source[graph.waitOf(node)] ?? 0);
  return [...ofCalls, ...Array.from(reactions, (row) => source[row])].filter((each) => each !== 0);
}

function namesLine(finding: Finding, lines: ReadonlySet<string>): boolean {
  return [finding, ...finding.related].some(({ location }) => lines.has(lineOf(location)));
}

/** The rule knows a consumer by its earlier rounds, so it warns about one that has had no item yet. */
function isIdleConsumer(trace: Trace, finding: Finding): boolean {
  return waitsOnlyAt(trace, finding, 'takesNextItem');
}

/** Whether a warning is about a function that starts itself again. That can be an idle consumer, or be stuck in the middle of a list. */
export function isAboutRecursion(trace: Trace, finding: Finding): boolean {
  return waitsOnlyAt(trace, finding, 'isInRecursion');
}

/** Whether this is a warning of `never-settled` whose outermost calls all wait at sites with this fact. */
function waitsOnlyAt(trace: Trace, { rule, evidence, location }: Finding, fact: 'takesNextItem' | 'isInRecursion'): boolean {
  if (rule !== neverSettled.name) return false;
  const graph = waitGraphOf(trace);
  const outermost = new Set(outermostTasks(graph));
  const hasFact = (source: SourceIndex): boolean => factsAt(trace, source)[fact] === true;
  const isHere = (source: SourceIndex): boolean => lineOf(sourceLocation(trace, source)) === lineOf(location);
  return evidence.every(({ kind, index }) => {
    // A callback of `then` has no wait.
    if (kind === 'event') return listWaitingSources(trace).some((source) => hasFact(source) && isHere(source));
    const waiting = kind === 'wait' ? graph.ofTask(trace.waits.task[index]) : -1;
    if (waiting < 0) return false;
    const callers = [waiting, ...waitingBehind(graph, [waiting], new Set())].filter((node) => outermost.has(node));
    return callers.length > 0 && callers.every((node) => hasFact(sourceOfWait(graph, node)));
  });
}

function isWarning({ severity }: Pick<Finding, 'severity'>): boolean {
  return severity !== 'information';
}

function lineOf(location: SourceLocation | null): string {
  return `${location?.file}:${location?.line}`;
}
