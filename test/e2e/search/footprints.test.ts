// What `explore --all` knows about two callbacks: whether their order can matter.

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { areInConflict } from '../../../src/explore/orders/conflicts.ts';
import { statelessExports, statelessGlobals } from '../../../src/scheduler/accesses/statelessBuiltIns.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';

/** What both share, the code of one, and that of the other. */
type Pair = readonly [shared: string, first: string, second: string];

const inConflict: Record<string, Pair> = {
  variable: ['let n = 0;', 'n = 1;', 'const m = n;'],
  closure: ['const next = (() => { let n = 0; return () => n++; })();', 'next();', 'next();'],
  field: ['const a = { n: 0 };', 'a.n++;', 'if (a.n) {}'],
  'computed key': ["const a = { n: 0 }; const k = 'n';", 'a[k] = 1;', 'const m = a.n;'],
  'new key': ['const a = {};', 'a.x = 1;', 'a.y = 1;'],
  'deleted key': ['const a = { x: 1 };', 'delete a.x;', "const has = 'x' in a;"],
  length: ['const a = [];', 'a[3] = 1;', 'const n = a.length;'],
  'inherited field': ['const base = { n: 0 }; const a = Object.create(base);', 'base.n = 1;', 'const m = a.n;'],
  'private field': ['const a = new (class { #n = 0; add() { this.#n++; } })();', 'a.add();', 'a.add();'],
  getter: ['let n = 0; const a = { get n() { return n; } };', 'n = 1;', 'const m = a.n;'],
  'result of a getter': ['const list = []; const a = { get list() { return list; } };', 'a.list.push(1);', 'const n = list.length;'],
  'result of a call': ['const list = []; const get = () => list;', 'get().push(1);', 'const n = list[0];'],
  'list in a literal': ['const a = [];', '[a][0].push(1);', 'const n = a.length;'],
  'sort of a result': ['const a = [2, 1]; const get = () => a;', 'get().sort();', 'const n = a[0];'],
  sort: ['const a = [2, 1];', 'a.sort();', 'const n = a[0];'],
  map: ['const a = new Map();', 'a.set(1, 2);', 'const n = a.size;'],
  'entry of a map': ['const inner = []; const a = new Map([[1, inner]]);', 'a.get(1).push(1);', 'const n = inner.length;'],
  'Object.assign': ['const a = { n: 0 };', 'Object.assign(a, { n: 1 });', 'const m = a.n;'],
  'nested pattern': ['const b = { n: 0 }; const a = { b };', 'b.n = 1;', 'const { b: { n } } = a;'],
  'pattern of a parameter': ['const a = { n: 0 }; const get = ({ n }) => n;', 'a.n = 1;', 'get(a);'],
  'pattern of a generator': ['const a = [0]; const b = { *get([n] = []) {} };', 'a[0] = 1;', 'b.get(a);'],
  'pattern of a constructor': ['const a = { n: 0 }; class A { constructor(...[{ n }]) {} }', 'a.n = 1;', 'new A(a);'],
  'default of a parameter': ['let n = 0; const get = (m = n) => m;', 'n = 1;', 'get();'],
  'default in a pattern': ['const a = { n: 0 }; const get = ({ m = a.n } = {}) => m;', 'a.n = 1;', 'get();'],
  'default that changes something': ['const a = []; const add = function (m, n = a.push(m)) {};', 'add(1);', '[1].map((m) => add(m));'],
  template: ['const b = [0]; const a = [b];', 'b[0] = 1;', 'const text = `$' + '{a}`;'],
  'views of one buffer': ['const a = new Int32Array(1); const b = new Uint8Array(a.buffer);', 'a[0] = 1;', 'const n = b[0];'],
  date: ['const a = new Date(0);', 'a.setTime(1);', 'const n = a.getTime();'],
  'regular expression': ['const a = /x/g;', "a.test('xx');", "a.test('xx');"],
  generator: ['const a = (function* () { yield 1; yield 2; })();', 'a.next();', 'a.next();'],
  iterator: ['const a = [1]; const items = a.values();', 'a[0] = 2;', 'items.next();'],
  'bound function': ['const a = []; const add = a.push.bind(a);', 'add(1);', 'const n = a.length;'],
  emitter: ['const a = new EventEmitter();', "a.on('x', () => {});", "a.emit('x');"],
  'settled promise': ['let yes; let no; new Promise((a, b) => { yes = a; no = b; }).catch(() => {});', 'yes();', 'no();'],
  'awaited promise': ['const { promise, resolve } = Promise.withResolvers();', 'resolve();', 'promise.then(() => {});'],
  'Promise.all': ['const done = []; Promise.all([0, 1].map(() => new Promise((r) => done.push(r)))); const [a, b] = done;', 'a();', 'b();'],
  output: ['', "console.log('a');", "process.stdout.write('b');"],
  global: ['', 'globalThis.shared = 1;', 'const n = shared;'],
  file: ['', "fs.writeFileSync('a', '1');", "fs.existsSync('a');"],
  import: ['', 'other.raise();', 'const n = level;'],
  package: ['', 'count();', 'count();'],
  'entries of a folder': ['', "fs.writeFileSync('b', '1');", "fs.readdirSync('.');"],
  'moved folder': ["fs.mkdirSync('c/d', { recursive: true });", "fs.renameSync('c', 'e');", "fs.existsSync('c/d');"],
  'hard link': ["fs.writeFileSync('f', ''); fs.linkSync('f', 'g');", "fs.writeFileSync('f', '1');", "fs.readFileSync('g', 'utf8');"],
  'setting of a module': ['', 'EventEmitter.defaultMaxListeners = 10;', 'new EventEmitter().getMaxListeners();'],
  'variable of the environment': ['', 'process.env.TMP = "a";', 'os.tmpdir();'],
  'field that a built-in reads': ['', 'Error.stackTraceLimit = 10;', 'new Error();'],
  'built-in as data': ['', 'Object.assign(Math, { added: 1 });', 'const n = Math.added;'],
  'built-in that is not listed': ['const a = new util.TextDecoder();', 'a.decode(undefined, { stream: true });', 'a.decode();'],
};

const independent: Record<string, Pair> = {
  reads: ['let n = 0;', 'const a = n;', 'const b = n;'],
  fields: ['const a = { x: 0, y: 0 };', 'a.x++;', 'a.y++;'],
  elements: ['const a = [0, 0]; const i = 1;', 'a[0] = 1;', 'a[i] = 1;'],
  instances: ['class A { list = []; add() { this.list.push(1); } } const all = [new A(), new A()];', 'all[0].add();', 'all[1].add();'],
  'loops of one function': ['const work = () => { for (let i = 0; i < 2; i++) Math.abs(i); };', 'work();', 'work();'],
  defaults: ['const n = 1; const get = (a = n, b = a + 1) => b;', 'get();', 'get();'],
  'reading methods': ['const a = [1, 2];', 'a.includes(1);', 'for (const each of a) JSON.stringify(a);'],
  'reads of files': ['', "fs.existsSync('a');", "fs.existsSync('a');"],
  'different files': ['', "fs.writeFileSync('h', '1');", "fs.writeFileSync('i', '1');"],
};

/** For each built-in that counts as stateless: an expression that uses it. A class without one is only constructed. */
const usesOfBuiltIns: Record<string, string> = {
  Symbol: "Symbol.for('a').description",
  BigInt: 'BigInt(1)',
  Date: 'new Date(0).getTime()',
  RegExp: "new RegExp('a').exec('a')",
  Promise: 'Promise.resolve(1)',
  Math: 'Math.max(1, 2)',
  JSON: "JSON.parse('[1]')",
  Reflect: 'Reflect.ownKeys({})',
  AggregateError: 'new AggregateError([])',
  DataView: 'new DataView(new ArrayBuffer(1)).getInt8(0)',
  Buffer: 'Buffer.alloc(1)',
  queueMicrotask: 'queueMicrotask(() => {})',
  setTimeout: 'setTimeout(() => {})',
  setInterval: 'setInterval.name',
  setImmediate: 'setImmediate.name',
  assert: 'assert.deepEqual([1], [1])',
  events: "new EventEmitter().on('a', () => {}).emit('a')",
  fs: "fs.statSync('.').isFile()",
  'fs/promises': 'typeof fs.promises.stat',
  os: '[os.arch(), os.platform()]',
  path: "path.join('a', 'b')",
  'timers/promises': 'typeof util.promisify(setTimeout)',
  util: "[util.format('%d', 1), util.inspect([]), util.isDeepStrictEqual(1, 1), util.types.isDate(1)]",
};

/** Two such steps are independent, and the second gets what the first has got. */
function pairOfBuiltIn(name: string): Pair {
  const use = usesOfBuiltIns[name] ?? (/^[A-Z]/.test(name) ? `new ${name}()` : `${name}(1)`);
  const describe = `util.inspect(${use}).split('\\n')[0]`;
  return ["const a = { x: '', y: '' }; process.on('exit', () => assert.equal(a.x, a.y));", `a.x = ${describe};`, `a.y = ${describe};`];
}

const files = {
  'other.mjs': 'export let level = 0;\nexport function raise() { level++; }',
  'node_modules/counter/index.js': 'let n = 0;\nmodule.exports = () => n++;',
};

/** Each callback is the only one that is pending, so the choices have the order of the source. */
async function runPairs(pairs: readonly Pair[]) {
  const source = `import fs from 'node:fs';
import { EventEmitter } from 'node:events'; import assert from 'node:assert'; import path from 'node:path'; import util from 'node:util';
import count from 'counter'; import os from 'node:os';
import * as other from './other.mjs';
import { level } from './other.mjs';
const steps = []; process.setMaxListeners(0);
${pairs.map(([shared, first, second]) => `{ ${shared} steps.push(() => { ${first} }, () => { ${second} }); }`).join('\n')}
for (const step of steps) setTimeout(step, 1);`;
  const cwd = makeFolder();
  for (const [name, text] of Object.entries({ ...files, 'main.mjs': source })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  return withScheduledCommand({ command: [process.execPath, 'main.mjs'], cwd }, (command) =>
    command.choose(0, { prefix: [], avoided: [] }, command.newTracePath()),
  );
}

it('tells the callbacks whose order can matter from those that are independent', async () => {
  const builtIns = [...statelessGlobals, ...Object.keys(statelessExports)].map(
    (name) => [`built-in ${name}`, pairOfBuiltIn(name)] as const,
  );
  const pairs = [...Object.entries({ ...inConflict, ...independent }), ...builtIns];
  const { choices, ended, output, notUnderstoodAt } = await runPairs(pairs.map(([, pair]) => pair));
  expect(notUnderstoodAt).toBeUndefined();
  expect({ ended, output }).toEqual({ ended: 0, output: 'a\nb' });
  const found = pairs.filter((_, at) => areInConflict(choices[2 * at].footprint, choices[2 * at + 1].footprint));
  expect(found.map(([name]) => name)).toEqual(Object.keys(inConflict));
});

it.each<[string, Pair]>([
  ['a default that keeps a parameter', ['const get = (n, read = () => n) => read();', 'get();', '']],
  ['an operand that may be skipped', ['const a = []; const b = [];', '(a || b).push(1);', '']],
  ['a proxy', ['const a = new (Reflect.get(globalThis, "Proxy"))({}, {});', 'a.x;', '']],
  ['a weak map', ['const a = new WeakMap();', 'a.get(a);', '']],
  ['eval', ['let n = 0;', "eval('n++');", '']],
  ['a class of Node.js', ['', 'new AbortController().abort();', '']],
])('lets everything conflict after %s', async (_, pair) => {
  const { choices, notUnderstoodAt } = await runPairs([pair, ['', '', '']]);
  expect(notUnderstoodAt).toBe('main.mjs:7');
  expect(choices.map(({ footprint }) => footprint.extent)).toEqual(Array(4).fill('unknown'));
});
