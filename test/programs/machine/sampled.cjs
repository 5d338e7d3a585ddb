// A worker and the thread pool compute a little, again and again, so that the sampler sees each at any speed.
const { pbkdf2 } = require('node:crypto');
const { Worker } = require('node:worker_threads');

const worker = new Worker("require('node:worker_threads').parentPort.on('message', () => { for (let n = 0; n < 5e6; n++); });", { eval: true, name: 'computing' });
let rounds = 8;
worker.on('online', function round() {
  worker.postMessage(0);
  pbkdf2('a', 'b', 30_000, 64, 'sha512', () => (--rounds > 0 ? setTimeout(round, 250) : worker.terminate()));
});
