// Each line with a comment `asks:` has a value with a known origin. A comment `is:` names the line of an origin.
import assert from 'node:assert';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { setImmediate as turn } from 'node:timers/promises';
import { Readable } from 'node:stream';
import { Worker, isMainThread, parentPort } from 'node:worker_threads';

const use = () => {};

async function sharedByRequests() {
  const [rate, first, second] = [{}, Promise.withResolvers(), Promise.withResolvers()];
  const server = createServer(async (request, response) => {
    rate.factor = Number(request.url.slice(1)); // is: factor
    (rate.factor === 2 ? first : second).resolve();
    response.flushHeaders();
    await second.promise; // is: wait
    response.end(JSON.stringify({ sum: 100 * rate.factor })); // is: answer
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const ask = async (factor) => {
    const { sum } = await (await fetch(`http://127.0.0.1:${server.address().port}/${factor}`)).json();
    if (sum !== 100 * factor) console.log(`wrong sum ${sum}`); // asks: sum
  };
  await Promise.all([ask(2), first.promise.then(() => ask(7))]);
  server.close();
}

async function readTooEarly() {
  let saved = 0;
  const save = async (name) => {
    await turn();
    saved++; // is: late
  };
  const pending = save('a');
  use(saved); // asks: saved
  await pending;
}

async function outOfOrder() {
  const shown = [];
  const show = async (text, isSlow) => {
    if (isSlow) await turn(); // is: slow
    shown.push(text); // is: push
  };
  await Promise.all([show('one', true), show('two', false)]);
  use(shown); // asks: shown
}

async function fromWorker() {
  const worker = new Worker(import.meta.filename);
  worker.postMessage({ side: 11 }); // is: job
  const { area } = await new Promise((resolve) => worker.once('message', resolve));
  use(area); // asks: area
}

function unknownWriters() {
  const box = { level: 1, mode: 'a' };
  for (let pass = 0; pass < 5000; pass++) box.level = 1; // is: hot
  use(box.level); // asks: level
  Reflect.set(box, 'mode', 'b');
  use(box.mode); // asks: mode
}

async function throughCallbacks() {
  const half = await Promise.resolve(86).then((whole) => whole / 2); // is: then
  for (const expected of [43, 44, 43])
    try {
      assert.equal(half, expected); // asks: half
    } catch {}
}

async function throughPackages() {
  const query = new URLSearchParams();
  query.set('page', String(2 + 2)); // is: effect
  query.set('size', '9');
  use(query.get('page')); // asks: page
  const lines = new Readable({ objectMode: true, read() {} });
  lines.push(`line number ${3}`); // is: equal
  lines.push(null);
  for await (const line of lines) use(line); // asks: line
}

async function fromNodeHttp() {
  const server = createServer((_, response) => response.writeHead(200 + 3).end()); // is: status
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const [{ statusCode }] = await once(get({ host: '127.0.0.1', port: server.address().port, agent: false }), 'response');
  use(statusCode); // asks: statusCode
  server.close().closeAllConnections();
}

async function lookAlikes() {
  const [usual, chosen] = [{ limit: 1 }, { limit: 2 }];
  chosen.limit = 10; // is: chosen
  const merged = { ...usual, ...chosen };
  delete globalThis.nothing?.[usual.limit];
  use(merged.limit); // asks: limit
  class Base {
    #level = 1;
    raise() { this.#level = 2; } // is: base
    read() { return this.#level; }
  }
  const derived = new (class extends Base { #level = 1; lift() { this.#level = 2; } })();
  derived.raise();
  derived.lift();
  use(derived.read()); // asks: secret
  const later = (n) => new Promise((resolve) => setImmediate(() => resolve(n * 3))); // is: resolved
  const [, member] = await Promise.all([turn(), later(5)]);
  use(member); // asks: member
  const second = (_, other) => {
    use(other); // asks: other
  };
  second.call(null, 8, 8); // is: indirect
  Reflect.set(usual, 'size', 6); // is: keyed
  const { get: read } = Reflect;
  use(read(usual, 'size')); // asks: stored
}

function equalByChance() {
  function price(rate) {
    use(rate); // asks: rate
  }
  const api = { price: price.bind(null, 3) };
  api.price(6 / 2); // is: unbound
  const jobs = [];
  jobs.push('job'); // is: taken
  jobs.shift();
  jobs.push(...'job,x'.split(','));
  use(jobs.shift()); // asks: next
  const box = {};
  box.width = 4;
  Reflect.set(box, 'width', 4); // is: again
  use(box.width); // asks: width
}

function symbolsAsKeys() {
  const [own, twin, box] = [Symbol('tag'), Symbol('tag'), {}];
  box[own] = 5; // is: own
  box[Symbol.for('tag')] = 5; // is: registered
  box[twin] = 5;
  box[Symbol.for('other')] = 5;
  use(box[own]); // asks: symbol
  use(box[Symbol.for('tag')]); // asks: shared
}

if (isMainThread) for (const run of [sharedByRequests, readTooEarly, outOfOrder, fromWorker, unknownWriters, throughCallbacks, throughPackages, fromNodeHttp, lookAlikes, equalByChance, symbolsAsKeys]) await run();
else parentPort.once('message', ({ side }) => parentPort.postMessage({ area: side * side })); // is: worker
