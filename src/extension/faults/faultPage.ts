// The HTML page for a simulated run, or for a search that has found no failure.

import type { FailureKind, FaultKind } from '../../model/kinds/faultKinds.ts';
import type { ExplorationReport, StorySentence, TriedFaults } from '../../model/schedule/report.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t, translatable, translateCount, translateText } from '../../text/translate.ts';
import { moreRuns } from '../explore/exploration.ts';
import { button, escapeHtml, link, output, pageOf, text } from '../explore/pageParts.ts';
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

const maxListed = 12;
export const faultNames: Readonly<Record<FaultKind, string>> = {
  delay: translatable('delays'),
  lose: translatable('lost datagrams'),
  repeat: translatable('repeated datagrams'),
  reset: translatable('reset connections'),
  split: translatable('split messages'),
  partition: translatable('partitions'),
  pause: translatable('pauses of nodes'),
  crash: translatable('crashes'),
  power: translatable('power cuts'),
  kill: translatable('killed nodes'),
};
const checkNames: Readonly<Record<FailureKind, string>> = {
  invariant: translatable('Invariants'),
  error: translatable('uncaught errors'),
  exit: translatable('exit codes'),
  hang: translatable('that the program finishes'),
};

export function faultPage({ name, search, run }: ClusterResult, language: string): string {
  const report = search?.report;
  const parts = run === null ? noFailureParts(report!) : runParts(run, report);
  const again = search === undefined ? [] : [button('breakClusterAgain', t('Search Again'))];
  return pageOf(language, [text('h1', name), ...parts, ...again, report?.kind === 'failure' ? output(report.failure.output) : '']);
}

function effortOf({ runs, durationMs }: ExplorationReport): readonly [runs: string, duration: string] {
  return [translateCount(runs, 'run', 'runs'), formatDuration(durationMs * 1e6)];
}

function runParts({ sentences, hasFailed, trace, other, doubts }: ToldRun, report: ExplorationReport | undefined): readonly string[] {
  const found = report?.kind === 'failure' ? report.failure.cluster : undefined;
  const verdict = hasFailed ? t('This run fails.') : t('This run does not fail.');
  const headline = report === undefined ? verdict : t('Found a failure in {0} ({1}).', ...effortOf(report));
  const intro =
    found?.faults.length === 0
      ? t('It fails without any injected fault:')
      : found?.isShrunk
        ? t('These steps lead to the failure. Each fault is needed to cause it:')
        : t('The search was canceled before it knew which of these faults are needed:');
  const items = sentences.map((sentence, at) => `<li>${sentenceLinks(sentence, at, trace !== null)}</li>`);
  return [
    text('p', headline, hasFailed ? 'bad' : doubts.length === 0 ? 'good' : ''),
    ...doubtParts(doubts),
    found === undefined ? '' : text('h2', intro),
    `<ol>${items.join('')}</ol>`,
    ...(trace === null || other === null
      ? []
      : [button('compareSimulatedRuns', report === undefined ? t('Compare with the Previous Run') : t('Compare with the Passing Run'))]),
    button('debugSimulatedRun', hasFailed ? t('Debug This Failure') : t('Debug This Run'), hasFailed ? 'primary' : ''),
    button('replaySimulatedRun', t('Replay Schedule')),
    button('saveSchedule', t('Save Schedule As…')),
  ];
}

function doubtParts(doubts: ToldRun['doubts']): readonly string[] {
  return doubts.map((doubt) => text('p', translateText(doubt), 'bad'));
}

/** Its time leads to the Messages view, and each place to its line. */
function sentenceLinks({ text: sentence, atMs, places }: StorySentence, at: number, hasTrace: boolean): string {
  const targets = [
    ...(hasTrace ? [{ label: formatDuration(Math.round(atMs * 1e6)), args: [at] }] : []),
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

function noFailureParts(report: ExplorationReport): readonly string[] {
  const error = report.kind === 'failure' ? null : report.error;
  const doubts = report.tried?.doubts ?? [];
  const headline =
    error === null ? t('No failure in {0} ({1}).', ...effortOf(report)) : t('No repeatable failure in {0} ({1}).', ...effortOf(report));
  return [
    report.isCanceled ? text('p', t('The search was canceled.')) : '',
    text('p', headline, error !== null ? 'bad' : report.isCanceled || doubts.length > 0 ? '' : 'good'),
    ...doubtParts(doubts),
    error === null ? '' : text('pre', error),
    ...(report.tried === undefined || report.runs === 0 ? [] : triedParts(report.tried)),
    button('breakClusterMore', t('Try {0} More', formatCount(moreRuns)), 'primary'),
  ];
}

function triedParts({ nodes, messages, faults, invariants, failOn, simulatedMs, refused }: TriedFaults): readonly string[] {
  const list = (names: readonly string[]): string =>
    [...names.slice(0, maxListed), ...(names.length > maxListed ? ['…'] : [])].join(', ') || t('none');
  const counts = Object.entries(faults).map(([kind, count]) => t('{0} ({1})', t(faultNames[kind as FaultKind]), formatCount(count)));
  const lines = [
    t('Nodes: {0}', list(nodes)),
    t('Messages: {0}', list(messages)),
    t('Faults: {0}', list(counts)),
    t('Checked: {0}', list([...invariants.map((name) => `"${name}"`), ...failOn.map((kind) => t(checkNames[kind]))])),
  ];
  return [
    text('h2', t('Tried in {0} of simulated time:', formatDuration(simulatedMs * 1e6))),
    `<ul>${lines.map((line) => text('li', line)).join('')}</ul>`,
    invariants.length === 0 ? text('p', t('No invariant was checked. Choose one when you break the cluster again.')) : '',
    refused.length === 0 ? '' : text('p', t('No node listens at {0}, so connections to there were refused.', list(refused))),
    text('p', t('A search finds only shallow bugs, and proves nothing.')),
  ];
}
