// The HTML page with the report of a run whose requests were duplicated.

import type { DuplicationReport } from '../../model/schedule/duplicationReport.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { duplicationDetails, duplicationHeadline } from '../../report/duplicateSearch.ts';
import type { Line } from '../../report/reportLines.ts';
import { t } from '../../text/translate.ts';
import { button, linesAsHtml, link, pageOf, text } from '../explore/pageParts.ts';
import type { Program } from '../program.ts';

/** The JSON of the command line. */
export interface ReportWithRaces extends DuplicationReport {
  readonly findings: readonly { readonly message: string; readonly place: SourceLocation | null }[];
}

export interface Duplication {
  readonly program: Program;
  readonly allowedHosts: readonly string[];
  readonly report: ReportWithRaces;
}

/** The page can run no other commands. */
export const duplicationPageCommands = ['duplicateAgain', 'showRaceSource'] as const;

export function duplicationPage({ report }: Duplication, title: string, language: string): string {
  const races = report.findings.map(({ message, place }, at): Line => ({ text: message, kind: 'item', ...(place && { storyIndex: at }) }));
  const paragraphs = [[duplicationHeadline(report, races.length)], races, ...duplicationDetails(report)];
  return pageOf(language, [
    text('h1', title),
    ...linesAsHtml(paragraphs, (label, at) => link('showRaceSource', label, [at])),
    button('duplicateAgain', t('Duplicate Again…')),
  ]);
}
