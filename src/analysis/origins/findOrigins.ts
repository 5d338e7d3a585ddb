// Explains values in three steps: their backward slice, the anomalies in it, and the wording of what an answer shows.

import type { ValueIndex } from '../../model/trace/values.ts';
import { isUserRow } from '../values/packages.ts';
import type { ValueLog } from '../values/valueLog.ts';
import { findAnomalies } from './anomalies/findAnomalies.ts';
import type { Answer } from './origin.ts';
import { backwardSlice, type SliceStep } from './slice/backwardSlice.ts';
import type { Reason } from './slice/reasons.ts';
import type { SliceNode, StepKind } from './slice/slicer.ts';
import { wordAnomaly } from './wording/wordAnomaly.ts';
import { wordLimit } from './wording/wordLimit.ts';
import { wordStep } from './wording/wordStep.ts';
import { at } from './wording/words.ts';

export const defaultSteps = 8;
const maxAnomalies = 3;
/** So many steps, with the anomalies, read from the question backward. */
const chainSteps = 5;

/** What the source shows anyway counts as farther away by this distance. Other steps cross from code that it does not show. */
const penalties: Partial<Record<StepKind, number>> = { computed: 2, result: 4, argument: 8, constant: 8 };
/** The same for a minor step. A step on the way to the first anomaly is nearer by this. */
const penalty = 4;

/** O(nodes of the slice × log values), after O(values) once per trace. */
export function findOrigins(
  log: ValueLog,
  subjects: readonly ValueIndex[],
  maxSteps: number,
  reasons: readonly Reason[] = [],
): Omit<Answer, 'title' | 'subjects'> {
  const withoutTest = reasons.filter(({ type }) => type !== 'tested');
  const ofValues = backwardSlice(log, subjects, withoutTest);
  // Almost every statement follows some test, which therefore counts only if the values tell nothing.
  const slice = ofValues.steps.some(({ kind }) => kind !== 'constant') ? ofValues : backwardSlice(log, subjects, reasons);
  const isUsersQuestion = subjects.length > 0 && subjects.every((row) => isUserRow(log, row));
  const anomalies = findAnomalies(log, slice, isUsersQuestion).slice(0, Math.min(maxSteps, maxAnomalies));
  const steps = slice.steps.filter((step) => !isIdleConstant(step) && !anomalies.some(({ other }) => other.row === step.from));
  const ranked = rankSteps(log, steps, anomalies.at(0)?.node);
  // With `--deep`, the user's lines still come first. The step to the value in question starts at such a line.
  const isAtUsersLine = ({ from, node }: SliceStep): boolean => isUserRow(log, from) || subjects.includes(node.subject);
  const eligible = isUsersQuestion ? ranked.filter(isAtUsersLine) : ranked;
  const chain = eligible.slice(0, Math.min(maxSteps, chainSteps) - anomalies.length).sort((a, b) => a.node.distance - b.node.distance);
  // The many steps within a driver must not displace the answer of its database.
  const command = ranked.filter(({ kind, from }) => kind === 'command' && !isUserRow(log, from)).slice(0, 1);
  const shown = [...new Set([...chain, ...command, ...ranked])].slice(0, maxSteps - anomalies.length);
  const ends = isUsersQuestion && anomalies.length > 0 ? slice.steps.filter((step) => !endsInPackage(log, step)) : slice.steps;
  const limit = anomalies[0]?.rank === 0 && anomalies[0].isRecorded ? undefined : wordLimit(log, ends, anomalies.at(0));
  return {
    origins: [...anomalies.map((anomaly) => wordAnomaly(log, anomaly)), ...shown.map((step) => wordStep(log, step))],
    hasMore: slice.isCut || ranked.length > shown.length,
    ...(limit && { limit }),
  };
}

function endsInPackage(log: ValueLog, step: SliceStep): boolean {
  return !isUserRow(log, 'doubt' in step && step.doubt >= 0 ? step.doubt : step.from);
}

/** A constant matters only if it is the value in question, or an operand of it. */
function isIdleConstant({ kind, node }: SliceStep): boolean {
  return kind === 'constant' && (node.indirections > 0 || node.distance > 1);
}

/** The best first. Of the steps that say the same about one line, only the first one found remains. */
function rankSteps(log: ValueLog, steps: readonly SliceStep[], anomaly: SliceNode | undefined): SliceStep[] {
  const way = new Set<SliceNode>();
  for (let node = anomaly; node !== undefined; node = node.parent) way.add(node);
  const scoreOf = ({ kind, isMinor, node }: SliceStep): number =>
    node.distance + (penalties[kind] ?? 0) + (isMinor ? penalty : 0) - (way.has(node) ? penalty : 0);
  const firsts = (all: Iterable<readonly SliceStep[]>): SliceStep[] => Array.from(all, ([first]) => first);
  const bySpot = firsts(Map.groupBy(steps, ({ kind, from }) => `${kind} ${log.rows.spot[from]}`).values());
  const distinct = firsts(Map.groupBy(bySpot, ({ kind, from }) => `${kind} ${at(log, from)}`).values());
  // A second step about a line tells less than the first one about another.
  const byLine = [
    ...Map.groupBy(
      distinct.sort((a, b) => scoreOf(a) - scoreOf(b)),
      ({ from }) => at(log, from),
    ).values(),
  ];
  return [...firsts(byLine), ...byLine.flatMap((each) => each.slice(1))];
}
