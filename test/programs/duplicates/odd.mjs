// Requests that can't be copied, or whose answers can't be kept. It prints what the client gets, and how often the handler has run.
// The test puts a certificate beside it.

import { once } from 'node:events';
import { request as send } from 'node:http';
import { connect, createServer } from 'node:http2';
import https from 'node:https';
import { Socket } from 'node:net';
import { cert, key } from './certificate.mjs';
import { post, serve } from './serve.mjs';

const calls = {};
const turns = [];
const leave = new AbortController();
const count = (name) => {
  calls[name] = (calls[name] ?? 0) + 1;
  return calls[name];
};
const lengthOf = async (stream) => (await Array.fromAsync(stream)).reduce((sum, { length }) => sum + length, 0);
const { promise: hasArrived, resolve: arrive } = Promise.withResolvers();
const { promise: isReleased, resolve: release } = Promise.withResolvers();

const handlers = {
  async echo(request, response) {
    const text = `${request.headers['x-note']} ${await lengthOf(request)} ${request.socket.localPort === Number(new URL(url).port)}`;
    response.writeHead(201, { 'set-cookie': [`token=${calls.echo}`, 'other=1'] }).end(text);
  },
  events: (_, response) => response.write('data: 1\n\n'),
  download: (_, response) => response.end(Buffer.alloc(5e6)),
  upload: async (request, response) => response.end(String(await lengthOf(request))),
  chunks: async (request, response) => response.end(String(await lengthOf(request))),
  cut: (request) => request.socket.destroy(),
  slow: () => {
    arrive();
    return isReleased;
  },
  meanwhile: () => release(),
  ordered: (request, response) => turns.push(request.headers['x-turn']) && response.end(`<${turns.at(-1)}>`),
  abandoned: () => new Promise(() => leave.abort()),
};
const counted = Object.entries(handlers).map(([name, handle]) => [name, (...args) => count(name) && handle(...args)]);
const url = await serve(Object.fromEntries(counted));
const results = {};

const echo = await post(`${url}/echo`, { body: 'abc', headers: { 'x-note': 'hello' } });
results.echo = [echo.status, await echo.text(), echo.headers.getSetCookie()];

const events = (await post(`${url}/events`)).body.getReader();
results.events = Buffer.from((await events.read()).value).toString();
await events.cancel();

results.download = await lengthOf((await post(`${url}/download`)).body);
results.upload = await (await post(`${url}/upload`, { body: Buffer.alloc(17e6) })).text();

const chunked = send(`${url}/chunks`, { method: 'POST' });
chunked.write(Buffer.alloc(17e6));
results.chunks = (await Array.fromAsync((await once(chunked.end('!'), 'response'))[0])).join('');

results.cut = await post(`${url}/cut`).catch(({ message }) => message);

const slow = post(`${url}/slow`);
await hasArrived;
results.meanwhile = [(await post(`${url}/meanwhile`)).status, (await slow).status];

// A library for mocks takes over all later connections.
const { connect: connectSocket } = Socket.prototype;
const pipelined = new Socket().connect(new URL(url).port, '127.0.0.1');
Socket.prototype.connect = () => {};
pipelined.write('POST /ordered HTTP/1.1\r\nHost: a\r\nX-Turn: 1\r\n\r\nPOST /ordered HTTP/1.0\r\nX-Turn: 2\r\n\r\n');
results.ordered = [(await Array.fromAsync(pipelined)).join('').match(/<\d>/g).join(''), turns.join('')];
Socket.prototype.connect = connectSocket;

await post(`${url}/abandoned`, { signal: leave.signal }).catch(() => {});

const server = createServer((_, response) => response.end(String(count('http2'))));
await once(server.listen(0, '127.0.0.1'), 'listening');
const session = connect(`http://127.0.0.1:${server.address().port}`);
results.http2 = await lengthOf(session.request({ ':method': 'POST', ':path': '/http2' }).end());

const secure = https.createServer({ key, cert }, (_, response) => response.end(String(count('tls'))));
await once(secure.listen(0, '127.0.0.1'), 'listening');
const encrypted = https.request(`https://127.0.0.1:${secure.address().port}/tls`, { method: 'POST', rejectUnauthorized: false });
results.tls = await lengthOf((await once(encrypted.end(), 'response'))[0]);

console.log(JSON.stringify({ results, calls }));
process.exit(7);
