// `transports.mjs NAME`: peers send numbers to a hub at random times, and the hub prints their order.

import { fork } from 'node:child_process';
import { randomInt } from 'node:crypto';
import dgram from 'node:dgram';
import http from 'node:http';
import http2 from 'node:http2';
import { createRequire } from 'node:module';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import * as certificate from '../conformance/parts/certificate.mjs';

const peers = process.env.PEERS ?? 'abc';
const [name, peer] = isMainThread ? process.argv.slice(2) : workerData;
const [port, rounds] = [7100, 4];
const fromPackages = (id) => createRequire(`${process.env.PACKAGES}/`)(id);
const lines = (socket, got) => socket.on('data', (data) => String(data).trim().split('\n').map(got));
const write = (socket) => (text) => new Promise((done) => socket.unref().write(`${text}\n`, done));
const body = async (stream) => String(await stream.toArray());
const identity = (value) => Buffer.from(value);
const service = { tell: { path: '/Hub/Tell', requestSerialize: identity, requestDeserialize: String, responseSerialize: identity, responseDeserialize: String } };

/** For each: what the hub does with `got`, and what makes the function with which a peer sends. */
const transports = {
  tcp: [(got) => net.createServer((socket) => lines(socket, got)).listen(port), () => write(net.connect(port))],
  unix: [(got) => net.createServer((socket) => lines(socket, got)).listen('hub.sock'), () => write(net.connect('hub.sock'))],
  tls: [
    (got) => tls.createServer({ ...certificate }, (socket) => lines(socket, got).on('error', () => {})).listen(port),
    () => write(tls.connect(port, { rejectUnauthorized: false })),
  ],
  http: [
    (got) => http.createServer(async (request, response) => response.end(got(await body(request)))).listen(port),
    () => async (text) => (await fetch(`http://localhost:${port}/tell`, { method: 'POST', body: text })).text(),
  ],
  http2: [
    (got) => http2.createServer(async (request, response) => response.end(got(await body(request)))).listen(port),
    () => {
      const session = http2.connect(`http://localhost:${port}`);
      return (text) => body(session.request({ ':method': 'POST' }).end(text));
    },
  ],
  udp: [
    (got) => dgram.createSocket('udp4', (data) => got(String(data))).bind(port),
    () => {
      const socket = dgram.createSocket('udp4');
      return (text) => new Promise((done) => socket.send(text, port, done));
    },
  ],
  ipc: [() => {}, () => (text) => process.send(JSON.parse(text))],
  ports: [() => {}, () => (text) => parentPort.postMessage(JSON.parse(text))],
  websocket: [
    (got) => new (fromPackages('ws').WebSocketServer)({ port }).on('connection', (socket) => socket.on('message', (data) => got(String(data)))),
    async () => {
      const socket = new WebSocket(`ws://localhost:${port}`);
      await new Promise((open) => socket.addEventListener('open', open));
      return (text) => socket.send(text);
    },
  ],
  grpc: [
    (got) => {
      const { Server, ServerCredentials } = fromPackages('@grpc/grpc-js');
      const server = new Server();
      server.addService(service, { tell: ({ request }, answer) => answer(null, got(request) ?? '') });
      server.bindAsync(`127.0.0.1:${port}`, ServerCredentials.createInsecure(), () => {});
    },
    () => {
      const { makeGenericClientConstructor, credentials } = fromPackages('@grpc/grpc-js');
      const client = new (makeGenericClientConstructor(service))(`localhost:${port}`, credentials.createInsecure());
      return (text) => new Promise((done) => client.tell(text, done));
    },
  ],
};

if (peer === undefined) {
  const order = [];
  const note = ({ from, stamp }) => {
    if (order.push(`${from}@${stamp}`) < peers.length * rounds) return;
    console.log(order.join(' '));
    process.exit();
  };
  transports[name][0]((text) => note(JSON.parse(text)));
  for (const id of peers)
    (name === 'ports' ? new Worker(import.meta.filename, { workerData: [name, id] }) : fork(import.meta.filename, [name, id])).on('message', note);
} else {
  const send = await transports[name][1]();
  for (let round = 0; round < rounds; round++) {
    await sleep(20 * Math.random() + randomInt(20));
    await send(JSON.stringify({ type: 'tell', from: peer, stamp: `${Date.now() % 1e4}/${process.pid}` }));
  }
  await sleep(1000);
  process.exit();
}
