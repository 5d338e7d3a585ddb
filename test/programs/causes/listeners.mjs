// Synchronous listeners of ports, a worker, a server and a socket.

import net from 'node:net';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

function usePort(count, listen) {
  const { port1, port2 } = new MessageChannel();
  listen(port2);
  for (let sent = 0; sent < count; sent++) port1.postMessage(sent);
  port1.close();
}

function usePorts() {
  const second = () => {};
  usePort(2, (port) => {
    function first() {
      port.off('message', first).on('message', second);
    }
    port.on('message', first);
  });
  usePort(1, (port) => port.on('message', function one() {}).on('message', function ofTwo() {}));
  const asynchronous = async () => {};
  usePort(1, (port) => port.on('message', asynchronous));
  usePort(1, (port2) => {
    port2.onmessage = () => {};
  });
}

function useSockets() {
  const server = net.createServer((socket) => {
    socket.on('data', () => server.close());
  });
  server.listen(0, '127.0.0.1', () => net.connect(server.address().port, '127.0.0.1').end('x'));
}

function useWorker() {
  const worker = new Worker(import.meta.filename);
  worker.on('message', (count) => (count < 2 ? worker.postMessage(count) : worker.terminate()));
  worker.postMessage(0);
}

if (isMainThread) {
  for (const use of [usePorts, useSockets, useWorker]) use();
} else {
  parentPort.on('message', (count) => parentPort.postMessage(count + 1));
}
