// The one command with which a report ends. A plain run leads to the recording that its evidence calls for, and a run with values to `why`.

import { resolve } from 'node:path';
import { packageAt } from '../../analysis/beneath/workBeneath.ts';
import { objectsSeemToExchange } from '../../analysis/nodes/exchangeSigns.ts';
import { findLikelyValues } from '../../analysis/nodes/likelyValues.ts';
import { askWhy } from '../../analysis/origins/askWhy.ts';
import { isOutput } from '../../analysis/origins/findRows.ts';
import { ruleOf } from '../../analysis/rules/allRules.ts';
import { rowBehind } from '../../analysis/values/flows.ts';
import { type ValueLog, valueLogOf } from '../../analysis/values/valueLog.ts';
import { quoteForShell } from '../../host/system/quoteForShell.ts';
import { findLatestTrace } from '../../host/traces/tracesFolder.ts';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { innermostPackageOf } from '../../model/packageName.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import { optionsFor } from '../../model/trace/likelyValues.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isInPackageFolder } from '../../model/userCode.ts';
import { type CheckReport, isHang } from '../check/checkReport.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, showPath, type TextStyle } from '../terminal/style.ts';

export interface NextStep {
  /** One word before the command. */
  readonly label: string;
  readonly command: string;
}

/** Of a line of output. Its start is enough to find it. */
const maxQuoted = 40;
const labelWidth = 10;

export function commandOf(words: readonly string[]): string {
  return ['trace-concurrency', ...words].map((word) => quoteForShell(word)).join(' ');
}

/** The latest trace needs no name. */
export function commandOn(path: string, subcommand: string, ...words: readonly string[]): string {
  const isLatest = resolve(findLatestTrace(tracesFolderName) ?? '') === resolve(path);
  return commandOf([subcommand, ...(isLatest ? [] : [showPath(path)]), ...words]);
}

/** The arguments of `run` for the program of a trace; undefined if they would not repeat it in this folder. */
export function runArgumentsOf({ header }: Trace): readonly string[] | undefined {
  const isOther = header.imported || header.merged || header.isRunning || isSimulated(header) || header.cwd !== process.cwd();
  return isOther || header.command.length === 0 ? undefined : header.command;
}

/** `given`: the arguments of `run` that repeat the run, if `--deep` can be added to them. */
export function findNextStep(trace: Trace, report: CheckReport, path: string, given: readonly string[] | undefined): NextStep | undefined {
  const log = valueLogOf(trace);
  if (log !== null && report.memoryGrowth !== undefined) return askAboutFinding(log, report, path);
  if (log !== null)
    return (
      askAboutHang(log, report, path) ??
      askAboutFinding(log, report, path) ??
      askAboutOutput(log, path) ??
      askAboutFinding(log, report, path, 0)
    );
  if (given === undefined || trace.header.hasVariables || report.uninstrumented) return undefined;
  if (report.profileOffer !== undefined && report.memoryGrowth === undefined)
    return { label: 'Profile', command: commandOf(['run', '--profile', ...given]) };
  // An error or a leak needs an explanation. Otherwise, the diagram of a cluster comes first.
  const hasFailed = report.memoryGrowth !== undefined || report.findings.some(({ severity }) => severity === 'error');
  const shown = hasFailed ? [] : optionsFor(findLikelyValues(trace).filter(({ isLikely }) => isLikely));
  if (shown.length === 0 && endsInPackage(trace, report)) return { label: 'Deeper', command: commandOf(['run', '--deep', ...given]) };
  const hasInstances = given.some((word) => word.startsWith('--instances'));
  if (!hasInstances && objectsSeemToExchange(trace))
    return { label: 'Nodes', command: commandOf(['run', '--instances', 'auto', ...given]) };
  if (shown.length > 0) return { label: 'Values', command: commandOf(['run', ...shown, ...given]) };
  return { label: 'Variables', command: commandOf(['run', '--variables', ...given]) };
}

/** Whether the first problem is in a package, or at a call of one. Only `--deep` says what has allocated a growing heap. */
function endsInPackage(trace: Trace, { findings, left, memoryGrowth }: CheckReport): boolean {
  if (memoryGrowth !== undefined) return true;
  const [finding] = findings;
  // A race is between the user's own calls, whichever package keeps their data.
  if (finding !== undefined && ruleOf(finding).isAboutOrder) return false;
  // The error of a failed assertion is created in the test runner.
  if (finding?.rule === 'test-failed') return false;
  const first = finding ?? left.find(({ isUnusual }) => isUnusual);
  return first !== undefined && (packageAt(trace, first.place) !== '' || first.related.some(({ place }) => isInPackageFolder(place.file)));
}

/** The last test of a package that has had a new result is often where it has left its usual path. */
function askAboutHang(log: ValueLog, report: CheckReport, path: string): NextStep | undefined {
  if (!isHang(report)) return undefined;
  const names = report.findings[0]!.related.flatMap(({ place }) => innermostPackageOf(place.file) ?? []);
  const files = new Set(log.files.filter((file) => names.includes(innermostPackageOf(file) ?? '')));
  let last = -1;
  for (const [spot, { use, file }] of log.recorded.spots.entries()) {
    const rows = use === 'tested' && files.has(file) ? log.rowsOfSpot(spot) : [];
    last = Math.max(last, rows.find((row) => log.previewOf(row) !== log.previewOf(rows[0]!)) ?? -1);
  }
  return last < 0 ? undefined : { label: 'Next', command: commandOn(path, 'why', `@${last}`) };
}

function askAboutFinding(log: ValueLog, { findings, left, memoryGrowth }: CheckReport, path: string, minSteps = 1): NextStep | undefined {
  const first = findings[0] ?? (memoryGrowth === undefined ? undefined : left[0]);
  const inPackages = first?.related.map(({ place }) => place).filter(({ file }) => isInPackageFolder(file)) ?? [];
  const place = [...inPackages, first?.place].find(
    (each) => each && (askWhy(log, { kind: 'line', ...each })?.origins.length ?? -1) >= minSteps,
  );
  if (!place) return undefined;
  const isRace = findings[0]?.rule === 'read-await-write';
  if (isRace && askWhy(log, { kind: 'line', ...place })?.origins[0]?.story === undefined)
    return { label: 'Next', command: commandOn(path, 'steps', '--finding', '1') };
  return { label: 'Next', command: commandOn(path, 'why', formatLocation(place, { showPath })) };
}

function askAboutOutput(log: ValueLog, path: string): NextStep | undefined {
  const { events, strings } = log.trace;
  for (let event = events.count - 1; event >= 0; event--) {
    const text = isOutput(log.trace, event) ? /[^\s\p{C}-][^\p{C}]*/u.exec(strings[events.name[event]!]!)?.[0] : undefined;
    if (text === undefined || rowBehind(log, event) < 0) continue;
    const start = [...text].slice(0, maxQuoted).join('').trimEnd();
    return { label: 'Origin', command: commandOn(path, 'why', '--output', start) };
  }
  return undefined;
}

/** The command is not wrapped, so that it can be pasted. */
export function nextStepLines(step: NextStep | undefined, { colors }: TextStyle): readonly string[] {
  return step === undefined ? [] : [`${colors.heading(step.label.padEnd(labelWidth))}${printable(step.command)}`];
}
