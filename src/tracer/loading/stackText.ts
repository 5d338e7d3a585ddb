// Reads the frames from the text of a stack. The text also contains the message of the error, which can be long and untrusted.

import type { Frame } from './stackCorrector.ts';

/** Maximum length of the text in which a frame is searched, in UTF-16 units. */
const maxFramesLength = 20_000;
const framePrefix = '    at ';

/** Returns the index in `stack` after the message; undefined if unknown, for example because the program has changed the message. */
export function findMessageEnd(stack: string, error: object): number | undefined {
  const message: unknown = Object.getOwnPropertyDescriptor(error, 'message')?.value;
  const start = stack.indexOf(': ') + 2;
  return typeof message === 'string' && stack.startsWith(message, start) ? start + message.length : undefined;
}

/** Returns a text of limited length that contains the first frames. */
export function framesTextOf(stack: string, messageEnd = 0): string {
  return stack.slice(messageEnd, messageEnd + maxFramesLength);
}

/** Reads lines such as `    at load (file:///app/main.ts:3:9)`. */
export function parseFrames(framesText: string): readonly Frame[] {
  return framesText.split('\n').flatMap((text) => {
    const position = /:(\d{1,9}):(\d{1,9})\)?$/.exec(text);
    if (position === null || !text.startsWith(framePrefix)) return [];
    const scriptStart = text.endsWith(')') ? text.indexOf(' (') + 2 : framePrefix.length;
    const script = copyText(text.slice(scriptStart, position.index).replace(/^async /, ''));
    const name = text.endsWith(')') ? text.slice(framePrefix.length, scriptStart - 2) : '';
    return [{ script, name, line: Number(position[1]), column: Number(position[2]) }];
  });
}

/** Reads the excerpt that Node.js puts before the stack if a file does not compile or link: `/app/main.js:3`, code, and a caret. */
export function parseSyntaxErrorExcerpt(stack: string): readonly Frame[] {
  const found = /^((?:file:|\/|\w:\\).*):(\d{1,9})\n(?:.*\n){1,3}?([ \t]*)\^+\n(?:.*\n){0,3}SyntaxError\b/.exec(framesTextOf(stack));
  return found === null ? [] : [{ script: copyText(found[1]!), name: '', line: Number(found[2]), column: found[3]!.length + 1 }];
}

/** In V8, a slice keeps the whole string in memory. A concatenation is copied when it is sliced. */
function copyText(text: string): string {
  return ` ${text}`.slice(1);
}
