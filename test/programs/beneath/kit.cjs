// Stands for installed packages: a pool that retries, a queue that loses places, and calls of other threads.

const { fork } = require('node:child_process');
const { MessageChannel, receiveMessageOnPort, Worker, workerData } = require('node:worker_threads');

exports.createPool = (create) => ({
  acquire: () =>
    new Promise((resolve) => {
      const delays = [100, 200, 60_000];
      const attempt = () => create().then(resolve, () => setTimeout(attempt, delays.shift()));
      attempt();
    }),
  async destroy() {},
});

exports.runAll = async (job, atFirst, later) => {
  await null;
  const work = async (_, place) => {
    for (let left = place < later ? 20 : 2; left > 0; left--) await job();
  };
  await Promise.all(Array.from({ length: atFirst }, work));
};

exports.inChild = (job) => new Promise((resolve) => fork(__filename).once('message', resolve).send(job));

exports.inWorker = (timeoutMs) => {
  const cell = new Int32Array(new SharedArrayBuffer(4));
  const { port1, port2: port } = new MessageChannel();
  new Worker(__filename, { workerData: { cell, port }, transferList: [port] }).unref();
  return (ms) => {
    port1.postMessage(ms);
    return Atomics.wait(cell, 0, 0, timeoutMs) === 'ok' && receiveMessageOnPort(port1);
  };
};

function reply() {
  workerData.port.postMessage('done');
  Atomics.notify(workerData.cell, 0);
}

if (workerData) workerData.port.on('message', (ms) => setTimeout(reply, ms));
else if (require.main === module) process.on('message', (job) => job === 'die' && process.kill(process.pid, 'SIGKILL'));
