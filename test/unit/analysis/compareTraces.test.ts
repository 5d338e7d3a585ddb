// Comparing two runs: what counts as a difference, and what only follows from one.

import { describe, expect, it } from 'vitest';
import { compareTraces } from '../../../src/analysis/diff/compareTraces.ts';
import { nameOfRunSteps } from '../../../src/analysis/diff/describeStep.ts';
import { translateText } from '../../../src/text/translate.ts';
import { traceFromText } from '../../support/traceFromText.ts';

function compare(a: string, b: string, damage: string | null = null, ignoredRules: readonly string[] = []): readonly string[] {
  const load = (drawing: string) => traceFromText(`main: ${drawing} exit`, { atNs: 1e9, code: 0, signal: null });
  const { differences, missing } = compareTraces({ trace: load(a), damage: null }, { trace: load(b), damage }, ignoredRules);
  return [...differences.map(({ message }) => message), ...missing].map(translateText);
}

const finish = (name: string): string => `resume(${name}) exit(${name}) settle(${name})`;
const both = 'enter(f) await(f) enter(g) await(g)';
const returning = `enter(f) enter(g) await(g) await(f,g) ${finish('g')} ${finish('f')}`;

describe('a comparison', () => {
  it('finds no difference if only the times and the callbacks of libraries differ', () => {
    const noise = 'init(t,Timeout) before(t) after(t)';
    expect(compare(`${both} ${finish('f')} ${finish('g')}`, `${both} ${noise} ${finish('f')}     ${finish('g')}`)).toEqual([]);
  });

  it('omits the findings of ignored rules', () => {
    const hanging = 'enter(f) await(f)';
    expect(compare('', hanging).join()).toContain('never settled');
    expect(compare('', hanging, null, ['never-settled']).join()).not.toContain('never settled');
  });

  it('reports a swap once, without the steps that it has reordered', () => {
    const f = 'resume(f) enter(h) exit(h) settle(h) exit(f) settle(f)';
    expect(compare(`${both} ${f} ${finish('g')}`, `${both} ${finish('g')} ${f}`)).toEqual([
      'In A, f resumed at app.ts:2 before g resumed at app.ts:12. In B, the order was reversed.',
    ]);
  });

  it('quotes only the lines that a run has printed, if lines with other numbers have swapped', () => {
    expect(compare('ann1 bob', 'bob ann2')).toEqual([
      'A printed "ann1", and B printed "ann2".',
      'In A, "ann1" was printed before "bob" was printed. In B, "bob" was printed before "ann2" was printed.',
    ]);
  });

  it.each([
    ['in another order', 'one two', 'two one', 'The same lines came in another order: line 1 is "one" in A, and "two" in B.'],
    ['more often', 'one one', 'one', 'A printed "one" more often than B.'],
    ['while the other trace has no output', '', 'one two', 'B printed "one". A has no recorded output.'],
  ])('starts with a line that was printed %s', (_, a, b, message) => {
    expect(compare(a, b)[0]).toBe(message);
  });

  it('reports a timer that fired before it could be cancelled', () => {
    const start = 'enter(f) call(setTimeout) init(t,Timeout) await(f)';
    expect(compare(`${start} resume(f) cancel(t) exit(f) settle(f)`, `${start} before(t) after(t) ${finish('f')}`)).toEqual([
      'In B, the setTimeout callback at app.ts:3 ran before f resumed at app.ts:2. In A, only the second of these happened.',
    ]);
  });

  it('reports a call in only one run, without what it did', () => {
    expect(compare('', returning)).toEqual(['Only in B: f at app.ts:1 was called.']);
  });

  it('does not report a call that a damaged trace lacks', () => {
    expect(compare('enter(f) exit(f) settle(f)', '', 'truncated')).toEqual([
      'B is damaged, and was compared up to the damage: truncated',
      'Events that only one run contains are not listed.',
    ]);
  });

  it('reports the call that threw, without the caller that passed the error on', () => {
    expect(compare(returning, returning.replaceAll('exit(', 'throw('))).toEqual([
      'In B, g at app.ts:11 threw an error. In A, it returned.',
    ]);
  });

  it('names each of the requests that it counts together', () => {
    const steps = ['GET /products/1', 'GET /products/9'].map((name) => ({ kind: 'request', name }));
    expect(translateText(nameOfRunSteps(steps))).toBe('GET /products/1 or GET /products/9');
  });

  it('reports a finding that has gone', () => {
    expect(compare('unhandled', '')).toEqual([expect.stringMatching(/^Only in A: Unhandled/)]);
  });
});
