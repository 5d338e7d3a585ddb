// Which errors of an import offer to change the parser.

import { expect, it } from 'vitest';
import { mayNeedParser } from '../../../src/extension/runs/mayNeedParser.ts';

it.each([
  ['a.json', 'found a CPU profile of V8', false],
  ['a.jsonl', 'if its lines have vector clocks, give --parser', true],
  ['a.log', 'expected event 2 of "a"', true],
])('for %s and the error “%s”, a parser is offered: %s', (path, error, isOffered) => {
  expect(mayNeedParser(path, error)).toBe(isOffered);
});
