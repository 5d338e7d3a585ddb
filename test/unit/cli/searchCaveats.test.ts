// Whatever limits the result of a search is named in the terminal, in the editor's page and in the answer for agents.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createGrowingText, explorationMarkdown } from '../../../src/cli/explore/explorationText.ts';
import { noteMissingTimeline } from '../../../src/extension/explore/resultPage.ts';
import { type ExplorationReport, isFaultsReport, type TriedFaults } from '../../../src/model/schedule/report.ts';
import { translatableText } from '../../../src/model/texts/translatableText.ts';
import { faultSearchReport } from '../../../src/report/faultSearch.ts';
import { scheduleSearchReport } from '../../../src/report/scheduleSearch.ts';
import { noColors } from '../../support/noColors.ts';
import { renderResult } from '../../support/resultPage.ts';

const stored = (name: string) => JSON.parse(readFileSync(join(import.meta.dirname, '../../fixtures/editor', name, 'report.json'), 'utf8'));
const [race, fixedRace, takeover] = ['race', 'fixedRace', 'takeover'].map(stored);
const style = { colors: noColors, width: Number.POSITIVE_INFINITY, showPath: String };
const doubts = [translatableText('The leader was always null.')];
const unconfirmed = { kind: 'noFailure', unconfirmed: 2, error: 'EADDRINUSE' };
const limited: TriedFaults = {
  ...takeover.tried,
  doubts,
  invariants: [],
  refused: ['127.0.0.1:5432'],
  notApplied: ['crash (a node needs a process of its own for that)'],
  cutOffAfterMs: 30_000,
};
const written = { address: 'localhost:5432', protocol: 'Postgres', effect: 'write', commands: [] };
const limits = ['always null', 'No node listens at 127.0.0.1:5432', 'could not apply', 'a node needs a process of its own'];

function pageOf(report: ExplorationReport): string {
  const paragraphs = isFaultsReport(report) ? faultSearchReport(report) : scheduleSearchReport(report);
  return renderResult(noteMissingTimeline(paragraphs, report));
}

it.each([
  [
    'faults without a failure',
    { ...fixedRace, ...unconfirmed, isCanceled: true, tried: limited },
    [
      ...limits,
      'canceled',
      'that a fault can affect',
      '2 of them failed',
      'EADDRINUSE',
      'No invariant',
      'still running after 30',
      'does not prove',
    ],
  ],
  [
    'faults with a failure',
    { ...takeover, failure: { ...takeover.failure, cluster: { ...takeover.failure.cluster, isShrunk: false } }, tried: limited },
    [...limits, 'which of these faults'],
  ],
  [
    'faults that ends in its first run',
    { ...fixedRace, runs: 0, isCanceled: true, tried: limited },
    ['during the first run', 'always null'],
  ],
  [
    'schedules without a failure',
    { ...fixedRace, ...unconfirmed, isCanceled: true, doubts },
    ['canceled', 'always null', '2 of them failed'],
  ],
  [
    'schedules with a failure',
    { ...race, failure: { ...race.failure, story: { ...race.failure.story, order: null } }, isCanceled: true, doubts },
    ['before its cause was found', 'always null'],
  ],
  [
    'schedules in which all fail',
    { ...fixedRace, kind: 'alwaysFails', error: 'broken', output: '', passesUnscheduled: false, doubts },
    ['also fails without the scheduler', 'always null'],
  ],
  [
    'schedules in which all fail after a write to a server',
    { ...fixedRace, kind: 'alwaysFails', error: 'duplicate key', output: '', passesUnscheduled: false, servers: [written] },
    ['may have left data behind'],
  ],
  [
    'schedules that fail only under the scheduler, with a database',
    { ...fixedRace, kind: 'alwaysFails', error: 'timeout', output: '', passesUnscheduled: true, servers: [written] },
    ['sends database commands one at a time'],
  ],
  [
    'schedules that is canceled after only failures',
    { ...fixedRace, kind: 'alwaysFails', error: 'broken', output: '', isCanceled: true },
    ['was canceled'],
  ],
  ['schedules that ends in its first run', { ...fixedRace, runs: 0, isCanceled: true, doubts }, ['during the first run', 'always null']],
])('a search of %s has the same caveats for the terminal, the editor and agents', (_name, report, caveats) => {
  const missingFrom = (text: string) => caveats.filter((caveat) => !text.includes(caveat));
  expect({
    terminal: missingFrom(createGrowingText(style)(report, true)),
    editor: missingFrom(pageOf(report)),
    agents: missingFrom(explorationMarkdown(report)),
  }).toEqual({ terminal: [], editor: [], agents: [] });
});

it.each([race, takeover])('the page of a failure says if it has no timeline, because the panel keeps its run (%#)', (report) => {
  expect(pageOf(report)).not.toContain('has no timeline');
  expect(pageOf({ ...report, failure: { ...report.failure, timelines: null } })).toContain('has no timeline');
});

it.each([true, false])('a search that is canceled in its first run suspects the reset command only if it has one (%s)', (hasReset) => {
  const text = createGrowingText(style)({ ...fixedRace, runs: 0, isCanceled: true, hasReset }, true);
  expect(text.includes('--reset')).toBe(hasReset);
});
