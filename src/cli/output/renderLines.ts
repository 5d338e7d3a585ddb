// Renders the lines of a report for a terminal, or as Markdown.

import { dirname } from 'node:path';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Line, Paragraph } from '../../report/reportLines.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, indent, type TextStyle, wrap } from '../terminal/style.ts';
import { joinBlocks, markdownCode, markdownPlace, markdownText } from './markdownText.ts';

const maxTokens = 300;

export function linesAsText(paragraphs: readonly Paragraph[], style: TextStyle): string {
  return joinLines(paragraphs, ({ text, emphasis, kind, code }, place) => {
    const lines = wrap(printable(text), style.width - indent.length).map((line) =>
      emphasis === undefined ? line : style.colors[emphasis](line),
    );
    const prefix = kind === undefined ? '' : indent;
    const ending = code === undefined ? style.colors.dim(formatLocation(place, style)) : printable(code);
    return prefix + lines.join(`\n${prefix}`) + (code === undefined && place === null ? '' : ` ${ending}`);
  });
}

export function linesAsMarkdown(paragraphs: readonly Paragraph[]): string {
  return joinLines(paragraphs, ({ text, emphasis, kind, code }, place) => {
    const escaped = markdownText(text, maxTokens);
    const ending = code === undefined ? markdownPlace(place) : ` ${markdownCode(code, maxTokens)}`;
    return `${kind === undefined ? '' : '- '}${emphasis === undefined ? escaped : `**${escaped}**`}${ending}`;
  });
}

function joinLines(paragraphs: readonly Paragraph[], format: (line: Line, place: SourceLocation | null) => string): string {
  const placeOf = ({ place = null, namesPlace }: Line): SourceLocation | null =>
    namesPlace && place !== null && dirname(place.file) === process.cwd() ? null : place;
  const formatted = paragraphs.map((lines) => lines.filter(({ text }) => text !== '').map((line) => format(line, placeOf(line))));
  return joinBlocks(...formatted.map((lines) => lines.join('\n')));
}
