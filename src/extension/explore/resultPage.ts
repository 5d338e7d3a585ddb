// The HTML page for the result of an exploration. It has no script: its links and buttons run commands.

import type { ExplorationReport, FoundFailure } from '../../model/schedule/report.ts';
import { eventsOf, scheduleSearchReport } from '../../report/scheduleSearch.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { moreRuns } from './exploration.ts';
import { button, escapeHtml, linesAsHtml, link, missingTimeline, output, pageOf, text } from './pageParts.ts';

/** The page can run no other commands. */
export const resultCommands = [
  'debugFailure',
  'replayFailure',
  'writeRegressionTest',
  'exploreAgain',
  'exploreMore',
  'exploreAllOrders',
  'showOutcome',
  'showFailureTimelines',
  'compareFailure',
  'showFailureSource',
] as const;

export type ResultCommand = (typeof resultCommands)[number];

/** @param name - of the test or program */
export function resultPage(name: string, report: ExplorationReport, language: string, isRunning = false): string {
  const events = report.kind === 'failure' ? eventsOf(report.failure.story) : [];
  const linkEvent = (label: string, index: number): string =>
    events[index]?.place ? link('showFailureSource', label, [index]) : escapeHtml(label);
  const paragraphs = scheduleSearchReport(report).slice(0, isRunning && events.length === 0 ? 1 : undefined);
  if (isRunning) paragraphs.push([{ text: events.length === 0 ? t('Looking for its cause…') : t('Checking this with further runs…') }]);
  return pageOf(language, [
    text('h1', name),
    ...linesAsHtml(paragraphs, linkEvent),
    isRunning ? '' : missingTimeline(report),
    ...actionsOf(report, isRunning),
  ]);
}

function actionsOf(report: ExplorationReport, isRunning: boolean): readonly string[] {
  const again = button('exploreAgain', t('Search Again'));
  const all = report.fitsAllOrders ? [button('exploreAllOrders', t('Try All Orders'), report.kind === 'noFailure' ? 'primary' : '')] : [];
  switch (report.kind) {
    case 'failure':
      return failureActions(report.failure, isRunning ? [] : [button('writeRegressionTest', t('Write a Regression Test')), ...all, again]);
    case 'alwaysFails':
      return [...all, again, output(report.output)];
    case 'noFailure':
      if (report.isComplete !== undefined) return [again];
      return [...all, button('exploreMore', t('Try {0} More', formatCount(moreRuns)), all.length === 0 ? 'primary' : ''), again];
  }
}

function failureActions({ timelines, output: printed }: FoundFailure, afterSearch: readonly string[]): readonly string[] {
  const timeline = timelines?.passing
    ? link('compareFailure', t('Compare with the Passing Run'))
    : link('showFailureTimelines', t('Open Timeline'));
  return [
    button('debugFailure', t('Debug This Failure'), 'primary'),
    button('replayFailure', t('Replay Schedule')),
    ...afterSearch,
    timelines === null ? '' : `<p>${timeline}</p>`,
    output(printed),
  ];
}
