// A minified function has the name that its original source declares, also if the source map has no names, as after `next build`.

import { transformSync } from 'esbuild';
import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { declaredNameAt } from '../../../src/tracer/loading/declaredNames.ts';
import { recordSource } from '../support/record.ts';

const original = `async function fetchRevenue() { await null; }
const Latest = async () => { await fetchRevenue(); await fetchRevenue(); };
Latest(); Latest();
`;

it('the functions of a minified file have their original names', async () => {
  const { code, map } = transformSync(original, { minify: true, format: 'iife', sourcemap: true, sourcefile: 'page.js' });
  const inSections = { version: 3, sections: [{ offset: { line: 0, column: 0 }, map: { ...JSON.parse(map), names: [] } }] };
  const comment = `//# sourceMappingURL=data:application/json;base64,${btoa(JSON.stringify(inSections))}`;
  const { tasks, strings } = loadTrace((await recordSource('built.cjs', code + comment)).trace).trace;
  expect(Array.from(tasks.name, (name) => strings[name])).toEqual(expect.arrayContaining(['fetchRevenue', 'Latest']));
});

it.each([
  ['export default |async function Page() {', false, 'Page'],
  ['export const load: Loader = |async () => {', false, 'load'],
  ['return (await |fetchInvoices(7)).length;', true, 'fetchInvoices'],
  ['const rows = ids.map(|async (id) => {', false, undefined],
  ['const done = (|async () => {', true, undefined],
])('a function that maps to "%s" (called at once: %s) is named %s', (text, isCalledAtOnce, name) => {
  expect(declaredNameAt(text.replace('|', ''), text.indexOf('|') + 1, isCalledAtOnce)).toBe(name);
});
