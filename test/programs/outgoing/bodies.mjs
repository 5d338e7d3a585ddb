// Posts orders of one length to one URL, with each client. Order 1 fails once, order 2 always fails, and order 3 is no retry of either.
import { once } from 'node:events';
import { request } from 'node:http';
import http2 from 'node:http2';
import { createServer } from 'node:net';
import { text } from 'node:stream/consumers';

const seen = new Set();
function statusOf(path, order) {
  const fails = order.endsWith('2') || (order.endsWith('1') && !seen.has(path));
  seen.add(path);
  return fails ? 500 : 200;
}

// A server of HTTP would account for the failures itself.
const plain = createServer((socket) => {
  let received = '';
  socket.on('data', (chunk) => {
    received += chunk;
    const [, path, order] = /^POST (\S+).*(order \d)/s.exec(received) ?? [];
    if (order !== undefined && socket.writable) socket.end(`HTTP/1.1 ${statusOf(path, order)} X\r\nconnection: close\r\ncontent-length: 0\r\n\r\n`);
  });
});
const multiplexed = http2.createServer(async (incoming, response) => response.writeHead(statusOf(incoming.url, await text(incoming))).end());
for (const server of [plain, multiplexed]) await once(server.listen(0, '127.0.0.1').unref(), 'listening');
const origin = `http://127.0.0.1:${plain.address().port}`;
const session = http2.connect(`http://127.0.0.1:${multiplexed.address().port}`);

async function viaFetch(body) {
  await fetch(`${origin}/fetch`, { method: 'POST', body });
}

async function viaHttp(body) {
  const call = request(`${origin}/http`, { method: 'POST' });
  call.write(`${'s3cr'}3t`);
  const [response] = await once(call.end(body), 'response');
  await text(response);
}

async function viaHttp2(body) {
  await text(session.request({ ':method': 'POST', ':path': '/http2' }).end(body));
}

for (const post of [viaFetch, viaHttp, viaHttp2]) for (const order of [1, 2, 3, 1, 2]) await post(`order ${order}`);
session.close();
