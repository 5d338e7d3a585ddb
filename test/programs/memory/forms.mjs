// Each case has a new buffer. The main thread runs its first function and a worker the second, with no order unless they make one.
// A comment says what is expected of its line.

import { once } from 'node:events';
import { BroadcastChannel, isMainThread, MessageChannel, parentPort, Worker } from 'node:worker_threads';

const bytes = (a) => Buffer.from(a.buffer);
const data = (a) => new DataView(a.buffer);
// Like a package, this code has no probes. It fetches the view itself, because one that it is given would be "not checked".
const withoutProbes = (body, run = new Function('get', `const a = get(); ${body}`)) => (a) => run(() => a);
const lock = withoutProbes('while (Atomics.compareExchange(a, 9, 0, 1)) Atomics.wait(a, 9, 1); return 1');
const unlock = withoutProbes('Atomics.store(a, 9, 0); Atomics.notify(a, 9)');
const both = (run) => [run, run];

const cases = [
  both((a) => a[0]++), // race
  both((a) => (a[1] += a[a[2]])), // race
  both((a) => ([a[0], a[1]] = [a[1], a[0]])), // race
  both((a) => (a[0] &&= 1)),
  both((a) => (a[a.length] = a[-1] = a[0.5] = 1)),
  [(a) => (a['3'] = 1), (a) => a[3].toFixed()], // race
  [(a) => (a[3] = 1), (a) => a?.[3]], // race
  [(a) => (a[3] = 1), (a) => a.slice(-99_997, 4)], // race
  [(a) => (a[3] = 1), (a) => a.slice(4)],
  [(a) => (a[3] = 1), (a) => new Int32Array(4).set(a.subarray(0, 4))], // race
  [(a) => (a[3] = 1), (a) => a.subarray(0, 4).reduce((sum, each) => sum + each)], // race
  [(a) => (a[3] = 1), (a) => a.includes(0)], // not checked
  [(a) => (a[3] = 1), (a) => new Int32Array(a)], // not checked
  [(a) => { for (let i = 0; i < 9000; i++) { a[0] = i; if (i === 8000) Atomics.add(a, 1, 1); } }, (a) => { while (!Atomics.load(a, 1)); return a[0]; }], // race
  [(a) => (a[3] = 1), (a) => { const { 3: x } = a; }], // race
  [(a) => (a[3] = 1), (a) => { const { '3': x } = a; }], // race
  [(a) => (a[3] = 1), (a, port, key = 'b') => (({ [key]: x }) => { const key = x; })({})],
  [(a) => (a[3] = 1), (a) => { const { 2: x, length } = a; }],
  [(a) => (a[3] = 1), (a, port, i = 3, data = { a }) => { let { a: { [i]: x = 0 } } = data; }], // race
  [(a) => (a[3] = 1), (a) => [{ b: 'text' }].map(({ ['b' + '']: x, ...rest }) => x)],
  [(a) => bytes(a).write('abc', 2), (a) => bytes(a).readUint16LE(4)], // race
  [(a) => bytes(a).write('abc', 2), (a) => bytes(a).toString('utf8', 5, 9)],
  [(a) => data(a).setFloat64(1, 1), (a) => new BigInt64Array(a.buffer)[1]], // race
  [(a) => { for (let i = 0; i < a.length; i += 3) a[i] = 1; }, (a) => { for (let i = 1; i < a.length; i += 3) a[i] = 1; }],
  [(a) => { for (let i = 0; i < a.length; i += 3) a[i] = 1; }, (a) => a[99_996]], // race
  both((a) => { a[0] = lock(a); unlock(a); }),
  both((a) => { for (let i = 0; i < 200; i++) { lock(a); a[0]++; unlock(a); } }),
  both((a) => { for (let i = 0; i < 200; i++) { while (Atomics.exchange(a, 9, 1)); a[0]++; Atomics.store(a, 9, 0); } }),
  [(a) => { a[0] = 1; Atomics.store(a, 1, 1); }, (a) => { while (!Atomics.load(a, 1)); return a[0]; }],
  [(a) => { Atomics.store(a, 1, 1); a[0] = 1; }, (a) => { while (!Atomics.load(a, 1)); return a[0]; }], // race
  [(a) => { a[0] = 1; Atomics.store(a, 1, 1); Atomics.notify(a, 1); }, (a) => Atomics.wait(a, 1, 0) + a[0]],
  [async (a) => (await Atomics.waitAsync(a, 1, 0).value) + a[0], (a) => { a[0] = 1; Atomics.store(a, 1, 1); Atomics.notify(a, 1); }],
  [async (a) => (await once(channel, 'message')) && a[0], (a) => channel.postMessage((a[0] = 1))],
  [async (a, port) => (await once(port.on('message', () => {}), 'close')) && Atomics.store(a, 1, a[0]), async (a, port) => { a[0] = 1; port.close(); while (!Atomics.load(a, 1)) await new Promise((wake) => setTimeout(wake, 20)); }], // not checked
  both(async (a) => { for (let i = 0; i < 5; i++) await navigator.locks.request('a', () => a[0]++); }),
  both((a) => navigator.locks.request('b', { mode: 'shared' }, () => a[0]++)), // race
];

const channel = new BroadcastChannel('cases').unref();
if (isMainThread) {
  const worker = new Worker(import.meta.filename);
  let a;
  for (const [at, [run]] of cases.entries()) {
    const { port1, port2 } = new MessageChannel();
    a = new Int32Array(new SharedArrayBuffer(400_000));
    worker.postMessage({ at, a, port: port2 }, [port2]);
    await Promise.all([once(worker, 'message'), run(a, port1)]);
  }
  worker.postMessage({ a });
  while (!Atomics.load(a, 1));
  await worker.terminate();
  channel.close();
  const left = a[5];
  console.log('left', left);
} else
  parentPort.on('message', async ({ at, a, port }) => {
    if (at !== undefined) return parentPort.postMessage(void (await cases[at][1](a, port)));
    a[5] = 42;
    Atomics.store(a, 1, 1);
    for (;;) a[6]++;
  });
