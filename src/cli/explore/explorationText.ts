// Formats the result of an exploration, for a terminal or as Markdown.

import { quoteForShell } from '../../host/system/quoteForShell.ts';
import type { DecidingEvent, ExplorationReport, FoundFailure } from '../../model/schedule/report.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { formatCount, formatDuration, formatQuantity } from '../../text/format.ts';
import { translateText } from '../../text/translate.ts';
import { joinBlocks, markdownCode, markdownPlace, markdownText } from '../output/markdownText.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, showPath, type TextStyle, wrap } from '../terminal/style.ts';

/** A sentence, which may end with a place or with something to type. */
interface Line {
  readonly text: string;
  readonly emphasis?: 'good' | 'bad' | 'heading';
  readonly isItem?: boolean;
  readonly place?: SourceLocation | null;
  readonly code?: string;
}

type Paragraph = readonly Line[];

const maxTokens = 300;

export function explorationText(report: ExplorationReport, style: TextStyle): string {
  const format = ({ text, emphasis, isItem, place = null, code }: Line): string => {
    const lines = wrap(printable(text), style.width - indent.length).map((line) =>
      emphasis === undefined ? line : style.colors[emphasis](line),
    );
    const prefix = isItem ? indent : '';
    const ending = code === undefined ? style.colors.dim(formatLocation(place, style)) : printable(code);
    return prefix + lines.join(`\n${prefix}`) + (code === undefined && place === null ? '' : ` ${ending}`);
  };
  return joinBlocks(...paragraphsOf(report).map((lines) => lines.map(format).join('\n')));
}

export function explorationMarkdown(report: ExplorationReport): string {
  const format = ({ text, emphasis, isItem, place = null, code }: Line): string => {
    const escaped = markdownText(text, maxTokens);
    const ending = code === undefined ? markdownPlace(place) : ` ${markdownCode(code, maxTokens)}`;
    return `${isItem ? '- ' : ''}${emphasis === undefined ? escaped : `**${escaped}**`}${ending}`;
  };
  return joinBlocks(...paragraphsOf(report).map((lines) => lines.map(format).join('\n')));
}

function paragraphsOf(report: ExplorationReport): readonly Paragraph[] {
  const schedules = formatQuantity(report.runs, 'schedule');
  const duration = formatDuration(report.durationMs * 1e6);
  switch (report.kind) {
    case 'failure': {
      const canceled = report.isCanceled && report.failure.story.order === null ? ' Canceled before its cause was found.' : '';
      return failureParagraphs(report.failure, `Found a failure in ${schedules} (seed ${report.failure.seed}, ${duration}).${canceled}`);
    }
    case 'alwaysFails':
      return [
        [
          { text: `It failed every time, in ${schedules} (${duration}).`, emphasis: 'bad' },
          { text: report.error, isItem: true },
        ],
        report.isCanceled ? [] : [{ text: report.passesUnscheduled ? passesUnscheduled : failsUnscheduled }],
      ];
    case 'noFailure': {
      if (report.runs === 0) return [[{ text: `Canceled during the first run (${duration}). If it hangs, set a --timeout.` }]];
      const result = report.unconfirmed === 0 ? 'No failure' : 'No repeatable failure';
      const text = `${report.isCanceled ? 'Canceled. ' : ''}${result} in ${schedules} (${formatQuantity(report.orders, 'different order')}, ${duration}).`;
      const unconfirmed = `${formatCount(report.unconfirmed)} of them failed, but not again in the same order. Something else varies, such as a shared port, another process or node:crypto.`;
      return [
        [{ text, emphasis: report.unconfirmed === 0 ? 'good' : 'heading' }],
        report.error === null ? [] : [{ text: unconfirmed }, { text: report.error, isItem: true }],
        report.orders === 1 && report.runs > 2
          ? [{ text: 'No timers or I/O overlap in this command, so there was no other order to try.' }]
          : [],
      ];
    }
  }
}

const failsUnscheduled =
  'It also fails without the scheduler, so the order is probably not the reason. If it needs Git or its own folder, use --in-place.';
const passesUnscheduled = 'It passes without the scheduler. It may depend on real time, such as the duration of a computation.';

function failureParagraphs({ error, story, file, timelines }: FoundFailure, headline: string): readonly Paragraph[] {
  const item = (label: string, { text, place }: DecidingEvent): Line => ({ text: label + translateText(text), isItem: true, place });
  const places = story.order?.flatMap(({ place }, index) =>
    place === null ? [] : [{ text: index === 0 ? 'First:' : 'Second:', isItem: true, place }],
  );
  const paths = [timelines?.passing, timelines?.failing].map((path) => path && quoteForShell(showPath(path)));
  return [
    [
      { text: headline, emphasis: 'bad' },
      { text: error, isItem: true },
    ],
    [{ text: translateText(story.sentence), emphasis: 'heading' }, ...(places ?? [])],
    story.delays.length === 0
      ? []
      : [{ text: 'This is enough to cause that:' }, ...story.delays.map((delay) => item('', { ...delay, place: null }))],
    [
      { text: 'Replay it:', isItem: true, code: `trace-concurrency replay ${quoteForShell(showPath(file))}` },
      ...(timelines === null ? [] : [{ text: 'Timeline:', isItem: true, code: showPath(timelines.html) }]),
      ...(paths[0] ? [{ text: 'Compare:', isItem: true, code: `trace-concurrency diff ${paths.join(' ')}` }] : []),
    ],
  ];
}
