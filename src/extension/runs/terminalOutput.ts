// Decides from a program's output whether its terminal is worth the room that it takes.

import { stripVTControlCharacters } from 'node:util';

export interface PrintedOutput {
  /** Empty if nothing was printed. */
  readonly lastLine: string;
  readonly hasSeveralLines: boolean;
  /** Whether the last line lacks its end, as a prompt does. */
  readonly isUnfinished: boolean;
}

/** @param data - what the program has written to its terminal so far, with escape sequences. Blank lines don't count. */
export function classifyOutput(data: string): PrintedOutput {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: Node.js strips only some of the commands of a terminal.
  const lines = stripVTControlCharacters(data.replaceAll(/\u001b\].*?(?:\u0007|\u001b\\)/g, '')).split('\n');
  const printed = lines.map((line) => line.trim()).filter((line) => line !== '');
  return { lastLine: printed.at(-1) ?? '', hasSeveralLines: printed.length > 1, isUnfinished: lines.at(-1)?.trim() !== '' };
}
