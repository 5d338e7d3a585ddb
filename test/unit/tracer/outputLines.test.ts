// The lines that are recorded of a program's output.

import { serialize } from 'node:v8';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { textLimit } from '../../../src/model/contract/launch.ts';
import { maskSecrets } from '../../../src/model/texts/secrets.ts';
import { OutputLines, visibleStart } from '../../../src/tracer/features/marks/outputLines.ts';

const into = (lines) => ({ findSite: () => 0, recordLine: (text) => lines.push(text), recordsParts: true });

it('colors do not count towards the length of a line, also if a write ends within one', () => {
  const sentence = 'All 24 checks passed, server is ready';
  const colored = Array.from(sentence, (letter) => `\x1b[38;2;100;120;200m${letter}\x1b[39m`).join('');
  const marks: string[] = [];
  const lines = new OutputLines({} as never, into(marks));
  for (const chunk of [`${colored}\n`, colored.slice(0, 485), `${colored.slice(485)}\n`]) lines.add(chunk, undefined);
  expect(marks).toEqual([sentence, sentence]);
});

const codes = ['\x1b[38;2;1;2;3m', '\x1b[2K', '\x1b]8;;http://example.test/a\x07', '\x1b]8;;\x1b\\', '\x1bPq#0\x1b\\', '\x1b(B', '\x1b7'];

it('has the visible text, wherever the escape codes of a terminal are', async () => {
  const parts = fc.array(fc.tuple(fc.string({ maxLength: 60, size: 'max' }), fc.constantFrom(...codes)), { maxLength: 12 });
  await fc.assert(
    fc.property(parts, (pairs) => {
      const visible = pairs.map(([text]) => text).join('');
      expect(visibleStart(pairs.flat().join(''))).toBe(maskSecrets(visible).slice(0, textLimit));
    }),
  );
});

it('the parts of a line have no more text than the line', () => {
  const parts: string[] = [];
  const recorder = { isFollowing: true, observe: (_kind, _site, { text }) => parts.push(text) };
  const lines = new OutputLines(recorder as never, into([]));
  for (const chunk of [...'.'.repeat(2 * textLimit), 'end\nnext']) lines.add(chunk, undefined);
  expect(parts.join('')).toBe(`${'.'.repeat(textLimit)}next`);
});

it('a serialized value of V8, as a test file sends to its runner, is no output', () => {
  const marks: string[] = [];
  const lines = new OutputLines({} as never, into(marks));
  for (const chunk of [serialize({ type: 'test:pass', name: 'two\nlines' }), Buffer.from('año\n')]) lines.add(chunk, undefined);
  expect(marks).toEqual(['año']);
});
