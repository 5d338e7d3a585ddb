// Programs for checking predictions. Each has one line with the factor `K`, which is 1 in the recorded run and 0.5 in the shortened one.

export const prelude = `import { execFile, fork } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { createServer, get } from 'node:http';
import { Readable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
const K = Number(process.env.FACTOR);
const self = import.meta.filename;
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
const spin = (ms) => { for (const end = performance.now() + ms; performance.now() < end; ); };
const begin = () => performance.mark('begin');
`;

const slow = 'async function slow(ms) { await sleep(ms * K); }\n';

/** `begin()` marks the end of the start-up, whose duration differs from run to run. */
export const programs: Readonly<Record<string, string>> = {
  'off the path': `${slow} begin(); await Promise.allSettled([slow(2000), delay(3000)]);`,
  'returned Promise.all': `${slow} async function both() { return Promise.all([slow(4000), sleep(3000)]); }
    begin(); await both(); await sleep(1500);`,
  'Promise.all with then': `${slow} begin(); Promise.all([slow(4000), sleep(3000)]).then(() => sleep(1500));`,
  'awaited later': `${slow} begin(); const early = sleep(3000); await slow(4000); await early; await sleep(1500);`,
  'never awaited': `${slow} begin(); void sleep(3000); await slow(4000);`,
  'timeout that is not cleared': `${slow} begin(); await Promise.race([slow(2000), sleep(3000)]);`,
  'process.exit': `${slow} begin(); void sleep(3500); await slow(4000); process.exit();`,
  'outer await': `async function load(ms) { await sleep(ms); await Promise.all([sleep(ms), delay(ms * 0.9)]); } begin();
    await load(2000 * K);`,
  callbacks: `const bus = new EventEmitter().on('done', () => setTimeout(() => {}, 500)); begin();
    setTimeout(() => bus.emit('done'), 3000 * K);`,
  'busy thread': `${slow} begin(); setTimeout(() => spin(1200), 1800); await slow(4000); await sleep(1500);`,
  lock: `${slow} let tail = Promise.resolve(); const locked = (run) => (tail = tail.then(run));
    begin(); await Promise.all([0, 1, 2, 3].map(async (i) => { await sleep(i * 100); await locked(() => slow(1000)); }));`,
  stream: `${slow} async function* rows() { for (let i = 0; i < 5; i++) { await slow(800); yield i; } }
    begin(); for await (const row of Readable.from(rows())) await sleep(550);`,
  worker: `${slow} if (isMainThread) {
      const worker = new Worker(self); await once(worker, 'message'); begin(); worker.postMessage(1);
      await Promise.all([once(worker, 'message'), sleep(2500)]); await worker.terminate();
    } else { parentPort.on('message', async () => { await slow(4000); parentPort.postMessage(1); }); parentPort.postMessage(0); }`,
  'idle worker': `${slow} if (isMainThread) {
      const worker = new Worker(self); await once(worker, 'message'); begin(); await slow(4000); worker.terminate();
    } else { parentPort.on('message', () => {}); parentPort.postMessage(0); }`,
  Atomics: `${slow} if (isMainThread) {
      const cell = new Int32Array(new SharedArrayBuffer(4)); await once(new Worker(self, { workerData: cell }), 'message');
      begin(); await slow(4000); Atomics.notify(cell, 0);
    } else { parentPort.postMessage(0); Atomics.wait(workerData, 0, 0); await sleep(500); }`,
  'child process': `${slow} if (process.send) { begin(); await slow(4000); } else { await once(fork(self, { silent: true }), 'close'); await sleep(300); }`,
  'http.get': `${slow} const server = createServer(async (_, response) => { await slow(2000); response.end(); }).listen(0); begin();
    for (const _ of [0, 1]) await new Promise((done) => get({ port: server.address().port, agent: false }, (r) => r.resume().on('end', done)));
    server.close();`,
  fetch: `${slow} const server = createServer(async ({ url }, response) => { if (url === '/slow') await slow(2000); response.end('x'); }).listen(0);
    const load = async (path) => (await fetch('http://localhost:' + server.address().port + path)).text();
    await load('/'); begin(); await Promise.all([load('/slow'), load('/slow')]); await load('/slow'); server.close();`,
  'server in another process': `${slow} if (process.send) {
      const server = createServer(async (_, response) => { await sleep(200); response.end(); }).listen(0, () => process.send(server.address().port));
    } else {
      const child = fork(self); const [port] = await once(child, 'message'); begin();
      for (const _ of [0, 1]) { await slow(2500); await new Promise((done) => get({ port, agent: false }, (r) => r.resume().on('end', done))); }
      child.kill();
    }`,
  'two workers that exit': `${slow} if (isMainThread) await Promise.all([0, 1].map((workerData) => once(new Worker(self, { workerData }), 'exit')));
    else if (workerData) { begin(); await slow(5000); } else await sleep(1000);`,
  'untraced peer': `${slow} const { stdin, stdout } = execFile('sh', ['-c', 'while read line; do sleep 0.3; echo; done']);
    begin(); for (const _ of [0, 1, 2]) { await slow(1500); stdin.write('\\n'); await once(stdout, 'data'); } stdin.end();`,
};

/** These depend on variables, which a trace does not have. Their errors are reported, but not checked. */
export const unpredictablePrograms: Readonly<Record<string, string>> = {
  'counted callbacks': `${slow} let left = 2; const done = () => --left || sleep(1500); begin(); slow(4000).then(done); sleep(3000).then(done);`,
};
