// The report of `explore --duplicate`, as lines.

import { type DuplicationReport, type RouteVerdict, uncheckedReasons } from '../model/schedule/duplicationReport.ts';
import { formatCount } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { realActionLines, refusalParagraphs } from './guardedRuns.ts';
import type { Line, Paragraph } from './reportLines.ts';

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
    return routes.length === 0 ? [] : [{ text }, ...routes.flatMap(routeLines)];
  };
  return [
    list('race', t('With a race:')),
    list('same', t('Passed: two identical requests did no more harm concurrently than in sequence. Different requests were not combined:')),
    ...Object.entries(uncheckedReasons).map(([code, { text }]) => list(code, t('Not checked. {0}', t(text)))),
    ...refusalParagraphs(report),
    [...realActionLines(report, t('The duplicated writes are not undone.')), ...report.missing.map((text) => ({ text }))],
    [{ text: t('Requests were repeated, so the results of tests mean nothing in this run.') }],
  ];
}

function routeLines({ name, repeats = [] }: RouteVerdict): readonly Line[] {
  const ofEffects = repeats.map(({ message, place }): Line => ({ text: t('{0} repeated {1}', name, message), place, kind: 'item' }));
  return [{ text: name, kind: 'item' }, ...ofEffects];
}
