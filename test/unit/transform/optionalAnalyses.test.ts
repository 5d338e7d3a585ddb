// An analysis that fails costs only its own probes.

import { expect, it } from 'vitest';
import { transformed } from './instrument.ts';

const source = `let total = 0;
export async function add() { const before = total; await pause(); total = before + 1; }
export function first(error, done) { if (error) return; done(); }
export function second(error, done) { if (error) return; done(); }`;

/** The analyses and the walk ask this for each function, so the nth question is a place for a failure. */
function failingAt(nth: number) {
  let calls = 0;
  const isLibraryAt = () => {
    if (calls++ === nth) throw new Error('broken');
    return false;
  };
  return transformed(source, { isLibraryAt })!;
}

it('wherever an analysis fails, it is reported, leaves none of its edits, and the async functions keep their probes', () => {
  const results = [];
  while (failingAt(results.length).skipped !== undefined) results.push(failingAt(results.length));
  const bySubject = Map.groupBy(results, ({ skipped }) => skipped![0].name);
  for (const [early, ...later] of bySubject.values()) {
    expect(early.skipped).toMatchObject([{ reason: 'an analysis of the file failed: Error: broken' }]);
    expect(early.sites).toContainEqual(expect.objectContaining({ name: 'add' }));
    for (const result of later) expect(result).toEqual(early);
  }
  const namesWithout = (subject: string) => bySubject.get(subject)![0].sites.map(({ name }) => name);
  expect(namesWithout('the completion callbacks and flags')).toContain('total');
  expect(namesWithout('the completion callbacks and flags')).not.toContain('done');
  expect(namesWithout('the shared state and the async contexts')).toContain('done');
  expect(namesWithout('everything but the async functions and their waits')).not.toContain('total');
});
