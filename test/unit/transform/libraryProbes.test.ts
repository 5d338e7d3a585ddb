// The probes in the code of libraries see each step of a call, and leave its result as it is.

import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { applyEdits } from '../../../src/model/source/edits.ts';
import type { LibraryPlace } from '../../../src/model/source/libraryPlaces.ts';
import { LibraryProbes } from '../../../src/tracer/features/handoffs/libraryProbes.ts';
import { findLibraryEdits } from '../../../src/transform/libraryProbes.ts';

/** Runs a script whose value is its result. @returns the steps that its places have seen, and that result */
async function stepsOf(source: string, ...described: readonly Partial<LibraryPlace>[]): Promise<readonly string[]> {
  const steps: string[] = [];
  const places = described.map((place, id) => ({ id, values: '', ...place }));
  const probes = new LibraryProbes({ follow: (value, observer) => observer.fulfilled?.(value) });
  for (const { id } of places)
    probes.define(id, (values, args) => {
      steps.push(`${id} starts with ${values()};${args}`);
      const note = (step: string) => (value?: unknown) => void steps.push(`${id} ${step} ${value ?? ''}`.trim());
      return { fulfilled: note('fulfilled'), rejected: note('rejected'), lost: note('lost') };
    });
  const code = applyEdits(source, findLibraryEdits(source, places).edits, 0);
  expect(code.split('\n')).toHaveLength(source.split('\n').length);
  const result = await runInNewContext(code, { __tc$: { Q: probes } });
  return [...steps, `result ${result}`];
}

it('passes the values at the start of a function, and keeps its directive', async () => {
  const source = "const o = {}; o.ack = function (tag) { 'use strict'\nreturn this === undefined }; (0, o.ack)(3)";
  expect(await stepsOf(source, { inside: 'ack', values: 'tag' })).toEqual(['0 starts with 3;', 'result true']);
});

it('passes the arguments and the awaited result of a call, only inside the named function', async () => {
  const source =
    'const f = async (a, b) => a + b; async function run(x) { await f(0, 0) } async function work(x) { return await f(x, ...[2]) } run(), work(1)';
  expect(await stepsOf(source, { inside: 'work', call: 'f', values: 'x' })).toEqual(['0 starts with 1;1,2', '0 fulfilled 3', 'result 3']);
});

it('sees an error before the library catches it', async () => {
  const source = "const f = async () => { throw 'no' }; (async () => { try { await f() } catch (error) { return error } })()";
  expect(await stepsOf(source, { call: 'f' })).toEqual(['0 starts with ;', '0 rejected no', 'result no']);
});

it('does not blame a call for a later error of its block', async () => {
  const source = "function run() { Number(1); throw 'later' } try { run() } catch (error) { error }";
  expect(await stepsOf(source, { call: 'Number' })).toEqual(['0 starts with ;1', '0 fulfilled 1', 'result later']);
});

it('probes nested calls in the expression of an arrow function', async () => {
  const steps = await stepsOf('const run = (x) => String(Math.abs(x)); run(-2)', { call: 'String' }, { call: 'Math\\.abs' });
  expect(steps).toEqual(['1 starts with ;-2', '1 fulfilled 2', '0 starts with ;2', '0 fulfilled 2', 'result 2']);
});

it('tells a generator that resumes from one that is closed', async () => {
  const source = 'function* all(items) { for (const item of items) yield item } for (const item of all([1, 2])) if (item === 2) break';
  expect(await stepsOf(source, { yields: 'item' })).toEqual([
    '0 starts with ;1',
    '0 fulfilled',
    '0 starts with ;2',
    '0 lost',
    'result undefined',
  ]);
});
