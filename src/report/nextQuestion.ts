// The next step of a run with values: the question whose answer leads from its problem to an origin.

import { timeOfEvidence } from '../analysis/findings/evidenceTime.ts';
import type { Finding } from '../analysis/findings/finding.ts';
import { findLeft } from '../analysis/left/findLeft.ts';
import { failuresOf } from '../analysis/meanwhile/failures.ts';
import { meanwhileOf } from '../analysis/meanwhile/meanwhile.ts';
import { askWhy } from '../analysis/origins/askWhy.ts';
import { isOutput } from '../analysis/origins/findRows.ts';
import { ruleOf } from '../analysis/rules/allRules.ts';
import { rowBehind } from '../analysis/values/flows.ts';
import type { ValueLog } from '../analysis/values/valueLog.ts';
import { innermostPackageOf } from '../model/packageName.ts';
import { isInPackageFolder } from '../model/userCode.ts';
import type { NextStep } from '../protocol/nextStep.ts';
import { t } from '../text/translate.ts';
import { endingOf } from './ending.ts';

type Problem = Pick<Finding, 'location' | 'related'> & Partial<Pick<Finding, 'rule' | 'severity'>>;

/** Of a line of output. Its start is enough to find it. */
const maxQuoted = 40;

/** A run without a finding gets one too, because whoever records values has seen a wrong one. */
export function askAboutValues(log: ValueLog, [first]: readonly Finding[], hasGrowingMemory: boolean): NextStep | null {
  if (hasGrowingMemory) return askAboutProblem(log, first ?? findLeft(log.trace)[0], 1);
  const fact = meanwhileOf(log.trace)[0]?.facts[0];
  const beside = fact && { location: fact.location, related: [] };
  // The line of a wait that never ended does not show why.
  const [preferred, other] = failuresOf(log.trace)[0]?.isHang ? [beside, first] : [first, beside];
  return (
    askAboutHang(log, first) ??
    askAboutProblem(log, preferred, 1) ??
    askAboutProblem(log, other, 1) ??
    askAboutOutput(log, first === undefined && endingOf(log.trace.header.ended) === 'succeeded') ??
    askAboutProblem(log, first, 0)
  );
}

/** The last test of a package that has had a new result is often where it has left its usual path. */
function askAboutHang(log: ValueLog, finding: Finding | undefined): NextStep | null {
  if (finding === undefined || !(finding.rule === 'never-settled' || ruleOf(finding).causes === 'hang')) return null;
  const hasEnded = !Number.isNaN(timeOfEvidence(log.trace, finding.evidence[0])[1]);
  if (hasEnded) return null;

  const names = finding.related.flatMap(({ location }) => innermostPackageOf(location.file) ?? []);
  const files = new Set(log.files.filter((file) => names.includes(innermostPackageOf(file) ?? '')));
  let last = -1;
  for (const [spot, { use, file }] of log.recorded.spots.entries()) {
    const rows = use === 'tested' && files.has(file) ? log.rowsOfSpot(spot) : [];
    last = Math.max(last, rows.find((row) => log.previewOf(row) !== log.previewOf(rows[0])) ?? -1);
  }
  return last < 0 ? null : { kind: 'whyValue', row: last };
}

function askAboutProblem(log: ValueLog, problem: Problem | undefined, minOrigins: number): NextStep | null {
  if (problem === undefined) return null;
  const inPackages = problem.related.map(({ location }) => location).filter(({ file }) => isInPackageFolder(file));
  const location = [...inPackages, problem.location].find(
    (each) => each && (askWhy(log, { kind: 'line', ...each })?.origins.length ?? -1) >= minOrigins,
  );
  if (!location) return null;

  const isReportedRace = problem.rule === 'read-await-write' && problem.severity !== 'information';
  const isUntoldRace = isReportedRace && askWhy(log, { kind: 'line', ...location })?.origins[0]?.story === undefined;
  return isUntoldRace ? { kind: 'steps' } : { kind: 'whyLine', location };
}

/** `hasPassed`: the problem for which the values were recorded may not have occurred again. */
function askAboutOutput(log: ValueLog, hasPassed: boolean): NextStep | null {
  const reason = hasPassed && { reason: t('This run has not failed. If its last output is wrong, ask where that came from.') };
  const { events, strings } = log.trace;
  for (let event = events.count - 1; event >= 0; event--) {
    const text = isOutput(log.trace, event) ? /[^\s\p{C}-][^\p{C}]*/u.exec(strings[events.name[event]])?.[0] : undefined;
    if (text !== undefined && rowBehind(log, event) >= 0)
      return { kind: 'whyOutput', text: [...text].slice(0, maxQuoted).join('').trimEnd(), ...reason };
  }
  return null;
}
