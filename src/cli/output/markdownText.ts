// Converts untrusted texts to Markdown of limited size, in which they can't become links, images, HTML, mentions or hidden text.

import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import { printable } from '../terminal/printable.ts';
import { formatLocation, showPath } from '../terminal/style.ts';
import { shorten } from './tokenBudget.ts';

const maxPlaceTokens = 120;

/** Also replaces lone surrogates, and characters that a model reads but a user can't see. */
export function visible(text: string): string {
  return printable(text).replaceAll(/[\p{Default_Ignorable_Code_Point}\p{Cs}]/gu, '\ufffd');
}

export function markdownText(text: string, maxTokens: number): string {
  return shorten(text, maxTokens, (part) =>
    visible(part.replaceAll(/\s+/g, ' '))
      .replaceAll(/[\\`*_[\]<>#|~&$]/g, '\\$&')
      .replaceAll('://', '&#58;//')
      .replaceAll(/(www)\./gi, '$1&#46;')
      .replaceAll('@', '@&#8203;'),
  );
}

export function markdownCode(text: string, maxTokens: number): string {
  return `\`${shorten(text, maxTokens, (part) => visible(part).replaceAll('`', '\ufffd'))}\``;
}

/** Starts with a space; empty if the place is unknown. */
export function markdownPlace(place: SourceLocation | null): string {
  return place === null ? '' : ` ${markdownCode(formatLocation(place, { showPath }), maxPlaceTokens)}`;
}

/** Skips empty blocks. */
export function joinBlocks(...blocks: readonly string[]): string {
  return blocks.filter((block) => block !== '').join('\n\n');
}

/** Empty if `body` is. */
export function markdownSection(title: string, body: string): string {
  return body === '' ? '' : `${title}:\n${body}`;
}
