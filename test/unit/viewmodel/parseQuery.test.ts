// The query language of the search box.

import { describe, expect, it } from 'vitest';
import { parseQuery } from '../../../src/viewmodel/search/parseQuery.ts';

describe('parseQuery', () => {
  it('reads words in lower case', () => {
    expect(parseQuery('Fetch PAGE')).toMatchObject({ words: ['fetch', 'page'], lanes: [], minNs: -Infinity });
  });
  it('keeps quoted words together, also in a filter and without a closing quote', () => {
    expect(parseQuery('"GET /item/17" lane:"worker 1" "open')).toMatchObject({ words: ['get /item/17', 'open'], lanes: ['worker 1'] });
  });
  it('reads kinds in singular and plural', () => {
    expect(parseQuery('kind:wait kind:messages')).toMatchObject({ kinds: ['wait', 'message'] });
  });
  it.each([
    ['dur:>10ms', 10e6 + 1, Infinity],
    ['dur:>=1.5s', 1.5e9, Infinity],
    ['dur:>2us dur:<5µs', 2_001, 4_999],
    ['≥ 1,5 ms ≤ 1,500 ms', 1.5e6, 1.5e9],
    ['dur:<1min', -Infinity, 60e9 - 1],
  ])('reads the duration limit %s', (text, minNs, maxNs) => {
    expect(parseQuery(text)).toMatchObject({ minNs, maxNs, kinds: ['slice', 'span'] });
  });
  it('explains an invalid filter', () => {
    expect(parseQuery('kind:foo')).toBe('Unknown kind “foo”. Use one of: task, slice, block, wait, message, mark, span, lane.');
    expect(parseQuery('dur:10')).toBe('Invalid duration “10”. Use, for example, > 10 ms or < 2 s.');
  });
  it.each(['fetchPage > 50 ms', 'fetchPage>50ms', '>50ms “fetchPage”'])('finds slow calls for %s', (text) => {
    expect(parseQuery(text)).toMatchObject({ words: ['fetchpage'], minNs: 50e6 + 1, kinds: ['task', 'message', 'span'] });
  });
  it('reads a source location, with or without a column', () => {
    for (const text of ['src/App.ts:12', './src/app.ts:12:7'])
      expect(parseQuery(text)).toMatchObject({ words: [], location: { file: 'src/app.ts', line: 12 } });
  });
  it('reads other colons and angle brackets as parts of words, and ignores an unfinished comparison', () => {
    expect(parseQuery('example.com:80 <anonymous> "app.ts:12" >')).toMatchObject({ words: ['example.com:80', '<anonymous>', 'app.ts:12'] });
  });
});
