// Finds the line and the column of an offset. The parser's own locations would be half of the memory of a syntax tree.

import { countBefore } from '../model/columns/binarySearch.ts';
import { lineStarts } from '../model/source/lines.ts';

export interface Position {
  /** From 1. */
  readonly line: number;
  /** From 1, in UTF-16 units. */
  readonly column: number;
}

export class LineIndex {
  readonly #starts: readonly number[];

  constructor(source: string) {
    this.#starts = lineStarts(source);
  }

  /** O(log lines). */
  lineAt(offset: number): number {
    return countBefore(this.#starts.length, (at) => this.#starts[at]! <= offset);
  }

  positionAt(offset: number): Position {
    const line = this.lineAt(offset);
    return { line, column: offset - this.#starts[line - 1]! + 1 };
  }
}
