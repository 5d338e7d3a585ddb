// Words the result of an exploration.

import type { DecidingEvent, ExplorationReport, FoundFailure } from '../../model/schedule/report.ts';
import { formatCount, formatDuration, formatQuantity } from '../../text/format.ts';
import { translateText } from '../../text/translate.ts';
import type { TextStyle } from '../terminal/style.ts';
import { doubtLines, searchParagraphs } from './faults/searchText.ts';
import { type Line, linesAsMarkdown, linesAsText, nextSteps, type Paragraph } from './reportLines.ts';

export function explorationText(report: ExplorationReport, style: TextStyle): string {
  return linesAsText(paragraphsOf(report), style);
}

export function explorationMarkdown(report: ExplorationReport): string {
  return linesAsMarkdown(paragraphsOf(report));
}

function paragraphsOf(report: ExplorationReport): readonly Paragraph[] {
  const { tried, kind, file } = report;
  const verdict = tried === undefined ? verdictParagraphs(report) : searchParagraphs(report, tried);
  if (kind === 'failure' || file === null) return verdict;
  const text = `The run without ${tried === undefined ? 'delays' : 'faults'} was saved.`;
  return [...verdict, [{ text }, ...nextSteps({ file, timelines: null })]];
}

function verdictParagraphs(report: ExplorationReport): readonly Paragraph[] {
  const schedules = formatQuantity(report.runs, 'schedule');
  const duration = formatDuration(report.durationMs * 1e6);
  switch (report.kind) {
    case 'failure': {
      const canceled = report.isCanceled && report.failure.story.order === null ? ' Canceled before its cause was found.' : '';
      const headline = `Found a failure in ${schedules} (seed ${report.failure.seed}, ${duration}).${canceled}`;
      return [...failureParagraphs(report.failure, headline), doubtLines(report.doubts)];
    }
    case 'alwaysFails':
      return [
        [
          { text: `It failed every time, in ${schedules} (${duration}).`, emphasis: 'bad' },
          { text: report.error, isItem: true },
          ...doubtLines(report.doubts),
        ],
        report.isCanceled ? [] : [{ text: report.passesUnscheduled ? passesUnscheduled : failsUnscheduled }],
      ];
    case 'noFailure': {
      if (report.runs === 0)
        return [[{ text: `Canceled during the first run (${duration}). If it hangs, set a --timeout.` }, ...doubtLines(report.doubts)]];
      const result = report.unconfirmed === 0 ? 'No failure' : 'No repeatable failure';
      const text = `${report.isCanceled ? 'Canceled. ' : ''}${result} in ${schedules} (${formatQuantity(report.orders, 'different order')}, ${duration}).`;
      const unconfirmed = `${formatCount(report.unconfirmed)} of them failed, but replays of the same orders had other results. The reason is unknown. Look for a shared port, another process or node:crypto.`;
      return [
        [{ text, emphasis: report.unconfirmed + report.doubts.length === 0 ? 'good' : 'heading' }, ...doubtLines(report.doubts)],
        report.error === null ? [] : [{ text: unconfirmed }, { text: report.error, isItem: true }],
      ];
    }
  }
}

const failsUnscheduled =
  'It also fails without the scheduler. No run has passed, so it is unknown whether the order is the reason. If it needs Git or its own folder, use --in-place.';
const passesUnscheduled =
  'It passes without the scheduler, in one run. The reason is unknown. One difference is that computing takes no time under the scheduler.';

function failureParagraphs(failure: FoundFailure, headline: string): readonly Paragraph[] {
  const { error, story } = failure;
  const item = (label: string, { text, place }: DecidingEvent): Line => ({ text: label + translateText(text), isItem: true, place });
  const places = story.order?.flatMap(({ place }, index) =>
    place === null ? [] : [{ text: index === 0 ? 'First:' : 'Second:', isItem: true, place }],
  );
  return [
    [
      { text: headline, emphasis: 'bad' },
      { text: error, isItem: true },
    ],
    [{ text: translateText(story.sentence), emphasis: 'heading' }, ...(places ?? [])],
    story.delays.length === 0
      ? []
      : [{ text: 'This is enough to cause that:' }, ...story.delays.map((delay) => item('', { ...delay, place: null }))],
    nextSteps(failure),
  ];
}
