// Findings as GitHub-flavored Markdown of limited size, for a job summary, a pull request or a coding agent.

import { baseName } from '../../model/trace/sourceLocation.ts';
import { adviceForWrongResult } from '../../report/valueTexts.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { joinBlocks, markdownCode, markdownPlace, markdownSection, markdownText } from '../output/markdownText.ts';
import { estimateTokens, fitList } from '../output/tokenBudget.ts';
import type { NextCommand } from '../summary/nextStep.ts';
import {
  type CheckReport,
  caveatsOf,
  extentOfPath,
  invariantTexts,
  isUndecided,
  type ReportedFinding,
  withoutFindings,
} from './checkReport.ts';
import { predictionText } from './checkText.ts';
import { computedMarkdown } from './computedReport.ts';
import { isShownInCycle, partySentence } from './cycleText.ts';
import { withNewLines } from './meanwhileReport.ts';
import { workloadMarkdown } from './workloadText.ts';

export interface MarkdownPage {
  /** At least 2,000. */
  readonly maxTokens: number;
  /** Number of findings to skip. */
  readonly offset: number;
  /** Says how to get the findings from `offset` on. */
  readonly describeNext: (offset: number) => string;
}

type Item = string | Pick<ReportedFinding, 'message' | 'place'>;

const firstPage: MarkdownPage = { maxTokens: 2000, offset: 0, describeNext: () => '`trace-concurrency check` lists all.' };
/** In tokens. Together they leave room for at least one finding. */
const limits = {
  command: 80,
  outcome: 200,
  missing: 280,
  waiting: 200,
  left: 300,
  meanwhile: 400,
  invariants: 120,
  gap: 200,
  message: 280,
  suggestion: 180,
  related: 340,
  name: 140,
  computed: 700,
  workload: 400,
  next: 150,
  minPath: 80,
};
const maxIds = 2;
const maxSteps = 5;

/** The findings come first, and the critical path gets the remaining space. Each list says how many entries it omits. */
export function checkMarkdown(report: CheckReport, command: readonly string[], page: MarkdownPage = firstPage, next?: NextCommand): string {
  const title = `### ${markdownText(command.map(baseName).join(' '), limits.command)}`;
  const outcome = joinBlocks(
    ...caveatsOf(report),
    markdownText(report.outcome, limits.outcome),
    markdownText(report.workload?.summary ?? '', limits.outcome),
    markdownText(report.cpuNote ?? '', limits.outcome),
    report.valuesNote ?? '',
    markdownText(report.memoryGrowth ?? '', limits.outcome),
  );
  const missing = joinBlocks(...noteLists(report), missingList(report.missing), nextStepMarkdown(next));
  const spaceAfter = (text: string): number => page.maxTokens - estimateTokens(text) - limits.minPath;
  const findings = findingList(report, next, page, spaceAfter(joinBlocks(title, outcome, missing)));
  const first = joinBlocks(title, outcome, findings, missing);
  const computed = computedMarkdown(report, maxSteps, Math.min(limits.computed, spaceAfter(first) - limits.minPath));
  const sums = workloadMarkdown(report.workload, limits.workload);
  const addIfRoom = (text: string, block: string): string => (estimateTokens(block) < spaceAfter(text) ? joinBlocks(text, block) : text);
  const main = addIfRoom(addIfRoom(first, computed), sums);
  const whatIf = report.whatIf
    .slice(0, 1)
    .map((each) => predictionText(each, markdownPlace(each.place).trim()))
    .join('');
  const text = addIfRoom(main, whatIf);
  return joinBlocks(text, markdownSection(`Longest parts of the critical path${extentOfPath(report)}`, partList(report, spaceAfter(text))));
}

function noteLists(report: CheckReport): readonly string[] {
  const { meanwhile, waiting = [], left, overlap, leftNotes } = report;
  const unusual = waiting.filter(({ mayBeIdle }) => !mayBeIdle).map(({ message }) => message);
  const facts = withNewLines(meanwhile).flatMap(({ failure, facts: own }) =>
    own.map(({ message, place }) => ({ message: `${failure} ${message}`, place })),
  );
  return [
    listOf('Meanwhile', facts, limits.meanwhile, limits.gap),
    listOf('Invariants', invariantTexts(report), limits.invariants, limits.command),
    listOf('Waiting now', unusual, limits.waiting, limits.name),
    listOf('What is left', [...left, ...(overlap === undefined ? [] : [overlap]), ...leftNotes], limits.left, limits.name),
  ];
}

function nextStepMarkdown(next: NextCommand | undefined): string {
  if (next === undefined) return '';
  return markdownSection('Next step', joinBlocks(markdownText(next.reason ?? '', limits.command), markdownCode(next.command, limits.next)));
}

export function missingList(missing: readonly string[]): string {
  return listOf('Missing from the trace', missing, limits.missing, limits.gap);
}

function listOf(title: string, items: readonly Item[], maxTokens: number, maxItemTokens: number): string {
  const format = (item: Item): string =>
    typeof item === 'string' ? `- ${markdownText(item, maxItemTokens)}` : format(item.message) + markdownPlace(item.place);
  return markdownSection(title, fitList(items, maxTokens, format));
}

function findingList(
  report: CheckReport,
  next: NextCommand | undefined,
  { offset, describeNext }: MarkdownPage,
  maxTokens: number,
): string {
  const total = report.findings.length;
  if (total === 0 && isUndecided(report)) return '';
  if (total === 0)
    return joinBlocks(`${withoutFindings(report)}.`, report.imported || next ? '' : adviceForWrongResult(report.hasVariables === true));
  if (offset >= total) return `No more findings after the first ${formatCount(total)}.`;
  const findings = report.findings.slice(offset);
  const format = (finding: ReportedFinding, at: number): string =>
    findingItem(finding.suggestion === findings[at - 1]?.suggestion ? { ...finding, suggestion: null } : finding);
  return fitList(findings, maxTokens, format, (count) => {
    const errors = findings.slice(-count).filter(({ severity }) => severity === 'error').length;
    return `\nNot shown: ${formatCount(count)} of ${formatCount(total)} findings (errors: ${formatCount(errors)}). ${describeNext(total - count)}`;
  });
}

function findingItem({ severity, rule, message, place, related, cycle = [], suggestion, evidence, excerpt }: ReportedFinding): string {
  // The ids of an excerpt name other rows in the whole run.
  const ids = excerpt === undefined ? ` (evidence: ${[...new Set(evidence)].slice(0, maxIds).join(', ')})` : '';
  const parties = cycle.map((party) => ({ message: partySentence(party), place: party.place }));
  const lines = [
    `- **${severity}** ${rule}${markdownPlace(place)}: ${markdownText(message, limits.message)}${ids}`,
    fitList(
      [...parties, ...related.filter((each) => !isShownInCycle(cycle, each.place))],
      limits.related,
      (each) => `  - ${markdownText(each.message, limits.name)}${markdownPlace(each.place)}`,
      (count) => `  - … and ${formatCount(count)} more`,
    ),
    suggestion === null ? '' : `  - Suggestion: ${markdownText(suggestion, limits.suggestion)}`,
  ];
  return lines.filter((line) => line !== '').join('\n');
}

function partList({ time }: CheckReport, maxTokens: number): string {
  return fitList(
    time?.of === 'run' ? time.parts.slice(0, maxSteps) : [],
    maxTokens,
    ({ ns, label, place }) => `- ${formatDuration(ns)} ${markdownText(label, limits.name)}${markdownPlace(place)}`,
  );
}
