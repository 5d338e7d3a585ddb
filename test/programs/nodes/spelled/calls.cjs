// Three workers that call each other with JSON-RPC. The main thread has a mistake that gets a warning.

const { once } = require('node:events');
const { connect, createServer } = require('node:net');
const { isMainThread, parentPort, Worker } = require('node:worker_threads');

function Replica() {
  this.lastView = 0;
}

function follow(replica, params) {
  replica.lastView = params.view;
}

async function start() {
  const workers = [0, 1, 2].map(() => new Worker(__filename));
  const ports = (await Promise.all(workers.map((worker) => once(worker, 'message')))).flat();
  workers.forEach(async (worker, at) => {
    await new Promise((done) => setTimeout(done, 1));
    worker.postMessage(ports[(at + 1) % 3]);
  });
  console.log('all have been told');
}

function serve() {
  const replica = new Replica();
  const server = createServer((socket) =>
    socket.once('data', (data) => {
      follow(replica, JSON.parse(data).params.data);
      server.close();
    }),
  ).listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));
  const call = JSON.stringify({ method: 'prepare', jsonrpc: '2.0', params: { signature: 'x'.repeat(40), data: { view: 1 } } });
  parentPort.once('message', (port) => connect(port, '127.0.0.1').end(`${call}\n`));
}

if (isMainThread) start();
else serve();
