// Source locations and names of sites.

import { describe, expect, it } from 'vitest';
import { instrument, sitesOf, transformed } from './instrument.ts';

describe('transform, for the sites of async functions', () => {
  it.each([
    ['async function named() {}', '1:1 async function named'],
    ['export async function exported() {}', '1:8 async function exported'],
    ['export default async function () {}', '1:16 async function default'],
    ['const assigned = async () => 1;', '1:18 async function assigned'],
    ['let wrapped = ((async () => 1) as () => Promise<number>);', '1:17 async function wrapped'],
    ['module.exports.run = async function () {};', '1:22 async function run'],
    ['const o = { key: async () => 1 };', '1:18 async function key'],
    ["const o = { async 'quoted key'() {} };", '1:13 async function quoted key'],
    ['const tools = { weather: tool({ execute: async () => 1 }) };', '1:42 async function weather.execute'],
    ['const tools = { flights: { async execute() {} } };', '1:28 async function flights.execute'],
    ['const search = tool({ async execute() {} });', '1:23 async function search.execute'],
    ['const { f = async () => 1 } = {};', '1:13 async function f'],
    ['run(async () => 1);', '1:5 async function run(async …)'],
    ['class Store { async load() {} }', '1:15 async function Store.load'],
    ['class Store { static async #open() {} }', '1:15 async function Store.#open'],
    ['class Store { close = async () => 1 }', '1:23 async function Store.close'],
    ['const Queue = class { async push() {} };', '1:23 async function Queue.push'],
    ['export default class { async push() {} }', '1:24 async function default.push'],
    ['run(class { async push() {} });', '1:13 async function push'],
    ['class Source { async *[Symbol.asyncIterator]() {} }', '1:16 async generator Source[Symbol.asyncIterator]'],
    ['async function* values() {}', '1:1 async generator values'],
  ])('returns for “%s” the site “%s”', (source, site) => {
    expect(sitesOf(source)).toEqual([site]);
  });
});

describe('transform, for the sites of async functions without a name', () => {
  it.each([
    ["app.get('/items', check, async () => 1);", "app.get('/items', async …)"],
    ["navigator.locks.request('user 17', async () => 1);", 'locks.request(async …)'],
    ["cache.wrap('session', async () => 1);", 'cache.wrap(async …)'],
    ["exec('/bin/mysql -px', async () => 1);", 'exec(async …)'],
    ["lines.once('line', async () => 1);", "lines.once('line', async …)"],
    ["t.test('adds', async () => 1);", "t.test('adds', async …)"],
    ['this.pool?.run(`warm up`, (async () => 1) as Work);', 'pool.run(async …)'],
    ['class A extends B { close() { super.run(function* () {}, async function* () {}); } }', 'run(async …)'],
    ['class A { #pool = make(); close() { this.#pool.run(async () => 1); } }', '#pool.run(async …)'],
    ['new Promise(async () => 1);', 'new Promise(async …)'],
    ['Promise.all([1].map(async () => 1));', 'map(async …)'],
    ['get(url).then(async () => 1);', 'then(async …)'],
    ['describe.each(rows)("row", async () => 1);', 'describe.each("row", async …)'],
    ['queues[n](async () => 1);', '…(async …)'],
    ['(async () => 1)();', '(async …)()'],
    ['class Store { close = run(async () => 1) }', 'run(async …)'],
    ['const made = () => async () => 1;', '<anonymous>'],
  ])('returns for “%s” the site “%s”', (source, name) => {
    const sites = sitesOf(source).filter((site) => site.includes(' async '));
    expect(sites.map((site) => site.replace(/^\d+:\d+ async (function|generator) /, ''))).toEqual([name]);
  });

  it.each([
    ['', 'it', true],
    ["import { it as spec } from 'node:test';", 'spec', true],
    ["import * as runner from 'node:test';", 'runner.it', true],
    ["import { test } from './fixtures.ts';", 'test', true],
    ['const point = { context: 1 };', 'context.test', true],
    ['', 'after', true],
    ['const setup = (after) => 1;', 'after', false],
    ['function after(job) {}', 'after', false],
    ["import { after } from 'next/server';", 'after', false],
  ])('keeps the column of a call that defines a test, and only of that: %s %s', (head, callee, isTest) => {
    const source = `import { load } from './shop.ts';${head}\nfunction shop(context) {\n${callee}(async () => { await load(); });\n}`;
    expect(instrument(source).includes(`\n${callee}(`)).toBe(isTest);
  });

  it('masks the password of a URL in the name and in the facts', () => {
    const { sites } = transformed("bus.on('postgres://user:hunter2@db/shop', async () => 1);")!;
    expect(sitesOf("({ async 'redis://:hunter2@h'() {} })").join()).not.toContain('hunter2');
    expect(sites.at(-1)).toMatchObject({ name: expect.stringContaining('@db/shop'), event: expect.stringContaining('@db/shop') });
    expect(JSON.stringify(sites)).not.toContain('hunter2');
  });

  it('names the function after the truncated first line of a long string argument', () => {
    expect(sitesOf(`it('${'long '.repeat(20)}', async () => 1);`).at(-1)).toMatch(
      /^1:\d+ async function it\('(long ){11}long…, async …\)$/,
    );
  });
});

describe('transform, for the sites of suspensions', () => {
  it('names sites after the enclosing function', () => {
    const source = ['async function outer() {', '  await 1;', '  const inner = async () => await 2;', '}', 'await outer();'].join('\n');
    expect(sitesOf(source)).toEqual([
      '1:1 async function outer',
      '2:3 await outer',
      '3:17 async function inner',
      '3:29 await inner',
      '5:1 await <module>',
    ]);
  });

  it('counts columns in UTF-16 units, and accepts every line break of JavaScript', () => {
    expect(sitesOf('"😀"; await 1;\r\n  await 2;\u2028await 3;')).toEqual([
      '1:7 await <module>',
      '2:3 await <module>',
      '3:1 await <module>',
    ]);
  });

  it('distinguishes await, for await and yield', () => {
    const source = 'async function* g() {\n for await (const v of s) yield v;\n yield* s;\n}';
    expect(sitesOf(source)).toEqual(['1:1 async generator g', '2:2 for await g', '2:27 yield g', '3:2 yield g']);
  });

  it('includes the implicit await of await using, at the end of its block', () => {
    expect(sitesOf('async function f() { await using a = b; }').at(-1)).toBe('1:41 await f');
  });
});

describe('transform, for the sites of calls that create a task', () => {
  it.each([
    ['setTimeout(run, 5);', '1:1 call setTimeout'],
    ['process.nextTick(run);', '1:1 call process.nextTick'],
    ['a.b.timers.setInterval(run);', '1:5 call timers.setInterval'],
    ['promise.then(run);', '1:9 call promise.then'],
    ['Promise.all(list);', '1:1 call Promise.all'],
    ['Atomics.wait(array, 0, 0);', '1:1 call Atomics.wait'],
    ['this.pool.ready.finally(run);', '1:17 call ready.finally'],
    ['load()\n  .catch(run);', '2:4 call catch'],
    ['promise?.then(run);', '1:10 call promise.then'],
    ['new Promise<void>((resolve) => resolve());', '1:5 call Promise'],
  ])('returns for “%s” the site “%s”', (source, site) => {
    expect(sitesOf(source)).toEqual([site]);
  });

  it.each([
    'setTimeout();',
    'setTimeout(...all);',
    'promise["then"](run);',
    'then(run);',
    'new Other(run);',
    'new Promise();',
    'Promise.all();',
    'Promise.all(...all);',
    'Promise.resolve(1);',
    'new Promise.all(list);',
    'other.Promise.all(list);',
    'Promise["all"](list);',
    'other.wait(1);',
  ])('returns no site for “%s”', (source) => {
    expect(sitesOf(source)).toEqual([]);
  });
});

describe('transform, for the functions that use a buffer', () => {
  it.each([
    ['const list = []; async function f() { await send(list.shift()); }', true],
    ['let list = []; async function f(x) { list.push(x); } function flush() { send(list); list = []; }', true],
    ['class A { async f() { await send(this.#list.splice(0)); } #list = []; }', true],
    ['async function f(items) { const list = [...items]; await send(list.pop()); }', false],
    ['const list = []; async function f(x) { list.push(x); await send(x); list.splice(list.indexOf(x), 1); }', false],
    ['class A { constructor() { this.log = []; } async f(x) { this.log.push(x); } }', false],
  ])('says of “%s”: %s', (source, expected) => {
    expect(transformed(source).sites.some(({ usesBuffer }) => usesBuffer)).toBe(expected);
  });
});

it.each(["import source code from './a.wasm';", "import defer * as later from './a.js';", "import.source('./a.wasm');"])(
  'instruments a file with %s',
  (statement) => expect(sitesOf(`${statement}\nasync function f() {}`)).toEqual(['2:1 async function f']),
);
