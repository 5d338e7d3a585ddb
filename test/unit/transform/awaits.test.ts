// The facts about calls and awaits that the transformer stores as sites.

import { expect, it } from 'vitest';
import { transformed } from './instrument.ts';

function factsOf(body: string, kinds: RegExp): string {
  return transformed(`async function f() { ${body} }`)!
    .sites.map(({ use, step, callee, name }) => `${use ?? step} ${callee ?? name}`)
    .filter((site) => kinds.test(site))
    .join(', ');
}

it.each([
  ['save(); ready && db.flush();', 'dropped save, dropped db.flush'],
  ['try { save(); } catch { undo(); }', 'dropped in try save, dropped undo'],
  ['list.forEach((item) => save(item));', 'dropped save'],
  ['if (a && !exists()) total += price();', 'used as value exists, used as value price'],
  ['const user = load(); return user.name;', 'used as value load'],
  ['const user = load(); if (user) await user;', ''],
  ['void save(); save().catch(log); await save(); return save();', ''],
  ['const { a } = load(); for (const b of load()); x = load().map(g); x = [...load()];', ''],
])('finds the calls that may lack an await in: %s', (body, expected) => {
  expect(factsOf(body, /dropped|as value/)).toBe(expected);
});

it.each([
  ['const a = await getA(); const b = await getB();', 'next step getB'],
  ['return { a: await getA(), b: await getB() };', 'next step getB'],
  ['for (const o of orders) o.user = await db.user(o.id);', 'loop step db.user'],
  ['for (let i = 0; i < n; i++) { const text = await readFile(files[i]); size += text.length; }', 'loop step readFile'],
  ['const a = await uno(); const b = await dos();', ''],
  ['const uno = (id) => fetch(id); const a = await uno(1); const b = await uno(2);', 'next step uno'],
  ['const uno = (id) => fetch(print(id)); const a = await uno(1); const b = await uno(2);', ''],
  ['const uno = (id) => db.get(id); for (const id of ids) all.push(await uno(id));', 'loop step uno'],
  ['async function alta(x) { rows.push(x); } for (const x of list) all.push(await alta(x));', ''],
  ['const a = await getA(); const { id } = a; const b = await getB(id);', ''],
  ['const a = await getA(); if (!a) return; const b = await getB();', ''],
  ['const a = (await getA()) ?? (await getB());', ''],
  ['const a = await db.insert(x); const b = await db.count();', ''],
  ['const a = await fetch(x, { method: "POST" }); const b = await fetch(x);', ''],
  ['for (const url of urls) { if (await fetch(url)) break; }', ''],
  ['for (const url of urls) { all.push(await fetch(url)); await sleep(9); }', ''],
  ['for (const url of urls) urls.push(await fetch(url));', ''],
  ['for (let i = 0; i < 9; i++) all.push(await getStatus());', ''],
  ['for (const id of ids) { if (!seen.has(id)) seen.set(id, await load(id)); }', ''],
])('finds the awaits that need no earlier result in: %s', (body, expected) => {
  expect(factsOf(body, /(?:next|loop) step/)).toBe(expected);
});
