// The lines that are recorded of a program's output.

import { expect, it } from 'vitest';
import { OutputLines } from '../../../src/tracer/marks/outputLines.ts';

it('colors do not count towards the length of a line, also if a write ends within one', () => {
  const sentence = 'All 24 checks passed, server is ready';
  const colored = Array.from(sentence, (letter) => `\x1b[38;2;100;120;200m${letter}\x1b[39m`).join('');
  const marks: string[] = [];
  const lines = new OutputLines({ mark: (_kind: number, text: string) => marks.push(text) } as never, 'stdout');
  for (const chunk of [`${colored}\n`, colored.slice(0, 485), `${colored.slice(485)}\n`]) lines.add(chunk, undefined);
  expect(marks).toEqual([sentence, sentence]);
});
