// The result of a search for a terminal or as Markdown: its report, and the commands that continue from it.

import { quoteForShell } from '../../host/system/quoteForShell.ts';
import { type ExplorationReport, type FoundFailure, isAllOrdersReport, isFaultsReport } from '../../model/schedule/report.ts';
import { faultSearchReport } from '../../report/faultSearch.ts';
import { type Line, type Paragraph, unsavedLine } from '../../report/reportLines.ts';
import { scheduleSearchReport } from '../../report/scheduleSearch.ts';
import { adviceForWrongResult } from '../../report/valueTexts.ts';
import { translateText } from '../../text/translate.ts';
import { linesAsMarkdown, linesAsText } from '../output/renderLines.ts';
import { showPath, type TextStyle } from '../terminal/style.ts';
import { areAtOneLine } from './namedCalls.ts';

/**
 * Returns a function that takes the reports of one search in turn, and returns the text that each adds to the earlier ones.
 * @param valuesCommand - records the values of the program that was searched
 */
export function createGrowingText(style: TextStyle, valuesCommand?: string): (report: ExplorationReport, isFinal: boolean) => string {
  let earlier: FoundFailure | undefined;
  let shownCause: string | undefined;
  let shown = new Set<string>();
  return (report, isFinal) => {
    const failure = report.kind === 'failure' ? report.failure : undefined;
    const isRefuted = earlier !== undefined && (failure?.seed !== earlier.seed || (shownCause !== undefined && !failure.story.order));
    const all = paragraphsOf(report, valuesCommand);
    // Two commands get their lines only from the timeline, and two events at one line their calls.
    const order = failure?.story.order ?? null;
    const hasCause = order?.some(({ place }) => place !== null) === true && !areAtOneLine(order);
    const known = isFinal || hasCause ? all : [all[0]!, all.at(-1)!];
    // The heading and the error differ only in details, such as a duration or a temporary path.
    const isNew = (line: Line): boolean => !earlier || (line !== all[0]![0] && line.kind !== 'error' && !shown.has(JSON.stringify(line)));
    const cause = hasCause ? translateText(failure!.story.sentence) : undefined;
    const asAddition = (line: Line): Line =>
      line.text === cause && shownCause !== undefined && failure?.timelines ? { ...line, text: addedByTraces(cause, shownCause) } : line;
    const added = isRefuted
      ? [[{ text: 'Further runs did not confirm that cause.' }], ...known]
      : known.map((lines) => lines.filter(isNew).map(asAddition));
    const text = added.flat().length === 0 ? '' : `${earlier ? '\n' : ''}${linesAsText(added, style)}\n`;
    earlier = failure;
    shownCause = cause;
    shown = new Set(known.flat().map((line) => JSON.stringify(line)));
    return text;
  };
}

function addedByTraces(cause: string, shownCause: string): string {
  return `The traces show which statements cause the failure. ${cause.replace(shownCause, '').trim()}`;
}

export function explorationMarkdown(report: ExplorationReport): string {
  return linesAsMarkdown(paragraphsOf(report));
}

function paragraphsOf(report: ExplorationReport, valuesCommand?: string): readonly Paragraph[] {
  const { file } = report;
  const verdict = isFaultsReport(report) ? faultSearchReport(report) : scheduleSearchReport(report);
  const unsaved = report.unsaved === undefined ? [] : [unsavedLine(report.unsaved)];
  const further = [...furtherSteps(report), ...afterConstantFailure(report, valuesCommand), ...unsaved];
  if (file === null) return [...verdict, further];
  if (report.kind === 'failure') return [...verdict, [...nextSteps(report.failure, report), ...further]];
  const text = `The run without ${isFaultsReport(report) ? 'faults' : 'delays'} was saved.`;
  return [...verdict, [{ text }, ...nextSteps({ file, timelines: null }, report), ...further]];
}

function furtherSteps(report: ExplorationReport): Paragraph {
  const { outcomes = [], isOutputVarying } = report;
  const schedule = isOutputVarying ? null : outcomes[0]?.schedule;
  const replay = schedule && {
    text: 'Replay an outcome by its number:',
    code: `trace-concurrency replay ${quoteForShell(showPath(schedule))}`,
  };
  return [replay || [], furtherSearch(report)].flat().map((line) => ({ ...line, kind: 'item' }));
}

function furtherSearch(report: ExplorationReport): Paragraph {
  if (isFaultsReport(report)) return [];
  if (!isAllOrdersReport(report)) return report.fitsAllOrders ? [{ text: 'This program is small. To try every order, add --all.' }] : [];
  if (report.state === undefined) return [];
  const code = `--continue ${quoteForShell(showPath(report.state))}`;
  return [{ text: 'To continue the search, add this option to the same command:', code }];
}

function afterConstantFailure(report: ExplorationReport, valuesCommand: string | undefined): Paragraph {
  if (isFaultsReport(report) || isAllOrdersReport(report) || report.kind !== 'alwaysFails') return [];
  if (report.passesUnscheduled || report.hasDeadlock || report.isCanceled) return [];
  if (valuesCommand === undefined) return [{ text: adviceForWrongResult(false), kind: 'item' }];
  return [{ text: 'Record its values:', code: valuesCommand, kind: 'item' }];
}

function nextSteps({ file, timelines }: Pick<FoundFailure, 'file' | 'timelines'>, report: ExplorationReport): Paragraph {
  const hasReset = !isFaultsReport(report) && report.hasReset;
  const paths = [timelines?.passing, timelines?.failing].map((path) => path && quoteForShell(showPath(path)));
  const lines = [
    { text: 'Replay it:', code: `trace-concurrency replay ${quoteForShell(showPath(file))}` },
    ...(hasReset ? [{ text: 'To replay the failure, pass the same --reset again. The schedule file does not contain that command.' }] : []),
    ...(timelines === null ? [] : [{ text: 'Timeline:', code: showPath(timelines.html) }]),
    ...(paths[0] ? [{ text: 'Compare:', code: `trace-concurrency diff ${paths.join(' ')}` }] : []),
  ];
  return lines.map((line) => ({ ...line, kind: 'item' }));
}
