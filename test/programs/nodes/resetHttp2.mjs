// A client resets its connection while the server is busy, and the server then reads its last request. Prints the requests that arrive.
import { once } from 'node:events';
import http2 from 'node:http2';
import { connect } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

const host = '127.0.0.1';
const ignore = () => {};

if (isMainThread) {
  const isReset = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(import.meta.filename, { workerData: isReset });
  const [port] = await once(worker, 'message');
  const socket = connect({ port, host, noDelay: true });
  const session = http2.connect(`http://${host}:${port}`, { createConnection: () => socket }).on('error', ignore);
  session.request({ ':path': '/first' }).on('error', ignore);
  await once(worker, 'message');
  await new Promise((resolve) => session.request({ ':method': 'POST', ':path': '/last' }).on('error', ignore).end('17', resolve));
  await turn();
  await once(socket.resetAndDestroy(), 'close');
  Atomics.store(isReset, 0, 1);
  Atomics.notify(isReset, 0);
} else {
  const server = http2.createServer().on('sessionError', ignore);
  server.on('session', (session) => session.on('close', () => server.close()));
  server.on('stream', (stream, headers) => {
    console.log(headers[':path']);
    stream.on('error', ignore).resume();
    parentPort.postMessage('busy');
    Atomics.wait(workerData, 0, 0);
  });
  server.listen(0, host, () => parentPort.postMessage(server.address().port));
}
