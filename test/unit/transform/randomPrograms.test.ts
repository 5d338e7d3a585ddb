// Properties of edits and probes on random programs.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { applyEdits, textOf } from '../../../src/model/source/edits.ts';
import { instrument, transformed } from './instrument.ts';
import { program } from './randomProgram.ts';
import { createTaskModel, runProgram } from './taskModel.ts';

const javascript = { fileName: 'program.mjs', format: 'module', typescript: false } as const;
const inFunction = (body: string): string => `async function main() {${body}}`;

describe('transform, for the edits of a random program', () => {
  it('property: returns ordered ASCII edits that preserve all line breaks @variant', async () => {
    await fc.assert(
      fc.property(program, (body) => {
        const source = inFunction(body);
        let end = -1;
        for (const edit of transformed(source, javascript)!.edits) {
          expect(edit.at).toBeGreaterThan(end);
          end = edit.at + edit.remove;
          expect(source.slice(edit.at, end) + edit.text).not.toMatch(/[\n\r\u2028\u2029]|[^\p{ASCII}]/u);
        }
        expect(end).toBeLessThanOrEqual(source.length);
      }),
    );
  });

  it('property: returns edits that can be undone', async () => {
    await fc.assert(
      fc.property(program, (body) => {
        const source = inFunction(body);
        const { edits } = transformed(source, javascript)!;
        let code = applyEdits(source, edits, 1);
        for (const edit of [...edits].reverse()) {
          const at = edit.at + edits.reduce((sum, other) => (other.at < edit.at ? sum + textOf(other, 1).length - other.remove : sum), 0);
          code = code.slice(0, at) + source.slice(edit.at, edit.at + edit.remove) + code.slice(at + textOf(edit, 1).length);
        }
        expect(code).toBe(source);
      }),
    );
  });
});

describe('transform, for a random program', () => {
  it('property: preserves its output @variant', async () => {
    await fc.assert(
      fc.property(program, async (body) => {
        const source = inFunction(body);
        const plain = await runProgram(source, null);
        expect(await runProgram(instrument(source, javascript), createTaskModel())).toEqual(plain);
      }),
    );
  });

  it('property: inserts a probe wherever the running task changes @variant', async () => {
    await fc.assert(
      fc.property(program, async (body) => {
        const model = createTaskModel();
        await runProgram(instrument(inFunction(body), javascript), model);
        expect(model.mistakes).toEqual([]);
      }),
    );
  });
});
