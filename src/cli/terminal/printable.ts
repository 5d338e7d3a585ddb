// Makes text safe for a terminal, and shortens it. Names in traces, of files and in arguments may contain escape sequences.

import { eastAsianWidth } from 'get-east-asian-width';

const unsafe = /[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/** Replaces control characters, line breaks and characters that change the writing direction. */
export function printable(text: string): string {
  return text.replaceAll(unsafe, '\ufffd');
}

/** Returns JSON with these characters escaped: on one line, or indented by `indent` spaces. */
export function printableJson(value: unknown, indent = 0): string {
  const escapeCharacter = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  // JSON contains line breaks only between its parts.
  return JSON.stringify(value, null, indent).replaceAll(unsafe, (character) =>
    character === '\n' ? character : escapeCharacter(character),
  );
}

/** Shortens `text` to `width` columns by replacing its end with an ellipsis. */
export function cutEnd(text: string, width: number): string {
  return widthOf(text) <= width ? text : `${thoseThatFit([...text], width - 1).join('')}…`;
}

/** Shortens `text` to `width` columns by replacing its start with an ellipsis. For paths, whose end matters more. */
export function cutStart(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  const fromEnd = thoseThatFit([...text].reverse(), width - 1);
  return `…${fromEnd.reverse().join('')}`;
}

function thoseThatFit(characters: readonly string[], width: number): string[] {
  let used = 0;
  const end = characters.findIndex((character) => {
    used += widthOf(character);
    return used > width;
  });
  return characters.slice(0, end);
}

/** In columns of a terminal: two for a wide character, and none for an accent that combines with its letter. */
export function widthOf(text: string): number {
  let width = 0;
  for (const character of text.replaceAll(/[\p{Mn}\p{Cf}]/gu, '')) width += eastAsianWidth(character.codePointAt(0)!);
  return width;
}
