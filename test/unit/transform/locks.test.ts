// Which calls get lock probes.

import { expect, it } from 'vitest';
import { siteKinds } from '../../../src/model/facts/sites.ts';
import { factProbes } from '../../../src/model/source/factProbes.ts';
import { transform } from '../../../src/transform/transform.ts';

function locksIn(body: string): readonly string[] {
  const { sites } = transform({ source: `async function f() { ${body} }`, fileName: 'a.mjs', format: 'module', typescript: false })!;
  return sites.filter(({ kind }) => siteKinds[kind] === 'lock').map(({ name }) => name);
}

it.each([
  ['const client = await pool.connect(); await use(client); client?.release();', 'pool.connect()'],
  ['const client = await pool.connect(); await client.query();', 'pool.connect()'],
  ['const [, done] = await locks.get(id).acquire(); done();', 'locks.get(id).acquire()'],
  ['queue.add(() => load());', 'queue.add()'],
  ['const turno = pLimit(size); turno(() => load());', 'turno()'],
  ['const q = new PQueue(); async function save() { await put(); } q.add(save);', 'q.add()'],
  ['const base = new pg.Pool(); await base.query();', 'base.query()'],
  ['using turn = await mutex.next();', 'mutex.next()'],
  ['await using client = await pool.connect();', 'pool.connect()'],
  ['const salir = await entrar(); salir();', 'entrar()'],
])('%s uses a lock', (body, name) => expect(locksIn(body)).toEqual([name]));

it.each([
  'const client = await pool.connect(); if (isBroken) client.release(); else return client;',
  'const release = await mutex.acquire(); if (isDone) release(); else stream.on("end", release);',
  'async function begin() { await mutex.acquire(); if (isBroken) mutex.release(); } function commit() { mutex.release(); }',
  'stack.use(await mutex.acquire());',
  'using stack = new DisposableStack(); stack.use(await mutex.acquire()); return stack.move();',
  'const client = await pool.connect(); client?.release().catch(log);',
  'pool.connect(function (error, client) { use(client); });',
])('%s is only a lease, because its release is unknown', (body) => {
  const { edits } = transform({ source: `async function f() { ${body} }`, fileName: 'a.mjs', format: 'module', typescript: false })!;
  const codes = JSON.stringify(edits).matchAll(/\.l\([^,]+,(\d+)/g);
  expect(Array.from(codes, ([, code]) => factProbes[Number(code)]).sort()).toEqual(['leaseGranted', 'leaseRequested']);
});

it.each([
  ['__addDisposableResource(list, await mutex.lock(), false)', '__disposeResources(list)'],
  ['__using(list, await mutex.lock())', '__callDispose(list, error, hasError)'],
])('follows a lock whose using was compiled to %s', (acquisition, disposal) => {
  const source = `async function f() { try { const guard = ${acquisition}; } finally { ${disposal}; } }`;
  const { edits } = transform({ source, fileName: 'a.mjs', format: 'module', typescript: false })!;
  const codes = JSON.stringify(edits).matchAll(/\.l\([^,]+,(\d+)/g);
  expect(Array.from(codes, ([, code]) => factProbes[Number(code)]).sort()).toEqual(['lockGranted', 'lockReleased', 'lockRequested']);
});

it.each([
  'items.acquire().then(() => consume());',
  'const libres = new Semaphore(0); await libres.acquire();',
  'await using file = await open(path);',
  'await using socket = await client.connect();',
  'const stop = await serve(port); stop();',
  'unblock(() => load());',
  'limit(async () => { const limit = 1; });',
  'queue.map(async () => load());',
])('%s gets no lock probes', (body) => expect(locksIn(body)).toEqual([]));

it.each([
  ['await open("pg://me:secret@host", options).pool.query();', 'open(…,options).pool.query()'],
  ['locks["secret"].runExclusive(() => load());', 'locks[…].runExclusive()'],
  ['this.mutex /* secret */.runExclusive(() => load());', 'this.mutex.runExclusive()'],
  ['locks[4711].runExclusive(() => load());', 'locks[…].runExclusive()'],
  ['return await open("secret").pool.connect();', 'open(…).pool.connect()'],
])('the name of the lock in %s has no literal or comment', (body, name) => expect(locksIn(body)).toEqual([name]));
