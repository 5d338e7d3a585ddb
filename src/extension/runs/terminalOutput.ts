// Decides from a program's output whether its terminal is worth the room that it takes.

import { stripVTControlCharacters } from 'node:util';

export interface PrintedOutput {
  /** Empty if nothing was printed. */
  readonly lastLine: string;
  readonly hasSeveralLines: boolean;
  /** Whether the last line lacks its end, as a prompt does. */
  readonly isUnfinished: boolean;
}

/** Erases the whole line, or moves to its start and erases the rest. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: These are commands of a terminal.
const erasure = /\u001b\[2K|(?:\r|\u001b\[[01]?G)\u001b\[0?[KJ]/;
/** A frame of a spinner, such as npm's, asks for no input however long it stays. */
const spinner = /^\p{Script=Braille}$/u;

/** @param data - what the program has written to its terminal so far, with escape sequences. Blank lines don't count. */
export function classifyOutput(data: string): PrintedOutput {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: Node.js strips only some of the commands of a terminal.
  const withoutCommands = data.replaceAll(/\u001b\].*?(?:\u0007|\u001b\\)/g, '');
  const lines = withoutCommands.split('\n').map((line) => stripVTControlCharacters(line.split(erasure).at(-1)!).replace(spinner, ''));
  const printed = lines.map((line) => line.trim()).filter((line) => line !== '');
  return { lastLine: printed.at(-1) ?? '', hasSeveralLines: printed.length > 1, isUnfinished: lines.at(-1)?.trim() !== '' };
}
