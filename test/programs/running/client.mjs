// Two calls wait for a peer that never answers.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';

const peer = "const s = require('net').createServer().listen(0, '127.0.0.1', () => require('worker_threads').parentPort.postMessage(s.address().port));";
const [port] = await once(new Worker(peer, { eval: true }), 'message');
async function load() {
  await fetch(`http://127.0.0.1:${port}`);
}
await Promise.all([load(), load()]);
