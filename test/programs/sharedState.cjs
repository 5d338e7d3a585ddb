// Prints everything by which a program could notice the probes of shared state.
const { AsyncLocalStorage } = require('node:async_hooks');

const seen = [];
const watched = (target) => new Proxy(target, new Proxy({}, { get: (_, trap) => void seen.push(trap) }));
const key = { toString: () => (seen.push('toString'), 'count') };
const inner = { count: 0 };
const outer = { get inner() { seen.push('getter'); return inner; } };
const storage = new AsyncLocalStorage();
const lookAlike = { getStore: () => seen.push('getStore') };
const call = (callback) => callback();
const secrets = new Map();
let shared = 0;
Object.defineProperty(globalThis, 'ambient', { get: () => (seen.push('global'), inner) });

class Private {
  get #inner() { seen.push('private getter'); return inner; }
  async add() { this.#inner.count += await 1; }
}

const cases = [
  async () => { outer.inner.count += await 1; },
  async () => { ambient.count += await 1; },
  async (proxy = watched({ inner })) => { proxy.inner.count += await 1; },
  async () => (inner[key] += await 1),
  () => new Private().add(),
  async () => { with (outer) inner.count += await 1; },
  async (missing) => { missing.count += await 1; },
  async (missing) => { const { count } = missing; await 1; missing.count = count; },
  async (map = { get: () => 1 }) => map.set(1, map.get(1) + await 1),
  async () => { const add = async () => { early += await 1; }; await add(); let early; },
  async () => { 'use strict'; const frozen = Object.freeze({ count: 0 }); frozen.count += await 1; },
  (missing) => missing.count = 1,
  () => { shared = undeclared; },
  async () => { outer: for (const each of [shared]) continue outer; if (key) shared += await 1; else shared = 0 },
  async (id = 'secret'.toUpperCase()) => { const old = secrets.get(id); await 1; secrets.set(id, old + id); },
  () => call(() => lookAlike.getStore()),
  () => call(() => storage.getStore().id),
];

(async () => {
  for (const run of cases) {
    const attempt = async () => { try { return await run(); } catch (error) { return error.message + /:\d+:\d+/.exec(error.stack); } };
    console.log(String(run), await Promise.all([attempt(), attempt()]), seen.splice(0));
  }
})();
