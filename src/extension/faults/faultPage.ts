// The HTML page for a simulated run, or for a search that has found no failure.

import type { StorySentence } from '../../model/schedule/report.ts';
import { faultSearchReport, storyLines } from '../../report/faultSearch.ts';
import { doubtLines, type Line, type Paragraph } from '../../report/reportLines.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t, translateText } from '../../text/translate.ts';
import { moreRuns } from '../explore/exploration.ts';
import { button, escapeHtml, linesAsHtml, link, output, pageOf, text } from '../explore/pageParts.ts';
import type { ClusterResult, ToldRun } from './clusterResult.ts';

/** The page can run no other commands. */
export const faultPageCommands = [
  'showFaultSentence',
  'debugSimulatedRun',
  'replaySimulatedRun',
  'compareSimulatedRuns',
  'saveSchedule',
  'breakClusterAgain',
  'breakClusterMore',
] as const;

export function faultPage({ search, run }: ClusterResult, title: string, language: string): string {
  const report = search?.report;
  const paragraphs = report === undefined ? [runLines(run!)] : faultSearchReport(report, report.tried!);
  return pageOf(language, [
    text('h1', title),
    ...linesAsHtml(paragraphs, (_, at) => sentenceLinks(run!.sentences[at]!, at, run!.trace !== null)),
    ...(run === null
      ? [button('breakClusterMore', t('Try {0} More', formatCount(moreRuns)), 'primary')]
      : runButtons(run, report !== undefined)),
    report === undefined ? '' : button('breakClusterAgain', t('Search Again')),
    report?.kind === 'failure' ? output(report.failure.output) : '',
  ]);
}

function runLines({ hasFailed, doubts, sentences }: ToldRun): Paragraph {
  const passed: Line = { text: t('This run does not fail.'), emphasis: doubts.length === 0 ? 'good' : 'heading' };
  return [hasFailed ? { text: t('This run fails.'), emphasis: 'bad' } : passed, ...doubtLines(doubts), ...storyLines(sentences)];
}

function runButtons({ hasFailed, trace, other }: ToldRun, isFromSearch: boolean): readonly string[] {
  const compare = isFromSearch ? t('Compare with the Passing Run') : t('Compare with the Previous Run');
  return [
    trace === null || other === null ? '' : button('compareSimulatedRuns', compare),
    button('debugSimulatedRun', hasFailed ? t('Debug This Failure') : t('Debug This Run'), hasFailed ? 'primary' : ''),
    button('replaySimulatedRun', t('Replay Schedule')),
    button('saveSchedule', t('Save Schedule As…')),
  ];
}

/** Its time leads to the Messages view, and each place to its line. */
function sentenceLinks({ text: sentence, atMs, sentMs = atMs, places }: StorySentence, at: number, hasTrace: boolean): string {
  const targets = [
    ...(hasTrace ? [{ label: formatDuration(Math.round(sentMs * 1e6)), args: [at] }] : []),
    ...places.map(({ file, line }, place) => ({ label: `${file.split(/[\\/]/).at(-1)}:${line}`, args: [at, place] })),
  ];
  let [html, rest] = ['', translateText(sentence)];
  for (const { label, args } of targets) {
    const index = rest.indexOf(label);
    if (index < 0) continue;
    html += escapeHtml(rest.slice(0, index)) + link('showFaultSentence', label, args);
    rest = rest.slice(index + label.length);
  }
  return html + escapeHtml(rest);
}
