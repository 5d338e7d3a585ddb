// Prints what a program can observe of its own expressions. Each case runs once with records, and again when it is over its budget.
// With the argument N, only one in N cases gets over its budget.
const assert = require('node:assert');

const touched = [];
const trapped = new Proxy({ a: 1 }, new Proxy({}, { get: (_, trap) => (...args) => (touched.push(trap), Reflect[trap](...args)) }));
const guarded = {
  get field() { touched.push('get'); return { list: [] }; },
  set field(_) { touched.push('set'); },
  toString() { touched.push('toString'); return 'key'; },
  toJSON() { touched.push('toJSON'); },
  get [Symbol.toStringTag]() { touched.push('tag'); },
};
const revoked = Proxy.revocable([], {});
revoked.revoke();
const pass = (value) => value;
const o = { a: { n: 1 }, list: [1], none: undefined, self() { return this; } };
class Counted extends Map { get size() { touched.push('size'); } entries() { touched.push('entries'); } static get name() { touched.push('name'); } }

const cases = [
  () => o.a.save(),
  () => o.none.save(),
  () => o.list[0](),
  (k = 'a') => o[k].n.x.y,
  (k = 'a') => o[k][k](k),
  () => pass(o).missing(1),
  () => pass(o)(),
  () => new o.a(),
  () => o.a`text${o}`,
  () => o?.a.n?.x.y,
  () => o?.a.run(),
  () => o.none?.a.b.c(touched.push('never')),
  () => (o?.self)() === o,
  () => [o.a, 1].run(),
  () => ({ x: o.a }).run(),
  () => (o.none || o.a).run(),
  () => (o.none ? o.a : o.list).run(),
  (m = {}) => (m.k ??= []).run(),
  (i = 0) => o.list[i++].run(),
  () => new Counted().run(),
  () => { const { x } = o.none; },
  () => { const { a: { none: { x } } } = o; },
  () => { const [x] = o.a; },
  () => { const [x] = pass(o); },
  () => { let x; ({ x } = o.none); },
  () => { let x; [x] = o.a; },
  () => { for (const x of o.a); },
  () => { for (const x of pass(o.none)); },
  () => { for (const [x] of o.list); },
  () => { for (const { x } of [o.none]); },
  () => [...o.a],
  () => pass(...o.none),
  () => pass(1, ...o.a, 2),
  () => [...(function* () { yield* o.list; yield; })()],
  () => (({ x }) => x)(o.none),
  () => { o.none.x = 1; },
  () => { o.none.x += 1; },
  () => { early.x(); let early; },
  () => { const fixed = 1; fixed++; },
  () => undeclared + 1,
  () => typeof undeclared,
  () => { class A extends o.a {} },
  () => new (class extends Object { constructor() { this.run(); } })(),
  () => { 'use strict'; Object.freeze({ x: 1 }).x = 2; },
  () => {
    assert(o.a.n > 1);
  },
  () => {
    const two = pass(2) // no semicolon
    assert.ok(o.list.includes(two));
  },
  () => { const a = () => {}, b = class {}; let c, d; c = function () {}; d ??= () => {}; return [a, b, c, d, { e: () => {} }.e, pass(() => {})].map((f) => f.name); },
  () => { const t = { u: {} }; t.u.method = function () { return new Error().stack.split('\n')[1]; }; return t.u.method(); },
  () => [pass, o.self, class { x = o.a.n; static y = [1]; #z = () => this; }, (a) => ({ a }), async (a) => { for (const b of a) await b; }].map(String),
  () => /(\d+)/.test('a12') && [pass({ password: 'made-up-word', url: 'http://a:b@c/?token=1' }) && 1, RegExp.$1, RegExp.input],
  () => { const all = [trapped, guarded, Object.create(trapped), revoked.proxy, new Counted([[guarded, trapped]])]; for (const each of all) pass({ each }); },
  () => { trapped.a += 0; trapped.a.toFixed(); guarded.field.list.push(1); guarded.field ||= 1; guarded.field = o[guarded]; const { field } = guarded; },
  () => { const m = {}; m[guarded] = 1; m[guarded]++; [guarded.field, m.b] = [1, 2]; delete m[guarded]; return m; },
  () => { let a = 1n, b = '1'; return [a++, --a, b++, b, -0, Symbol('s').description]; },
  () => { const found = []; outer: for (let i = 0; i < 3; i++) for (var j in o.list) { found.push(() => i + j); if (i) continue outer; } return found.map((f) => f()); },
  () => { let n = 0; if (n) do n++; while (n < 3); else while (n < 2) n++; switch (n) { case 2: n++; default: let m = n; return n++, m; } },
  () => { let a = 1, b = 2
    a++
    ;[a, b] = [b, a]
    return { a, b, __proto__: null } },
  () => { const local = 3; with (guarded) field; return eval('local'); },
  () => { function twice() { return 1; } function twice() { return 2; } return twice(); },
  () => (function (a) { arguments[0] = 2; return [a, new.target, this === globalThis]; })(1),
  () => { class A { #n = 1; static #s; get #g() { return touched.push('private'); } run() { this.#n++; this.#g.toFixed(); return #n in this && this.#n; } } return new A().run(); },
  () => { try { throw o.a; } catch ({ n }) { return n; } finally { touched.push('finally'); } },
  () => { function q() { return 1; } if (o) { function q() { return 2; } } return q(); },
  () => { function q() {} eval('var q = 1'); return q; },
  () => { named: function q() {} var q = 1; return q; },
  () => (function (g) { function g() {} return typeof arguments[0]; })(1),
  () => [[Math, 'round'], [String.prototype, 'charCodeAt'], [JSON, 'parse']].map(([owner, name]) => {
    const original = owner[name];
    owner[name] = function (...args) { touched.push(name); return original.apply(this, args); };
    try { return pass({ text: 'a text', n: Math.round(1.5) }); } finally { owner[name] = original; }
  }),
  () => Object.keys(globalThis).length + Reflect.ownKeys(o).length,
];

function outcomeOf(run) {
  touched.length = 0;
  try {
    return `${JSON.stringify(run(), (_, value) => (typeof value === 'bigint' ? `${value}` : value))} ${touched}`;
  } catch (error) {
    return `${error.message} ${/unchanged.cjs:\d+/.exec(error.stack)}`;
  }
}

for (const run of cases) console.log(outcomeOf(run));
Error.stackTraceLimit = 0;
const hot = cases.filter((run, at) => at % Number(process.argv[2] ?? 1) === 0 && !/assert/.test(run));
for (const run of hot) for (let count = 0; count < 1050; count++) try { run(); } catch {}
Error.stackTraceLimit = 10;
for (const run of cases) console.log(outcomeOf(run));

async function forgets() {
  let big = { list: [{}] };
  const references = [big, big.list[0]].map((each) => new WeakRef(each));
  big = pass(big) && null;
  return references;
}

(async () => {
  for (const run of [async () => { const { x } = await o.none; }, async () => (await o).run()]) await run().catch(({ message }) => console.log(message));
  const references = await forgets();
  await new Promise(setImmediate);
  gc();
  console.log(references.map((each) => each.deref()));
  console.log(Object.keys(await import('./exported.cjs')));
})();
