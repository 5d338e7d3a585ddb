// A source with its edits applied, and the way back from the resulting code.
//
//     source   a await b                     edit   start   end   codeEnd
//     code     a R(await b)                  R(       2      2       4
//                                            )        9      9      12
//
// It keeps these three numbers and not the edits, of which the packages of a small application have hundreds of thousands with `--deep`.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { type Edit, textOf } from '../../model/source/edits.ts';
import { lineStarts } from '../../model/source/lines.ts';

export class EditedSource {
  readonly source: string;
  readonly code: string;
  readonly #count: number;
  /** By edit: the part of the source that it replaces, and where its text ends in the code. */
  readonly #starts: Int32Array;
  readonly #ends: Int32Array;
  readonly #codeEnds: Int32Array;
  #lineStarts: readonly number[] | undefined;

  /** The site with index `i` gets the id `firstSite + i`. O(code). */
  constructor(source: string, edits: readonly Edit[], firstSite: number) {
    this.source = source;
    this.#count = edits.length;
    this.#starts = new Int32Array(edits.length);
    this.#ends = new Int32Array(edits.length);
    this.#codeEnds = new Int32Array(edits.length);
    let code = '';
    let end = 0;
    for (let index = 0; index < edits.length; index++) {
      const edit = edits[index]!;
      code += source.slice(end, edit.at) + textOf(edit, firstSite);
      end = edit.at + edit.remove;
      this.#starts[index] = edit.at;
      this.#ends[index] = end;
      this.#codeEnds[index] = code.length;
    }
    this.code = code + source.slice(end);
  }

  /** The edits, with ids in place of their placeholders. */
  listEdits(): readonly Edit[] {
    return Array.from(this.#starts, (at, index) => {
      return { at, remove: this.#ends[index]! - at, text: this.code.slice(this.#codeStartOf(index), this.#codeEnds[index]) };
    });
  }

  /** Lines and columns count from 1. */
  isEdited(line: number): boolean {
    return this.#editsBeforeLine(line) < this.#editsBeforeLine(line + 1);
  }

  /** A column in an inserted text maps to the position where it was inserted. */
  originalColumn(line: number, column: number): number {
    if (!this.isEdited(line)) return column;
    const lineStart = this.#startOfLine(line);
    const offset = lineStart + this.#shiftBefore(this.#editsBeforeLine(line)) + column - 1;
    const editsUntilLineEnd = this.#editsBeforeLine(line + 1);
    const next = countBefore(editsUntilLineEnd, (index) => this.#codeEnds[index]! <= offset);
    const isInserted = next < editsUntilLineEnd && this.#codeStartOf(next) <= offset;
    const original = isInserted ? this.#starts[next]! : offset - this.#shiftBefore(next);
    return original - lineStart + 1;
  }

  /**
   * @param text - the text at offset `start` of the code; its types may have been replaced by spaces
   * @returns `text` without the edits; stripped types are not restored
   */
  undoEdits(text: string, start: number): string {
    const end = start + text.length;
    const first = countBefore(this.#count, (index) => this.#codeEnds[index]! <= start);
    let original = '';
    let done = start;
    for (let index = first; index < this.#count && this.#codeStartOf(index) < end; index++) {
      const from = this.#codeStartOf(index);
      if (from >= done) original += text.slice(done - start, from - start) + this.source.slice(this.#starts[index], this.#ends[index]);
      done = this.#codeEnds[index]!;
    }
    // Types after the body of an arrow function leave trailing spaces, which don't belong to the function.
    return (original + text.slice(done - start)).trimEnd();
  }

  /** By how much the edits before this one have made the code longer. */
  #shiftBefore(index: number): number {
    return index === 0 ? 0 : this.#codeEnds[index - 1]! - this.#ends[index - 1]!;
  }

  #codeStartOf(index: number): number {
    return this.#starts[index]! + this.#shiftBefore(index);
  }

  #editsBeforeLine(line: number): number {
    const lineStart = this.#startOfLine(line);
    return countBefore(this.#count, (index) => this.#starts[index]! < lineStart);
  }

  #startOfLine(line: number): number {
    this.#lineStarts ??= lineStarts(this.source);
    return this.#lineStarts[line - 1] ?? Infinity;
  }
}
