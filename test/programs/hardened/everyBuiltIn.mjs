// Replaces the methods of JavaScript's built-ins with versions that count their calls, and then passes every kind of probe.
// It prints the counts, which must be the same when it is traced.
import { AsyncLocalStorage } from 'node:async_hooks';
import { EventEmitter, once } from 'node:events';
import { writeSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer, get } from 'node:http';
import { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { runInNewContext } from 'node:vm';
import { MessageChannel } from 'node:worker_threads';

const { apply, construct, defineProperty, getOwnPropertyDescriptor, getPrototypeOf, ownKeys } = Reflect;
const { stringify } = JSON;
const counts = { __proto__: null };
let isCounting = false;

// In another context, the built-ins are the original ones, and the tracer does not hide its frames.
const callerOf = runInNewContext(`Error.prepareStackTrace = (_error, sites) => sites;
() => new Error().stack.slice(3).find((site) => site.getFileName())`);

/** Only calls from this file and from the tracer count. Node.js itself calls some methods more often while there are async hooks. */
function count(name) {
  if (!isCounting) return;
  const file = callerOf()?.getFileName();
  if (file === undefined || (file[0] === 'n' && file[4] === ':')) return;
  counts[name] = (counts[name] ?? 0) + 1;
}

const owners = {
  ...{ Array, Object, Reflect, Math, JSON, Number, String, Promise, ArrayBuffer },
  ...Object.fromEntries([Array, String, Number, Function, Promise, RegExp, Map, Set, WeakMap, WeakSet, WeakRef, Object].map((each) => [`${each.name}.prototype`, each.prototype])),
  arrayIterator: getPrototypeOf([].values()),
  stringIterator: getPrototypeOf(''[Symbol.iterator]()),
  mapIterator: getPrototypeOf(new Map().values()),
  setIterator: getPrototypeOf(new Set().values()),
  generator: getPrototypeOf(function* () {}).prototype,
  iterator: Iterator.prototype,
};
for (const [ownerName, owner] of Object.entries(owners))
  for (const key of ownKeys(owner)) {
    const { value: original, writable } = getOwnPropertyDescriptor(owner, key);
    if (typeof original !== 'function' || !writable || key === 'constructor') continue;
    const name = `${ownerName}.${String(key)}`;
    owner[key] = function (...args) {
      count(name);
      return apply(original, this, args);
    };
  }
// The replacement itself has probes, those of a generator.
Array.prototype[Symbol.iterator] = function* () {
  count('own iterator');
  for (let at = 0; at < this.length; at++) yield this[at];
};
// What JavaScript looks up in any object that is awaited, converted or serialized.
for (const key of ['then', 'toJSON', 'return', Symbol.toPrimitive])
  defineProperty(Object.prototype, key, {
    __proto__: null,
    configurable: true,
    get: () => void count(`getter ${String(key)}`),
    set(value) {
      count(`setter ${String(key)}`);
      defineProperty(this, key, { __proto__: null, value, writable: true, configurable: true, enumerable: true });
    },
  });

class Mutex {
  #last = Promise.resolve();
  async acquire() {
    const before = this.#last;
    let release;
    this.#last = new Promise((resolve) => (release = resolve));
    await before;
    return release;
  }
}

class Account {
  balance = 0;
  state = 'open';
  inbox = [];
  receive(message, ...rest) {
    this.inbox[this.inbox.length] = message;
    return rest.length;
  }
  async send(other, amount) {
    const { balance } = this;
    this.state = 'sending';
    await sleep(1);
    this.balance = balance - amount;
    this.state = 'open';
    return other.receive({ type: 'paid', amount }, 1, 2);
  }
}

function* job() {
  try {
    yield sleep(1);
    yield* [sleep(1)];
  } finally {
    total++;
  }
}

async function drive(generator) {
  for (let step = generator.next(); !step.done; step = generator.next()) await step.value;
}

async function* rows() {
  yield 'a';
  yield await sleep(1, { name: 'b', password: 'a secret of some length' });
}

let total = 0;
let isBusy = false;
const mutex = new Mutex();
async function add(label, amount) {
  const release = await mutex.acquire();
  isBusy = true;
  try {
    const old = total;
    await sleep(1);
    total = old + amount;
  } finally {
    isBusy = false;
    release();
  }
}

async function fail() {
  await null;
  throw new Error('expected');
}

async function useMemory() {
  const cells = new Int32Array(new SharedArrayBuffer(16));
  cells[0] = Atomics.add(cells, 1, 1);
  const { 0: first } = cells;
  const [second] = cells;
  cells.fill(first + second, 2);
  await Atomics.waitAsync(cells, 3, 0, 1).value;
}

async function useNode() {
  const emitter = new EventEmitter();
  setImmediate(() => emitter.emit('ready', 1));
  await once(emitter, 'ready');
  const { port1, port2 } = new MessageChannel();
  port1.postMessage({ type: 'ping', list: [1, 2] });
  await once(port2, 'message');
  port1.close();
  await new AsyncLocalStorage().run({}, () => readFile(import.meta.filename));
  await pipeline(Readable.from(['x']), new Writable({ write: (_chunk, _encoding, done) => done() }));
  performance.mark('a mark');
  console.log('a line');
}

async function useHttp() {
  const server = createServer((_request, response) => response.end('ok')).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const response = await new Promise((resolve) => get({ host: '127.0.0.1', port: server.address().port, path: '/a/1?b', agent: false }, resolve));
  await once(response.resume(), 'end');
  await once(server.close(), 'close');
}

const alive = setInterval(() => {}, 1000);
isCounting = true;
const [ann, bob] = [new Account(), new Account()];
await Promise.all([add('a', 1), add('b', 2), ann.send(bob, 1), ann.send(bob, 2)]);
await Promise.race([sleep(1), Promise.allSettled([fail()])]);
void add('c', 3);
[1, 2].forEach(async (amount) => await add('d', amount));
await drive(job());
for await (const row of rows()) total += `${row}`.length;
for (const [key, value] of new Map([['a', new Set([1])]])) total += key.length + value.size;
await fail().catch(() => {});
await { then: (resolve) => resolve(new Date(0)) };
await useMemory();
await useNode();
await useHttp();
await add('e', 4);
clearInterval(alive);
process.on('exit', () => writeSync(1, `${total} ${stringify(counts, null, 1)}\n`));
