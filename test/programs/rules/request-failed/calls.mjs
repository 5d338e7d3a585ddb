// Calls to a server that is not traced. One is retried until it succeeds, and one stays failed.
import { createServer } from 'node:net';

let busyLeft = 1;
const statusOf = (head) => (head.includes('/stock') && busyLeft-- <= 0 ? 200 : 503);
const server = createServer((socket) =>
  socket.once('data', (head) => socket.end(`HTTP/1.1 ${statusOf(String(head))} X\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`)),
);
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
const origin = `http://127.0.0.1:${server.address().port}`;

async function loadStock() {
  for (let isLoaded = false; !isLoaded; ) isLoaded = (await fetch(`${origin}/stock`)).ok;
}

async function loadPrices() {
  await fetch(`${origin}/prices`); // finds: request-failed: The call GET …/prices got the status 503. The trace does not have the error of that server.
}

await loadStock();
await loadPrices();
server.close();
