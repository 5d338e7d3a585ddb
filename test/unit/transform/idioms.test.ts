// The transformer copes with the idioms that its analyses look for, however they are nested. These programs are never run.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { byEffort } from '../../support/thorough.ts';
import { findTransformProblem } from '../../support/transformProblem.ts';

const list = (text: string): readonly string[] => text.trim().split(/\s+\|\s+/);

/** `§E` is an expression, `§S` a statement, `§F` a function, `§B` the body of one, and `§A` that of an async one. */
const forms = {
  E: list(`done() | done(null, §E) | done(error) | done?.() | release() | resolve(§E) | (busy = true) | (busy = false) | busy | total++
    | (this.busy = true) | (this.busy = false) | (total = total + §E) | (role = §E) | (this.role = §E) | cache.has(key) | cache.get(key)
    | cache.set(key, §E) | queue.push(§F) | queue.shift()() | storage.getStore() | storage.run(key, §F) | load() | (await load())
    | (await §E) | load().then(§F) | load().then(§F).catch(§F) | load().then(§F, §F).finally(§F) | mutex.acquire().then(§F)
    | mutex.runExclusive(§F) | new Promise(§F) | setTimeout(§F, 1) | socket.on('data', §F) | fs.readFile(key, §F) | fs.watch(key)
    | Promise.all([§E, §E]) | queue.map(§F) | queue.forEach(§F) | app.get('/', §F) | (§E && §E) | (§E ? §E : §E) | (§E, §E) | (§F)
    | (cache.last ??= §E) | ({ write(chunk, done) { §B }, key: §E }) | (class { field = §F; busy = false; async run(done) { §A } })
    | (class { store = storage.getStore(); pending = load(); static { §B } constructor(done) { §B } get size() { §B } })`),
  S: list(`§E; | §E; | §E; §S | §S §S | return §E; | return; | throw error; | if (§E) §S | if (error) return; | if (§E) { §S } else §S
    | if (busy) return; busy = true; §S busy = false; | try { §S } catch (error) { §S } | try { §S } finally { §S } | try { §S } catch {}
    | for (const job of queue) §S | for (let at = §E; §E; §E) §S | while (§E) §S | do { §S } while (§E); | outer: { §S }
    | switch (§E) { case 1: §S default: §S } | { const release = await mutex.acquire(); §S release(); } | { const next = §F; §S next(); }
    | { const before = total; await load(); §S total = before + 1; } | if (!cache.has(key)) cache.set(key, await load());
    | { function next(done) { §B } §S } | { const a = await load(); const b = await load(); §S } | done(); | release();`),
  F: list(`() => {} | done | (done) => { §B } | (release) => { §B release(); } | (resolve, reject) => { §B } | async (done) => { §A }
    | (done) => done() | async (key) => §E | function (error, done) { §B } | async function* (done) { §A yield §E; }
    | (key, done = §F) => { §B } | (request, response, done) => { §B }`),
};
const leaves = { E: 'done()', S: ';', F: '() => {}' };
const prelude = `const fs = require('node:fs'), { AsyncLocalStorage } = require('node:async_hooks'), { Mutex } = require('async-mutex');
const storage = new AsyncLocalStorage(), mutex = new Mutex(), cache = new Map(), queue = [];
let busy = false, total = 0, role; async function load() { await 1; }\n`;

function expand(text: string, choices: number[], depth: number, isAsync: boolean): string {
  return (isAsync ? text : text.replaceAll('await ', '')).replace(/§(.)/g, (_, kind: keyof typeof forms | 'A' | 'B') => {
    if (kind === 'A' || kind === 'B') return expand('§S §S', choices, depth, kind === 'A');
    const choice = depth === 0 ? undefined : choices.pop();
    return choice === undefined ? leaves[kind] : expand(forms[kind][choice % forms[kind].length], choices, depth - 1, isAsync);
  });
}

const program = fc
  .tuple(
    fc.constantFrom('§B', 'function main(key, done) { §B }', 'async function main(key, done) { §A }'),
    fc.array(fc.noBias(fc.nat(9999)), { maxLength: 60, size: 'max' }),
  )
  .map(([start, choices]) => expand(start, [...choices], 7, false));

const examples = ['load().then((release) => { release(); }).catch(() => {});'];

it('property: the transformer does not throw, no analysis fails, and the result parses @variant', async () => {
  const request = { fileName: 'program.cjs', format: 'commonjs', typescript: false, stateFields: ['role'] } as const;
  const property = fc.property(program, (body) => {
    for (const options of [{}, { isDebugged: true }, { instances: ['Peer'] }])
      expect(findTransformProblem({ ...request, source: prelude + body, ...options })).toBeNull();
  });
  await fc.assert(property, { numRuns: byEffort(75, 3000), examples: examples.map((body): [string] => [body]) });
});
