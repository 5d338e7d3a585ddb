// A request gets its response late, and the process exits in the same turn of the event loop.
import { createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';

function lookUp(callback: () => void): void {
  setTimeout(callback, 1100);
}

const server = createServer((_request, response) => {
  lookUp(() => {
    response.end();
    process.exit(0);
  });
}).listen(0, '127.0.0.1', () => get({ host: '127.0.0.1', port: (server.address() as AddressInfo).port }));
