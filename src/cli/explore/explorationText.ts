// The result of a search for a terminal or as Markdown: its report, and the commands that continue from it.

import { quoteForShell } from '../../host/system/quoteForShell.ts';
import type { ExplorationReport, FoundFailure } from '../../model/schedule/report.ts';
import { faultSearchReport } from '../../report/faultSearch.ts';
import type { Paragraph } from '../../report/reportLines.ts';
import { scheduleSearchReport } from '../../report/scheduleSearch.ts';
import { linesAsMarkdown, linesAsText } from '../output/renderLines.ts';
import { showPath, type TextStyle } from '../terminal/style.ts';

export function explorationText(report: ExplorationReport, style: TextStyle): string {
  return linesAsText(paragraphsOf(report), style);
}

export function explorationMarkdown(report: ExplorationReport): string {
  return linesAsMarkdown(paragraphsOf(report));
}

function paragraphsOf(report: ExplorationReport): readonly Paragraph[] {
  const { tried, file } = report;
  const verdict = tried === undefined ? scheduleSearchReport(report) : faultSearchReport(report, tried);
  if (report.kind === 'failure') return [...verdict, nextSteps(report.failure)];
  if (file === null) return verdict;
  const text = `The run without ${tried === undefined ? 'delays' : 'faults'} was saved.`;
  return [...verdict, [{ text }, ...nextSteps({ file, timelines: null })]];
}

function nextSteps({ file, timelines }: Pick<FoundFailure, 'file' | 'timelines'>): Paragraph {
  const paths = [timelines?.passing, timelines?.failing].map((path) => path && quoteForShell(showPath(path)));
  const lines = [
    { text: 'Replay it:', code: `trace-concurrency replay ${quoteForShell(showPath(file))}` },
    ...(timelines === null ? [] : [{ text: 'Timeline:', code: showPath(timelines.html) }]),
    ...(paths[0] ? [{ text: 'Compare:', code: `trace-concurrency diff ${paths.join(' ')}` }] : []),
  ];
  return lines.map((line) => ({ ...line, kind: 'item' }));
}
