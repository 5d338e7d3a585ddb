// The lines of a report of `explore` or `replay`, for a terminal or as Markdown.

import { quoteForShell } from '../../host/system/quoteForShell.ts';
import type { FoundFailure } from '../../model/schedule/report.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { joinBlocks, markdownCode, markdownPlace, markdownText } from '../output/markdownText.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, showPath, type TextStyle, wrap } from '../terminal/style.ts';

/** A sentence, which may end with a place or with something to type. */
export interface Line {
  readonly text: string;
  readonly emphasis?: 'good' | 'bad' | 'heading';
  readonly isItem?: boolean;
  readonly place?: SourceLocation | null;
  readonly code?: string;
}

export type Paragraph = readonly Line[];

const maxTokens = 300;

export function linesAsText(paragraphs: readonly Paragraph[], style: TextStyle): string {
  const format = ({ text, emphasis, isItem, place = null, code }: Line): string => {
    const lines = wrap(printable(text), style.width - indent.length).map((line) =>
      emphasis === undefined ? line : style.colors[emphasis](line),
    );
    const prefix = isItem ? indent : '';
    const ending = code === undefined ? style.colors.dim(formatLocation(place, style)) : printable(code);
    return prefix + lines.join(`\n${prefix}`) + (code === undefined && place === null ? '' : ` ${ending}`);
  };
  return joinBlocks(...paragraphs.map((lines) => lines.map(format).join('\n')));
}

export function linesAsMarkdown(paragraphs: readonly Paragraph[]): string {
  const format = ({ text, emphasis, isItem, place = null, code }: Line): string => {
    const escaped = markdownText(text, maxTokens);
    const ending = code === undefined ? markdownPlace(place) : ` ${markdownCode(code, maxTokens)}`;
    return `${isItem ? '- ' : ''}${emphasis === undefined ? escaped : `**${escaped}**`}${ending}`;
  };
  return joinBlocks(...paragraphs.map((lines) => lines.map(format).join('\n')));
}

export function nextSteps({ file, timelines }: Pick<FoundFailure, 'file' | 'timelines'>): Paragraph {
  const paths = [timelines?.passing, timelines?.failing].map((path) => path && quoteForShell(showPath(path)));
  return [
    { text: 'Replay it:', isItem: true, code: `trace-concurrency replay ${quoteForShell(showPath(file))}` },
    ...(timelines === null ? [] : [{ text: 'Timeline:', isItem: true, code: showPath(timelines.html) }]),
    ...(paths[0] ? [{ text: 'Compare:', isItem: true, code: `trace-concurrency diff ${paths.join(' ')}` }] : []),
  ];
}
