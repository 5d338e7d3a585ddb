// Makes text safe for a terminal, and shortens it. Names in traces, of files and in arguments may contain escape sequences.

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

/** Shortens `text` to `width` characters by replacing its end with an ellipsis. */
export function cutEnd(text: string, width: number): string {
  const characters = [...text];
  return characters.length <= width ? text : `${characters.slice(0, Math.max(0, width - 1)).join('')}…`;
}

/** Shortens `text` to `width` characters by replacing its start with an ellipsis. For paths, whose end matters more. */
export function cutStart(text: string, width: number): string {
  const characters = [...text];
  return characters.length <= width ? text : `…${characters.slice(characters.length - Math.max(0, width - 1)).join('')}`;
}

export function widthOf(text: string): number {
  return [...text].length;
}
