// Mapping instrumented source back to the original: columns, and the text of functions.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { columnEditsOf, originalColumn } from '../../../../src/model/source/columnEdits.ts';
import { applyEdits, type Edit } from '../../../../src/model/source/edits.ts';
import { lineStarts } from '../../../../src/model/source/lines.ts';
import { EditedSource } from '../../../../src/tracer/loading/editedSource.ts';

interface Edited {
  readonly source: string;
  readonly edits: readonly Edit[];
  readonly firstSite: number;
}

/** Original text is in lower case, inserted text in upper case. No edit contains a line break. */
const edited: fc.Arbitrary<Edited> = fc
  .record({
    words: fc.array(
      fc.record({
        kept: fc.stringMatching(/^[a-z ]{0,5}[\n\r]?$/),
        cut: fc.stringMatching(/^[a-z]{0,3}$/),
        text: fc.stringMatching(/^[A-Z\0]{0,6}$/),
      }),
      { maxLength: 12 },
    ),
    tail: fc.stringMatching(/^[a-z\n]{0,8}$/),
    firstSite: fc.integer({ min: 1, max: 2_000_000 }),
  })
  .map(({ words, tail, firstSite }) => {
    let source = '';
    let sites = 0;
    const edits: Edit[] = [];
    for (const { kept, cut, text } of words) {
      source += `${kept}.`;
      const numbers = [...text].filter((unit) => unit === '\0').map(() => sites++);
      edits.push({ at: source.length, remove: cut.length, text, ...(numbers.length > 0 ? { sites: numbers } : {}) });
      source += cut;
    }
    return { source: `${source}.${tail}`, edits, firstSite };
  });

describe('undoEdits', () => {
  it('property: restores a whole file', async () => {
    await fc.assert(
      fc.property(edited, ({ source, edits, firstSite }) => {
        expect(new EditedSource(source, edits, firstSite).undoEdits(applyEdits(source, edits, firstSite), 0)).toBe(source.trimEnd());
      }),
    );
  });

  it('property: restores any part of a file', async () => {
    await fc.assert(
      fc.property(edited, fc.nat(), fc.nat(), ({ source, edits, firstSite }, first, second) => {
        const code = applyEdits(source, edits, firstSite);
        // There is a dot next to every edit, and none inside.
        const places = [...source.matchAll(/\./g)].map(({ index }) => index);
        const inCode = [...code.matchAll(/\./g)].map(({ index }) => index);
        const [from, to] = [first % places.length, second % places.length].sort((a, b) => a - b);
        const text = code.slice(inCode[from], inCode[to] + 1);
        expect(new EditedSource(source, edits, firstSite).undoEdits(text, inCode[from])).toBe(source.slice(places[from], places[to] + 1));
      }),
    );
  });

  it('keeps other changes that Node made, and stops at the end of the function', () => {
    const source = 'const f = async (x: T) => x as T;';
    const edits = [
      { at: 26, remove: 0, text: '{try{return ' },
      { at: 32, remove: 0, text: '}finally{}}' },
    ];
    const stripped = 'async (x   ) => {try{return x     }finally{}}';
    expect(new EditedSource(source, edits, 1).undoEdits(stripped, 10)).toBe('async (x   ) => x');
  });
});

describe('originalColumn', () => {
  it('property: restores the line and column of every original position', async () => {
    await fc.assert(
      fc.property(edited, ({ source, edits, firstSite }) => {
        const code = applyEdits(source, edits, firstSite);
        const columns = columnEditsOf(source, edits, firstSite);
        const position = (text: string, offset: number): readonly [number, number] => {
          const starts = lineStarts(text);
          const line = starts.findLastIndex((start) => start <= offset);
          return [line + 1, offset - starts[line] + 1];
        };
        const inCode = [...code.matchAll(/\./g)].map(({ index }) => position(code, index));
        const inSource = [...source.matchAll(/\./g)].map(({ index }) => position(source, index));
        expect(inCode.map(([line, column]) => [line, originalColumn(columns, line, column)])).toEqual(inSource);
      }),
    );
  });

  it('property: is the same for the tracer and for a debugger', async () => {
    await fc.assert(
      fc.property(edited, fc.nat(4), fc.nat(40), ({ source, edits, firstSite }, line, offset) => {
        const file = new EditedSource(source, edits, firstSite);
        const columns = columnEditsOf(source, edits, firstSite);
        expect(columnEditsOf(source, file.listEdits(), firstSite)).toEqual(columns);
        expect(file.isEdited(line)).toBe(line in columns);
        expect(file.originalColumn(line, offset + 1)).toBe(originalColumn(columns, line, offset + 1));
      }),
    );
  });

  it('maps inserted text to the position where it was inserted', () => {
    const columns = columnEditsOf('ab', [{ at: 1, remove: 0, text: 'XYZ' }], 1);
    expect([1, 2, 3, 4, 5, 6].map((column) => originalColumn(columns, 1, column))).toEqual([1, 2, 2, 2, 2, 3]);
  });
});
