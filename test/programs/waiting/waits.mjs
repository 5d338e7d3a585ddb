// Waits for one thing after the other, and does nothing else: its event loop is never blocked.

import { fork, spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { Agent, createServer, get } from 'node:http';
import { createServer as createTcpServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

const waitMs = 120;
const shell = (script) => spawn('bash', ['-c', script], { stdio: 'ignore' });
const listen = async (server) => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server.address().port;
};

async function waitForChild() {
  await once(shell(`sleep ${waitMs / 1000}`), 'exit');
}

/** The clients are not traced. */
async function waitForConnections() {
  const server = createTcpServer((socket) => socket.on('error', () => {}).end('hello'));
  const port = await listen(server);
  await once(shell(`for i in 1 2; do sleep ${waitMs / 1000}; exec 3<>/dev/tcp/127.0.0.1/${port}; exec 3>&-; done`), 'exit');
  server.close();
  await once(server, 'close');
}

async function waitForResponses() {
  const server = createServer((_request, response) => setTimeout(() => response.end('hello'), waitMs));
  const port = await listen(server);
  const agent = new Agent({ keepAlive: true });
  for (let request = 0; request < 2; request++) {
    const [response] = await once(get({ port, agent, host: '127.0.0.1' }), 'response');
    await once(response.resume(), 'end');
    await sleep(waitMs);
  }
  agent.destroy();
  server.closeAllConnections();
  server.close();
}

async function waitForWorker() {
  const worker = new Worker(`setTimeout(() => require('node:worker_threads').parentPort.postMessage(1), ${waitMs})`, { eval: true });
  await Promise.all([once(worker, 'message'), once(worker, 'exit')]);
}

async function waitForSharedMemory() {
  const cell = new Int32Array(new SharedArrayBuffer(4));
  const keepAlive = setTimeout(() => {}, 10_000);
  await Atomics.waitAsync(cell, 0, 0, waitMs).value;
  clearTimeout(keepAlive);
}

async function waitForDatagram() {
  const socket = createSocket('udp4').bind(0, '127.0.0.1');
  await once(socket, 'listening');
  shell(`sleep ${waitMs / 1000}; echo hello > /dev/udp/127.0.0.1/${socket.address().port}`);
  await once(socket, 'message');
  socket.close();
}

async function waitForSignal() {
  const received = once(process, 'SIGUSR2');
  // The exit of the shell may be reported before the signal.
  const keepAlive = setTimeout(() => {}, 10_000);
  shell(`sleep ${waitMs / 1000}; kill -USR2 ${process.pid}`);
  await received;
  clearTimeout(keepAlive);
}

async function waitForFork() {
  const child = fork(import.meta.filename, ['child']);
  await once(child, 'message');
  child.disconnect();
  await once(child, 'exit');
}

if (process.argv[2] === 'child') {
  process.once('disconnect', () => {});
  setTimeout(() => process.send('hello'), waitMs);
} else {
  const waits = [waitForChild, waitForConnections, waitForResponses, waitForWorker, waitForSharedMemory, waitForDatagram, waitForSignal, waitForFork];
  for (const wait of waits) await wait();
}
