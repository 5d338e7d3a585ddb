// Asks its own server for replies with and without content, over HTTP/1 and HTTP/2.
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

const host = '127.0.0.1';
const grpc = { 'content-type': 'application/grpc' };

if (isMainThread) {
  const worker = new Worker(import.meta.filename);
  const [ports] = await once(worker, 'message');
  const post = (path) => fetch(`http://${host}:${ports[0]}/${path}`, { method: 'POST' }).then((response) => response.text());
  for (const path of ['none', 'noContent', 'chunked', 'object', 'number', 'sometimes', 'refused']) for (const _ of [1, 2]) await post(path);
  await post('vote');
  channel('trace-concurrency').publish({ state: { role: 'leader' } });

  const session = http2.connect(`http://${host}:${ports[1]}`);
  for (const path of ['/plain', '/text', '/peer/Beat', '/peer/Read'])
    await once(session.request({ ':method': 'POST', ':path': path, ...(path.startsWith('/peer') && grpc) }).end().resume(), 'close');
  session.close();
  worker.postMessage('end');
} else {
  let count = 0;
  const replies = {
    '/noContent': (response) => response.writeHead(204).end(),
    '/chunked': (response) => response.writeHead(200).end(),
    '/object': (response) => response.end(Buffer.from('{}')),
    '/number': (response) => response.end('17'),
    '/sometimes': (response) => response.end(count++ % 2 ? '' : '17'),
    '/refused': (response) => response.writeHead(count++ % 2 ? 200 : 409).end(),
    '/text': (response) => response.end('17'),
    '/peer/Beat': (response) => response.writeHead(200, grpc).end(Buffer.alloc(5)),
    '/peer/Read': (response) => response.writeHead(200, grpc).end(Buffer.from([0, 0, 0, 0, 2, 8, 1])),
  };
  const serve = (request, response) => (replies[request.resume().url] ?? (() => response.end()))(response);
  const servers = [http, http2].map(({ createServer }) => createServer(serve).listen(0, host));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  parentPort.postMessage(servers.map((server) => server.address().port));
  await once(parentPort, 'message');
  await Promise.all(servers.map((server) => server.closeAllConnections?.() ?? once(server.close(), 'close')));
}
