// Servers of HTTP/2 with both APIs. 20 orders are in flight, and each calls the same path, with `fetch` or with `node:http2`.
//
// An order prints `order N`, and the request that it causes prints `got N` when it has read its body.

import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { cert, key } from '../conformance/parts/certificate.mjs';

const orders = 20;
const unlucky = 7;
process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0';

async function listen(server, scheme) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `${scheme}://127.0.0.1:${server.address().port}`;
}

function charge(request, response) {
  let body = '';
  request.on('data', (chunk) => (body += chunk));
  request.on('end', async () => {
    console.log(`got ${body}`);
    await sleep(orders - Number(body));
    response.statusCode = Number(body) === unlucky ? 500 : 201;
    response.end(); // responds
  });
}
const payments = await listen(http2.createSecureServer({ key, cert }, charge), 'https');

const core = http2.createServer().on('stream', (stream, { ':path': path }) => {
  if (path === '/file') stream.respondWithFile(import.meta.filename);
  else if (path === '/dropped') stream.close(http2.constants.NGHTTP2_CANCEL);
  else {
    stream.pushStream({ ':path': '/pushed' }, (_error, pushed) => pushed.respond({}, { endStream: true }));
    stream.respond({ ':status': path === '/down' ? 503 : 200 }, { endStream: true }); // responds
  }
});

function call(session, headers, body) {
  return once(session.request(headers).end(body).resume(), 'close');
}

const session = http2.connect(payments, { rejectUnauthorized: false });
async function order(request, response) {
  const number = request.url.slice(1);
  console.log(`order ${number}`);
  if (number % 2 === 0) await call(session, { ':method': 'POST', ':path': '/charge' }, number);
  else await (await fetch(`${payments}/charge`, { method: 'POST', body: number })).text();
  response.end();
}
const shop = await listen(http.createServer(order), 'http');
await Promise.all(Array.from({ length: orders }, (_, number) => once(http.get(`${shop}/${number}`), 'response')));

const plain = http2.connect(await listen(core, 'http')).on('stream', (pushed) => pushed.resume());
for (const path of ['/items/17?ticket=1', '/down', '/file', '/dropped']) await call(plain, { ':path': path });
process.exit();
