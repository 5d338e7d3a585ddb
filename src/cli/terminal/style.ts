// The width, colors and paths of text for an output stream, and texts that fit into it.

import { isAbsolute, relative, sep } from 'node:path';
import { pathInPackage } from '../../model/packageName.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { formatCount } from '../../text/format.ts';
import { type Colors, colorsFor } from './colors.ts';
import { printable, widthOf } from './printable.ts';

export interface TextStyle {
  readonly colors: Colors;
  /** In characters; infinite if the text is not for a terminal. */
  readonly width: number;
  /** Formats the path of a source file, for example relative to the current folder. */
  readonly showPath: (file: string) => string;
}

export const indent = '  ';
const maxWidth = 120;

/** `stream.columns` is 0 on terminals of unknown width. Nothing is shortened or wrapped in a file or pipe. */
export function styleFor(stream: NodeJS.WriteStream): TextStyle {
  const width = stream.isTTY ? Math.max(40, Math.min(maxWidth, stream.columns || maxWidth)) : Number.POSITIVE_INFINITY;
  return { colors: colorsFor(stream), width, showPath };
}

/** Returns a relative path for files in the current folder, and `file` otherwise. Both are printable. */
export function showPath(file: string): string {
  const near = isAbsolute(file) ? relative(process.cwd(), file) : '';
  return printable(near !== '' && near !== '..' && !near.startsWith(`..${sep}`) && !isAbsolute(near) ? near : file);
}

/** `src/server.ts:31`; empty if the location is unknown. */
export function formatLocation(source: SourceLocation | null, style: Pick<TextStyle, 'showPath'>): string {
  return source === null ? '' : `${printable(pathInPackage(source.file) ?? style.showPath(source.file))}:${source.line}`;
}

/** Does not break words that are longer than a line, so that paths remain usable. */
export function wrap(text: string, width: number): readonly string[] {
  return fillLines(text.split(' '), ' ', width);
}

/** Wraps an untrusted text, and indents its lines. */
export function indented(text: string, { width }: TextStyle, depth = 1): readonly string[] {
  return wrap(printable(text), width - depth * indent.length).map((line) => indent.repeat(depth) + line);
}

/** Starts with an empty line and the title, if there is one. Without lines, the section is empty. */
export function textSection(lines: readonly string[], style: TextStyle, title?: string): readonly string[] {
  return lines.length === 0 ? [] : ['', ...(title === undefined ? [] : [style.colors.heading(indent + title)]), ...lines];
}

/** `… and 3 more`, followed by `suffix`. There is no line if nothing is left out. */
export function moreLines(count: number, { colors }: TextStyle, suffix = ''): readonly string[] {
  return count > 0 ? [colors.dim(`${indent}… and ${formatCount(count)} more${suffix}`)] : [];
}

/** Puts as many texts into each line as fit. */
export function fillLines(texts: readonly string[], separator: string, width: number): readonly string[] {
  const lines: string[] = [];
  for (const text of texts) {
    const last = lines.at(-1);
    if (last !== undefined && widthOf(last) + separator.length + widthOf(text) <= width) lines[lines.length - 1] = last + separator + text;
    else lines.push(text);
  }
  return lines;
}
