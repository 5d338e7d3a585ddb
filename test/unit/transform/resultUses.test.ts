// What the source does with the result of a call.

import { expect, it } from 'vitest';
import { decodeUses } from '../../../src/model/facts/resultUses.ts';
import { transformed } from './instrument.ts';

it.each([
  ['const { n } = await a(); await b({ n: n + 1 });', 'computed n 4-4'],
  ['const row = await a(); await db.set({ n: row.n }).where(id);', 'copied n 4-4'],
  ['const row = await a(); await b({ ...row.tags });', 'merged tags 4-4'],
  ['const row = await a(); row.n++; await b();', 'computed n 3-998'],
  ['const row = await a(); if (row.n > 0) await b(); await c();', 'compared n 3-5'],
  ["if ((await a()).state !== 'new') throw error; await b();", 'tested state 3-3, matched state 3-999'],
  ['if ((await a()).name !== name) await b();', ''],
  ['return (await a()).rows[0];', 'copied rows 0-0'],
  ['const row = find.get(); await b(row.n * 2);', 'get computed n 2-2'],
  ['const row = sql.get`SELECT n FROM c`; await b(row.n * 2);', 'get computed n 2-2'],
  ['if (await a()) { await b(); await c(1); } else await c(1);', 'tested  3-5, tested  7-7, tested  7-7, tested  9-9'],
  ['{ const row = await a(); } await b(row);', ''],
])('follows the first result in: %s', (body, expected) => {
  const [{ resultUses = '' }] = transformed(`async function f() { ${body} }`).sites.filter(({ awaitedName }) => awaitedName);
  const uses = decodeUses(resultUses).map(({ callee, kind, fields, first, last }) => `${callee} ${kind} ${fields} ${first}-${last}`.trim());
  expect(uses.join(', ')).toBe(expected);
});

it.each([
  ['n', false],
  ['!n', true],
  ['Number(n) > 0', false],
  ['1 > n', true],
  ["!(n === '0')", false],
  ['n > 1', undefined],
  ['limit - n > 0', undefined],
  ['isFull(n)', undefined],
])('knows whether the condition %s holds only for zero: %s', (condition, expected) => {
  const [{ resultUses = '' }] = transformed(`async function f() { const n = await a(); if (${condition}) await b(); }`).sites.filter(
    ({ awaitedName }) => awaitedName,
  );
  expect(decodeUses(resultUses).at(-1)!.isForZero).toBe(expected);
});
