// The one command with which a report ends. `chooseNextStep` decides what it does.

import { resolve } from 'node:path';
import { collectFindings } from '../../analysis/rules/collectFindings.ts';
import { quoteForShell } from '../../host/system/quoteForShell.ts';
import { findLatestTrace } from '../../host/traces/tracesFolder.ts';
import { assertUnreachable } from '../../model/assertUnreachable.ts';
import { tracesFolderName } from '../../model/contract/launch.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Detail, NextStep } from '../../protocol/nextStep.ts';
import { chooseNextStep } from '../../report/nextStep.ts';
import type { CheckReport } from '../check/checkReport.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, showPath, type TextStyle, wrap } from '../terminal/style.ts';
import { hasRequests, type RepeatArguments } from './repeatArguments.ts';

export interface NextCommand {
  /** One word before the command. */
  readonly label: string;
  readonly command: string;
  readonly reason?: string | undefined;
}

const labelWidth = 10;
const labels: Readonly<Record<Detail, string>> = {
  profile: 'Profile',
  deep: 'Deeper',
  include: 'Include',
  instances: 'Nodes',
  values: 'Values',
  variables: 'Variables',
};

export function commandOf(words: readonly string[]): string {
  return ['trace-concurrency', ...words].map((word) => quoteForShell(word)).join(' ');
}

/** The latest trace needs no name. */
export function commandOn(path: string, subcommand: string, ...words: readonly string[]): string {
  const isLatest = resolve(findLatestTrace(tracesFolderName) ?? '') === resolve(path);
  return commandOf([subcommand, ...(isLatest ? [] : [showPath(path)]), ...words]);
}

export function findNextStep(trace: Trace, report: CheckReport, path: string, repeat: RepeatArguments): NextCommand | undefined {
  const reported = new Set(report.findings.map(({ rule }) => rule));
  const step = chooseNextStep(trace, {
    findings: collectFindings(trace).filter(({ rule }) => reported.has(rule)),
    hasUnnamedTime: report.profileOffer !== undefined,
    hasGrowingMemory: report.memoryGrowth !== undefined,
    canExplore: repeat.explore !== undefined,
  });
  const command = step === null ? undefined : commandOfStep(step, trace, path, repeat);
  return command && { ...command, reason: step?.reason };
}

function commandOfStep(step: NextStep, trace: Trace, path: string, { run, explore = [] }: RepeatArguments): NextCommand | undefined {
  switch (step.kind) {
    case 'record':
      if (run === undefined || wasTried(step.options, run)) return undefined;
      return { label: labels[step.detail], command: commandOf(['run', ...step.options, ...run]) };
    case 'explore':
      // Parallel runs of a server could share its port.
      return { label: 'Explore', command: commandOf(['explore', ...(hasRequests(trace) ? ['--jobs', '1'] : []), ...explore]) };
    case 'retry':
      return { label: 'Explore', command: commandOf(['explore', '--retry', ...explore]) };
    case 'history':
      return { label: 'History', command: commandOn(path, 'history', formatLocation(step.location, { showPath })) };
    case 'whyLine':
      return { label: 'Next', command: commandOn(path, 'why', formatLocation(step.location, { showPath })) };
    case 'whyValue':
      return { label: 'Next', command: commandOn(path, 'why', `@${step.row}`) };
    case 'whyOutput':
      return { label: 'Origin', command: commandOn(path, 'why', '--output', step.text) };
    case 'steps':
      return { label: 'Next', command: commandOn(path, 'steps', '--finding', '1') };
    default:
      return assertUnreachable(step);
  }
}

/** An option can record nothing, as `--instances auto` does if it finds no nodes. To suggest it again would be a circle. */
function wasTried(options: readonly string[], given: readonly string[]): boolean {
  const words = given.flatMap((word) => word.split('='));
  return options.every((word) => words.includes(word));
}

/** For JSON. */
export function reportNextStep(step: NextCommand | undefined): { readonly command: string } | null {
  return step === undefined ? null : { command: step.command };
}

/** The command is not wrapped, so that it can be pasted. */
export function nextStepLines(step: NextCommand | undefined, { colors, width }: TextStyle): readonly string[] {
  if (step === undefined) return [];
  const reason = step.reason === undefined ? [] : wrap(printable(step.reason), width);
  return [...reason, `${colors.heading(step.label.padEnd(labelWidth))}${printable(step.command)}`];
}
