// The report of a search for a failing schedule.

import { services } from '../model/kinds/serviceKinds.ts';
import { describesLimit } from '../model/schedule/limits.ts';
import {
  type AllOrdersReport,
  type DecidingEvent,
  type DelaysReport,
  type ExplorationReport,
  type FailureExplanation,
  isAllOrdersReport,
  type LeftWaiting,
  type SchedulesReport,
} from '../model/schedule/report.ts';
import { formatCount, formatDuration } from '../text/format.ts';
import { t, translateCount, translateText } from '../text/translate.ts';
import { outcomeLines } from './outcomeLines.ts';
import { mayHaveWritten, serverLines, usedDataLine } from './outsideServers.ts';
import { doubtLines, type Line, type Paragraph } from './reportLines.ts';

const maxWaitingPlaces = 8;

export function scheduleSearchReport(report: SchedulesReport): readonly Paragraph[] {
  const verdict = isAllOrdersReport(report) ? verdictOfAllOrders(report) : verdictOfDelays(report);
  const outcomes = outcomeLines(report);
  const slowness = report.freshProcesses === undefined ? [] : [{ text: translateText(report.freshProcesses) }];
  return [...verdict, ...[outcomes, slowness].filter((lines) => lines.length > 0)];
}

function verdictOfAllOrders(report: AllOrdersReport): readonly Paragraph[] {
  const { runs, outcomes, isComplete } = report;
  const duration = formatDuration(report.durationMs * 1e6);
  if (runs === 0 && !report.isCanceled) return [stoppedLines(report)];
  if (runs === 0) return [[canceledLine(duration, ' If it hangs, set a --timeout.')]];
  const failing = outcomes.filter(({ error }) => error !== null).length;
  const seen = translateCount(outcomes.length, 'outcome', 'outcomes');
  const counts =
    failing === 0
      ? t('{0}, and none fails', seen)
      : failing === 1
        ? t('{0}, and 1 fails', seen)
        : t('{0}, and {1} fail', seen, formatCount(failing));
  const waiting = outcomes.filter(({ ending }) => ending === 'waiting').length;
  const isClear = isComplete && waiting === 0;
  const leftWaiting: Paragraph =
    waiting === 0 ? [] : [{ text: t('Outcomes in which calls are left waiting: {0}.', formatCount(waiting)), emphasis: 'bad' }];
  const { leading, others } = divideDoubts(report);
  const verdict = verdictText(report, others.length === 0 && leading.length > 0, counts);
  const failsWithoutChoice = isComplete && runs === 1 && failing === 1;
  const heading: Line = {
    text: failsWithoutChoice ? t('The program fails, and it has only one possible order.') : verdict,
    emphasis: failing > 0 ? 'bad' : isClear ? 'good' : 'heading',
  };
  const effort = t(
    'That took {0} ({1}). Orders that differ only in independent steps are tried once, and a sleep may take any time.',
    translateCount(runs, 'run', 'runs'),
    duration,
  );
  const summary = [...leading, heading, ...leftWaiting, ...others, ...serverLines(report), ...stopLines(report), { text: effort }];
  if (report.kind !== 'failure') return [summary];
  const { error, story } = report.failure;
  return [summary, [{ text: error, kind: 'error' }, ...(story.order === null ? [] : orderLines(story))]];
}

/** `lacksOnlyHolders`: no order was left out, but some could not be checked for a deadlock. */
function verdictText({ isComplete }: AllOrdersReport, lacksOnlyHolders: boolean, counts: string): string {
  if (isComplete) return t('All orders were tried: {0}.', counts);
  return lacksOnlyHolders ? t('Apart from that: {0}.', counts) : t('Not all orders were tried. So far: {0}.', counts);
}

/** A search without a failure says first that it could not check for a deadlock, because that limits its verdict. */
function divideDoubts({ kind, doubts }: ExplorationReport): { readonly leading: Paragraph; readonly others: Paragraph } {
  const leading = kind === 'noFailure' ? doubts.filter((doubt) => describesLimit(doubt, 'unknownHolder')) : [];
  return { leading: doubtLines(leading), others: doubtLines(doubts.filter((doubt) => !leading.includes(doubt))) };
}

/** Why a search of all orders has stopped early, unless the program is the reason. */
function stopLines({ isCanceled, limit }: AllOrdersReport): Paragraph {
  if (isCanceled) return [{ text: t('The search was canceled.') }];
  if (limit === undefined) return [];
  const amount = 'ms' in limit ? formatDuration(limit.ms * 1e6) : translateCount(limit.runs, 'run', 'runs');
  return [{ text: t('The search reached its limit of {0}.', amount) }];
}

function verdictOfDelays(report: DelaysReport): readonly Paragraph[] {
  const schedules = translateCount(report.runs, 'schedule', 'schedules');
  const duration = formatDuration(report.durationMs * 1e6);
  const { leading, others } = divideDoubts(report);
  const caveats = [...others, ...serverLines(report)];
  switch (report.kind) {
    case 'failure': {
      const { seed, error, story } = report.failure;
      const note = story.order === null ? t('Canceled before its cause was found.') : t('The search was canceled.');
      const canceled = report.isCanceled ? [{ text: note }] : [];
      const text = t('Found a failure in {0} ({1}).', schedules, t('seed {0}, {1}', String(seed), duration));
      const cause = [...orderLines(story), ...passingLines(report, story)];
      return [[{ text, emphasis: 'bad' }, { text: error, kind: 'error' }, ...caveats, ...canceled], cause, delayLines(story)];
    }
    case 'alwaysFails': {
      const text = t('It failed every time, in {0} ({1}).', schedules, duration);
      const reason = report.isCanceled ? [{ text: t('The search was canceled.') }] : [unscheduledLine(report)];
      return [[{ text, emphasis: 'bad' }, { text: report.error, kind: 'error' }, ...caveats], reason];
    }
    case 'noFailure': {
      const ifItHangs = report.hasReset
        ? ' If it hangs, try the command of --reset alone, or set a --timeout.'
        : ' If it hangs, set a --timeout.';
      if (report.runs === 0 && !report.isCanceled) return [stoppedLines(report)];
      if (report.runs === 0) return [[canceledLine(duration, ifItHangs), ...caveats]];
      const effort = `${translateCount(report.orders, 'different order', 'different orders')}, ${duration}`;
      const unconfirmed = t(
        '{0} of them failed, but replays of the same orders had other results. The reason is unknown. Look for a shared port, another process or node:crypto.',
        formatCount(report.unconfirmed),
      );
      const waiting = report.leftWaiting === undefined ? [] : [leftWaitingLine(report.leftWaiting)];
      return [
        [...leading, noFailureLine(report, [...leading, ...waiting, ...others], schedules, effort), ...waiting, ...caveats],
        report.error === null
          ? [{ text: '', editorText: t('An order that was not tried can still fail.') }]
          : [report.hasFailedOnUsedData ? usedDataLine(report) : { text: unconfirmed }, { text: report.error, kind: 'error' }],
      ];
    }
  }
}

/** The time of the search has ended during its first run. */
function stoppedLines({ doubts }: SchedulesReport): Paragraph {
  const stopped = doubts.filter((doubt) => describesLimit(doubt, 'stoppedRun'));
  return [{ text: t('Nothing was checked, because the first run did not end in time.'), emphasis: 'heading' }, ...doubtLines(stopped)];
}

function leftWaitingLine({ runs, places }: LeftWaiting): Line {
  const listed = places.length > maxWaitingPlaces ? [...places.slice(0, maxWaitingPlaces), '…'] : places;
  const schedules = translateCount(runs, 'schedule', 'schedules');
  return { text: t('In {0}, the program ended with calls still waiting, which may be intentional: {1}.', schedules, listed.join(', ')) };
}

export function canceledLine(duration: string, commandLineAdvice = ''): Line {
  const editorText = t('Canceled during the first run ({0}).', duration);
  return { text: editorText + commandLineAdvice, editorText };
}

/** It is shown as a success only if the search was complete, no run has failed and nothing is in doubt. */
export function noFailureLine(report: ExplorationReport, doubts: Paragraph, runs: string, effort: string): Line {
  const canceled = report.isCanceled ? `${t('The search was canceled.')} ` : '';
  if (report.kind === 'noFailure' && report.unconfirmed > 0)
    return { text: canceled + t('No repeatable failure in {0} ({1}).', runs, effort), emphasis: 'bad' };
  const isClear = !report.isCanceled && doubts.length === 0;
  return { text: canceled + t('No failure in {0} ({1}).', runs, effort), emphasis: isClear ? 'good' : 'heading' };
}

function unscheduledLine({ passesUnscheduled, hasDeadlock, servers, hasReset }: DelaysReport & { kind: 'alwaysFails' }): Line {
  if (passesUnscheduled === null) return { text: t('The time of the search ended before a run without the scheduler.') };
  if (passesUnscheduled) {
    const text = t(
      'It passed in one run without the scheduler, for an unknown reason. One difference is that the clock stands still during computations under the scheduler.',
    );
    const usesDatabase = servers.some(({ protocol }) => services.some((service) => service === protocol));
    return {
      text: usesDatabase
        ? `${text} ${t('Another difference is that the scheduler sends database commands one at a time, so a timeout can expire.')}`
        : text,
    };
  }
  const editorText = t('It also fails without the scheduler. No run passed, so it is unknown whether the order is the reason.');
  if (hasDeadlock) return { text: editorText };
  if (!hasReset && mayHaveWritten(servers)) return { text: `${editorText} ${t('An earlier run may have left data behind.')}` };
  return { text: `${editorText} If it needs Git or its own folder, use --in-place.`, editorText };
}

/** `storyIndex` of a line is an index in this list. */
export function eventsOf({ order, delays }: FailureExplanation): readonly DecidingEvent[] {
  return [...(order ?? []), ...delays];
}

function orderLines({ sentence, order }: FailureExplanation): Paragraph {
  if (order === null) return [{ text: translateText(sentence), emphasis: 'heading' }];
  const steps = order.map(({ text, place }, storyIndex): Line => {
    const label = storyIndex === 0 ? 'First:' : 'Second:';
    return { text: place === null ? '' : label, editorText: translateText(text), kind: 'step', place, storyIndex };
  });
  return [{ text: translateText(sentence), editorText: t('It fails in this order:'), emphasis: 'heading' }, ...steps];
}

function passingLines({ failsWithoutDelays }: DelaysReport, { order }: FailureExplanation): Paragraph {
  if (!failsWithoutDelays || order === null) return [];
  return [{ text: t('That order needs no delay. The search made the program pass by reversing it.') }];
}

function delayLines({ order, delays }: FailureExplanation): Paragraph {
  const items = delays.map(({ text }, at): Line => ({ text: translateText(text), kind: 'item', storyIndex: (order?.length ?? 0) + at }));
  return items.length === 0 ? [] : [{ text: t('These delays are enough to cause that order:') }, ...items];
}
