// An ordinary server in each of two workers, and their client. With `linked`, the second server also calls the first.

const { once } = require('node:events');
const { createServer } = require('node:http');
const { isMainThread, parentPort, Worker, workerData } = require('node:worker_threads');

const get = (port, path) => fetch(`http://127.0.0.1:${port}${path}`).then((response) => response.text());

async function visit() {
  const workers = [];
  let peer;
  for (const _ of [0, 1]) {
    workers.push(new Worker(__filename, { workerData: process.argv[2] === 'linked' ? peer : undefined }));
    [peer] = await once(workers.at(-1), 'message');
    for (const path of ['/items', '/sort', '/order']) await get(peer, path);
  }
  for (const worker of workers) worker.postMessage('stop');
}

function serve() {
  let sortOrder = 'asc';
  let cache = 'cold';
  const server = createServer(async (request, response) => {
    if (request.url === '/sort') sortOrder = sortOrder === 'asc' ? 'desc' : 'asc';
    if (request.url === '/items') cache = 'warm';
    if (request.url === '/items' && workerData) await get(workerData, '/price');
    response.end(JSON.stringify(request.url === '/order' ? { stage: 'SHIPPED', buyer: cache } : { sortOrder, items: [1, 2] }));
  }).listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));
  parentPort.once('message', () => server.close());
}

if (isMainThread) visit();
else serve();
