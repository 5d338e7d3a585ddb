// The HTML page for the result of an exploration. It has no script: its links and buttons run commands.

import type { DecidingEvent, ExplorationReport, FailureExplanation, FoundFailure } from '../../model/schedule/report.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t, translateCount, translateText } from '../../text/translate.ts';
import { moreRuns } from './exploration.ts';
import { button, escapeHtml, link, output, pageOf, text } from './pageParts.ts';

/** The page can run no other commands. */
export const resultCommands = [
  'debugFailure',
  'replayFailure',
  'writeRegressionTest',
  'exploreAgain',
  'exploreMore',
  'showFailureTimelines',
  'compareFailure',
  'showFailureSource',
] as const;

export type ResultCommand = (typeof resultCommands)[number];

/** The argument of `showFailureSource` is an index in this list. */
export function eventsOf({ order, delays }: FailureExplanation): readonly DecidingEvent[] {
  return [...(order ?? []), ...delays];
}

/** @param name - of the test or program */
export function resultPage(name: string, report: ExplorationReport, language: string): string {
  // A search in which all runs have passed shows its doubts as a part of its verdict.
  const doubts = report.kind === 'noFailure' && report.error === null ? [] : report.doubts;
  return pageOf(language, [text('h1', name), ...doubts.map((doubt) => text('p', translateText(doubt), 'bad')), ...bodyOf(report)]);
}

function bodyOf(report: ExplorationReport): readonly string[] {
  const schedules = translateCount(report.runs, 'schedule', 'schedules');
  const duration = formatDuration(report.durationMs * 1e6);
  const again = button('exploreAgain', t('Search Again'));
  switch (report.kind) {
    case 'failure':
      return [text('p', t('Found a failure in {0} ({1}).', schedules, duration), 'bad'), ...failureParts(report.failure, again)];
    case 'alwaysFails': {
      const reason = report.passesUnscheduled
        ? t(
            'It passes without the scheduler, in one run. The reason is unknown. One difference is that computing takes no time under the scheduler.',
          )
        : t('It also fails without the scheduler. No run has passed, so it is unknown whether the order is the reason.');
      const headline = text('p', t('It failed every time, in {0} ({1}).', schedules, duration), 'bad');
      return [headline, text('pre', report.error), ...(report.isCanceled ? [] : [text('p', reason)]), again, output(report.output)];
    }
    case 'noFailure':
      return [
        ...noFailureParts(report, schedules, duration),
        button('exploreMore', t('Try {0} More', formatCount(moreRuns)), 'primary'),
        again,
      ];
  }
}

function noFailureParts(report: ExplorationReport & { kind: 'noFailure' }, schedules: string, duration: string): readonly string[] {
  const { error, unconfirmed, orders, doubts, isCanceled } = report;
  const canceled = isCanceled ? [text('p', t('The search was canceled.'))] : [];
  if (error !== null) {
    const advice = t(
      '{0} of them failed, but replays of the same orders had other results. The reason is unknown. Look for a shared port, another process or node:crypto.',
      formatCount(unconfirmed),
    );
    return [
      ...canceled,
      text('p', t('No repeatable failure in {0} ({1}).', schedules, duration), 'bad'),
      text('p', advice),
      text('pre', error),
    ];
  }
  const meaning =
    doubts.length > 0
      ? doubts.map((doubt) => translateText(doubt)).join(' ')
      : t('Different orders among them: {0}. An order that was not tried can still fail.', formatCount(orders));
  return [
    ...canceled,
    text('p', t('No failure in {0} ({1}).', schedules, duration), isCanceled || doubts.length > 0 ? '' : 'good'),
    text('p', meaning),
  ];
}

function failureParts({ error, story, timelines, output: printed }: FoundFailure, again: string): readonly string[] {
  const list = (tag: 'ol' | 'ul', events: readonly DecidingEvent[]): string =>
    `<${tag}>${events.map((event) => `<li>${eventLink(event, eventsOf(story).indexOf(event))}</li>`).join('')}</${tag}>`;
  const links = [
    ...(timelines === null || timelines.passing ? [] : [link('showFailureTimelines', t('Open Timeline'))]),
    ...(timelines?.passing ? [link('compareFailure', t('Compare with the Passing Run'))] : []),
  ];
  return [
    text('pre', error),
    ...(story.order === null
      ? [text('p', translateText(story.sentence))]
      : [text('h2', t('It fails in this order:')), list('ol', story.order)]),
    ...(story.delays.length === 0 ? [] : [text('h2', t('These delays are enough to cause the failure:')), list('ul', story.delays)]),
    button('debugFailure', t('Debug This Failure'), 'primary'),
    button('replayFailure', t('Replay Schedule')),
    button('writeRegressionTest', t('Write a Regression Test')),
    again,
    ...links.map((each) => `<p>${each}</p>`),
    output(printed),
  ];
}

function eventLink({ text: clause, place }: DecidingEvent, index: number): string {
  return place === null ? escapeHtml(translateText(clause)) : link('showFailureSource', translateText(clause), [index]);
}
