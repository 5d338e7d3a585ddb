// Three workers pass a text with their id and a clock around a ring.

const { isMainThread, MessageChannel, Worker, workerData } = require('node:worker_threads');

if (isMainThread) {
  const links = [0, 1, 2].map(() => new MessageChannel());
  [5, 8, 3].forEach((id, at) => {
    const ends = [links[at].port2, links[(at + 1) % 3].port1];
    new Worker(__filename, { workerData: { id, ends, token: 7 }, transferList: ends });
  });
} else {
  const [before, next] = workerData.ends;
  before.once('message', () => before.unref());
  next.postMessage(`BEAT ${workerData.id} v2 ${workerData.id * 10}`);
}
