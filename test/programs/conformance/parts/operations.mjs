// One asynchronous operation of each kind, as a function that calls back once.
import { execFile } from 'node:child_process';
import { pbkdf2 } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns';
import { createReadStream, promises, readFile, stat } from 'node:fs';
import http from 'node:http';
import { connect, createServer } from 'node:net';
import { gzip } from 'node:zlib';

const file = import.meta.filename;
const host = '127.0.0.1';

function socketEvent(event, done) {
  const server = createServer((socket) => {
    socket.resume().end('x');
    server.close();
  }).listen(0, host, () => connect(server.address().port, host).once(event, done).resume());
}

export const operations = {
  timer: (done) => setTimeout(done, 2),
  immediate: (done) => setImmediate(done),
  tick: (done) => process.nextTick(done),
  stat: (done) => stat(file, done),
  readFile: (done) => readFile(file, done),
  filePromise: (done) => promises.readFile(file).then(done),
  fileStream: (done) => createReadStream(file).on('close', done).resume(),
  gzip: (done) => gzip('text', done),
  pbkdf2: (done) => pbkdf2('password', 'salt', 1, 8, 'sha256', done),
  lookup: (done) => lookup('localhost', done),
  child: (done) => execFile('true', done),
  connect: (done) => socketEvent('connect', done),
  data: (done) => socketEvent('data', done),
  close: (done) => socketEvent('close', done),
  http: (done) => {
    const server = http.createServer((_, response) => response.end(() => server.close()));
    server.listen(0, host, () => http.get({ host, port: server.address().port, agent: false }, (response) => response.on('end', done).resume()));
  },
  datagram: (done) => {
    const socket = createSocket('udp4').on('message', () => done(socket.close()));
    socket.bind(0, host, () => socket.send('x', socket.address().port, host));
  },
  message: (done) => {
    const { port1, port2 } = new MessageChannel();
    port1.once('message', done);
    port2.postMessage('x');
  },
};
