// The report of `explore --duplicate`, as lines.

import type { RefusedConnection } from '../model/schedule/consent.ts';
import { type DuplicationReport, type RouteVerdict, uncheckedReasons } from '../model/schedule/duplicationReport.ts';
import { addressOf } from '../model/schedule/servers.ts';
import { formatCount } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { describeServers, mayHaveWritten, withResetAdvice } from './outsideServers.ts';
import { doubtLines, type Line, type Paragraph } from './reportLines.ts';

/** Comes before the findings. `raceCount`: how many of them there are. */
export function duplicationHeadline({ routes, refusedPrograms }: DuplicationReport, raceCount: number): Line {
  const countOf = (verdict: RouteVerdict['verdict']): number => routes.filter((route) => route.verdict === verdict).length;
  const uncheckedCount = routes.filter(({ reasonCode }) => reasonCode !== undefined && uncheckedReasons[reasonCode].isDoubt).length;
  const counts = [countOf('race'), countOf('same'), uncheckedCount].map(formatCount);
  const summary = t('Write routes: {0} with a race, {1} passed, {2} not checked.', ...counts);
  if (raceCount > 0 && countOf('race') === 0)
    return { text: `${t('Found a race in code that belongs to no known route.')} ${summary}`, emphasis: 'bad' };
  if (raceCount > 0) return { text: `${t('Found a race.')} ${summary}`, emphasis: 'bad' };
  if (countOf('same') === 0) return { text: `${t('No route was checked.')} ${summary}`, emphasis: 'bad' };
  if (uncheckedCount > 0 || refusedPrograms.length > 0)
    return { text: `${t('No race in the checked routes.')} ${summary}`, emphasis: 'heading' };
  return { text: `${t('No race between identical requests.')} ${summary}`, emphasis: 'good' };
}

/** Come after the findings. */
export function duplicationDetails(report: DuplicationReport): readonly Paragraph[] {
  const groups = Map.groupBy(report.routes, ({ verdict, reasonCode }) => reasonCode ?? verdict);
  const list = (key: string, text: string): Paragraph => {
    const routes = groups.get(key as RouteVerdict['verdict']) ?? [];
    return routes.length === 0 ? [] : [{ text }, ...routes.map(({ name }): Line => ({ text: name, kind: 'item' }))];
  };
  return [
    list('race', t('With a race:')),
    list('same', t('Passed: two identical requests did no more harm concurrently than in sequence. Different requests were not combined:')),
    ...Object.entries(uncheckedReasons).map(([code, { text }]) => list(code, t('Not checked. {0}', t(text)))),
    refusalLines(report.refused),
    refusedProgramLines(report.refusedPrograms),
    [...realServerLines(report), ...doubtLines(report.doubts), ...report.missing.map((text) => ({ text }))],
    [{ text: t('Requests were repeated, so the results of tests mean nothing in this run.') }],
  ];
}

function realServerLines({ servers, hasReset }: DuplicationReport): Paragraph {
  const lines = describeServers(servers).map((text) => ({ text }));
  return hasReset || !mayHaveWritten(servers) ? lines : [...lines, withResetAdvice(t('The duplicated writes are not undone.'))];
}

function refusedProgramLines(names: readonly string[]): Paragraph {
  if (names.length === 0) return [];
  const text = t('These programs and addons were blocked, because the search can’t see which hosts they connect to.');
  const items = names.map((name): Line => ({ text: name, kind: 'item' }));
  return [{ text: `${text} To let one run for each copy of a request, add --allow NAME:`, editorText: text, emphasis: 'bad' }, ...items];
}

function refusalLines(refused: readonly RefusedConnection[]): Paragraph {
  if (refused.length === 0) return [];
  const text = t('Connections to other machines were refused, so their requests may have ended early.');
  const nameOf = ({ host, port }: RefusedConnection): string => (port === null ? host : addressOf(host, port));
  return [
    { text: `${text} To let the program reach a host, add --allow HOST:`, editorText: text, emphasis: 'bad' },
    ...refused.map((each): Line => ({ text: nameOf(each), kind: 'item' })),
  ];
}
