// Leaves requests open in several ways. Prints "ready" after they have been open for two seconds, and whether the reset one was collected.
import { once } from 'node:events';
import http from 'node:http';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

async function upload() {
  await new Promise(() => {});
}

async function delegate() {
  return upload();
}

let reset;
const server = http.createServer((request, response) => {
  if (request.url === '/reset') {
    reset = new WeakRef(request);
    request.socket.resetAndDestroy();
  }
  if (request.url === '/events') response.writeHead(200).write('data: 1\n\n');
  if (request.url === '/delegated') void delegate();
  if (request.url === '/upload') request.resume().on('end', upload);
});
await once(server.listen(0, '127.0.0.1'), 'listening');

async function send(line, headers = '') {
  const socket = connect(server.address().port, '127.0.0.1').on('error', () => {});
  socket.resume().write(`${line} HTTP/1.1\r\nHost: localhost\r\n${headers}\r\n`);
  await new Promise((resolve) => server.once('request', () => resolve()));
  return socket;
}

await send('GET /reset');
await send('GET /events');
await send('GET /delegated');
const uploader = await send('POST /upload', 'Content-Length: 1\r\n');
// The handler of the upload is the next async function that is called after this request.
server.once('request', () => uploader.write('x'));
connect(server.address().port, '127.0.0.1').write('GET /poll HTTP/1.1\r\nHost: localhost\r\n\r\n');
await sleep(2000);
globalThis.gc();
console.log('ready', reset.deref() === undefined);
setInterval(() => {}, 50);
