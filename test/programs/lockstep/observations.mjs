// Prints what both ends of each case observe, in its order. The output must be the same with real and with simulated sockets.
// No case depends on which of two independent things is faster.

import { AsyncLocalStorage } from 'node:async_hooks';
import { exec, fork, spawn } from 'node:child_process';
import dgram from 'node:dgram';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import https from 'node:https';
import net from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import tls from 'node:tls';
import { MessageChannel, Worker } from 'node:worker_threads';
import * as certificate from '../conformance/parts/certificate.mjs';

const host = '127.0.0.1';
const trusting = { rejectUnauthorized: false };
const large = Buffer.alloc(12e6, 'x');
const describe = (error) => (error ? `${error.syscall ?? ''} ${error.code}`.trim() : 'ok');
const until = (emitter, name) => new Promise((resolve) => emitter.once(name, resolve));

/** Logs the events of a socket until it closes. Chunks that follow each other are one entry. */
function watch(socket, log, isReading = true) {
  for (const name of ['connect', 'secureConnect', 'end', 'finish', 'timeout']) socket.on(name, () => log.push(name));
  socket.on('error', (error) => log.push(`error ${describe(error)}`));
  const count = ({ length }) => log.push(length + (typeof log.at(-1) === 'number' ? log.pop() : 0));
  if (isReading) socket.on('data', count);
  return until(socket, 'close').then((hadError) => log.push(`close ${hadError}`));
}

async function listening(server, ...where) {
  await once(server.listen(...(where.length > 0 ? where : [0, host])), 'listening');
  return server;
}

/** A case with one connection. `play` gets both sockets. */
const pair =
  (play, { server: serverOptions = {}, client: clientOptions = {}, isReading = true, isSecure = false } = {}) =>
  async (near, far) => {
    const server = await listening(isSecure ? tls.createServer({ ...certificate }) : net.createServer(serverOptions));
    const client = (isSecure ? tls : net).connect({ port: server.address().port, host, ...trusting, ...clientOptions });
    const closed = [watch(client, near)];
    const accepted = until(server, isSecure ? 'secureConnection' : 'connection').then((socket) => {
      closed.push(watch(socket, far, isReading));
      return socket;
    });
    const [socket] = await Promise.all([accepted, until(client, isSecure ? 'secureConnect' : 'connect')]);
    await play(client, socket, near, far);
    await Promise.all(closed);
    server.close();
  };

async function udp(type = 'udp4', address = host, port = 0, options = {}) {
  const socket = dgram.createSocket({ type, ...options }).bind(port, address);
  await once(socket, 'listening');
  return socket;
}

async function closedPort() {
  const server = await listening(net.createServer());
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

const child = (code, options) => spawn(process.execPath, ['-e', code], options);

const cases = {
  'an answer and an orderly end': pair((client, socket) => {
    client.write('ping');
    socket.once('data', () => socket.end('pong!'));
  }),
  'a half-open connection': pair(
    (client, socket) => {
      client.end('all');
      socket.once('end', () => setTimeout(() => socket.end('later'), 5));
    },
    { server: { allowHalfOpen: true } },
  ),
  'destroy without unread data': pair((_client, socket) => socket.destroy()),
  'destroy with unread data': pair(
    async (client, socket) => {
      await new Promise((done) => client.write('unread', done));
      await sleep(30);
      socket.destroy();
    },
    { server: { pauseOnConnect: true }, isReading: false },
  ),
  resetAndDestroy: pair((_client, socket) => socket.resetAndDestroy()),
  'writes to a peer that has closed': pair(
    async (client, socket, near) => {
      socket.destroy();
      await until(client, 'end');
      const write = () => new Promise((done) => client.write('x', (error) => done(near.push(`write ${describe(error)}`))));
      await write();
      await sleep(30);
      await write();
    },
    { client: { allowHalfOpen: true } },
  ),
  'a write waits for its reader': pair(
    async (client, socket, near, far) => {
      near.push(`has room ${client.write(large, (error) => near.push(`write ${describe(error)}`))}`);
      client.on('drain', () => near.push('drain') && client.end());
      await sleep(30);
      near.push(`waits ${client.writableLength > 0}`);
      socket.on('end', () => far.push(`read ${socket.bytesRead}`)).resume();
    },
    { isReading: false },
  ),
  'a write that waits is cut off': pair(
    async (client, socket, near) => {
      client.write(large, (error) => near.push(`write ${describe(error)}`));
      await sleep(30);
      client.destroy();
      socket.destroy();
    },
    { server: { pauseOnConnect: true }, isReading: false },
  ),
  'an idle timeout': pair((client) => client.setTimeout(10, () => client.end())),
  'addresses and counters': pair((client, socket, near) => {
    near.push(client.localPort === socket.remotePort, client.remoteAddress, socket.remoteFamily, socket.address().address);
    client.setNoDelay(true).setKeepAlive(true, 1000).cork();
    client.write('é');
    client.write('ff00', 'hex');
    client.end(() => near.push(`wrote ${client.bytesWritten}`));
  }),
  'a buffer of the program': async (near) => {
    const server = await listening(net.createServer((socket) => socket.end('0123456789')));
    const callback = (length, buffer) => void near.push(buffer.toString('latin1', 0, length));
    await until(net.connect({ port: server.address().port, host, onread: { buffer: Buffer.alloc(4), callback } }), 'close');
    server.close();
  },
  'a refused connection': async (near) => {
    const client = net.connect(await closedPort(), host);
    client.write('early', (error) => near.push(`write ${describe(error)}`));
    await watch(client, near);
  },
  'destroy while connecting': async (near) => {
    const client = net.connect(await closedPort(), host);
    const closed = watch(client, near);
    process.nextTick(() => client.destroy());
    await closed;
  },
  'an address that is taken': async (near) => {
    const first = await listening(net.createServer());
    for (const where of [
      [first.address().port, host],
      [first.address().port, '0.0.0.0'],
    ])
      near.push(describe(await until(net.createServer().listen(...where), 'error')));
    first.close();
  },
  'a server closes after its connections': async (near, far) => {
    const server = await listening(net.createServer((socket) => watch(socket, far) && server.close(() => far.push('server closed'))));
    await Promise.all([watch(net.connect(server.address().port, host).end(), near), until(server, 'close')]);
  },
  'a Unix socket': async (near, far) => {
    const path = join(tmpdir(), `observations-${process.pid}.sock`);
    await watch(net.connect(path), near);
    const server = await listening(net.createServer(), path);
    near.push(describe(await until(net.createServer().listen(path), 'error')));
    const accepted = until(server, 'connection').then((socket) => watch(socket.end('hello'), far));
    await Promise.all([watch(net.connect(path), near), accepted]);
    server.close();
  },
  'the async context': async (near) => {
    const storage = new AsyncLocalStorage();
    const server = await storage.run('server', () => listening(net.createServer((socket) => socket.end('x'))));
    const client = storage.run('client', () => net.connect(server.address().port, host));
    for (const name of ['connect', 'data', 'end']) client.on(name, () => near.push(`${name} in ${storage.getStore()}`));
    await until(client, 'close');
    server.close();
  },
  TLS: pair(
    (client, socket) => {
      client.write(large.subarray(0, 3e6));
      client.end();
      socket.resume();
    },
    { isSecure: true },
  ),
  'TLS that is reset': async (near) => {
    const server = await listening(net.createServer((socket) => socket.once('data', () => socket.resetAndDestroy())));
    await watch(tls.connect({ port: server.address().port, host, ...trusting }), near);
    server.close();
  },
  'HTTP with keep-alive, and a hang-up': async (near, far) => {
    const answer = (request, response) => (request.url === '/cut' ? request.socket.destroy() : request.pipe(response));
    const server = await listening(http.createServer(answer).on('connection', () => far.push('connection')));
    const agent = new http.Agent({ keepAlive: true });
    for (const path of ['/a', '/b', '/cut']) {
      const request = http.request({ host, port: server.address().port, path, method: 'POST', agent }).end(path);
      request.on('response', (response) => response.on('data', (data) => near.push(`${response.statusCode} ${data}`)));
      await until(
        request.on('error', (error) => near.push(`${error.message} ${error.code}`)),
        'close',
      );
    }
    server.close();
  },
  'fetch and HTTPS': async (near) => {
    const answer = (_, response) => response.end('body');
    const [plain, secure] = [await listening(http.createServer(answer)), await listening(https.createServer({ ...certificate }, answer))];
    near.push(await (await fetch(`http://${host}:${plain.address().port}/`)).text());
    near.push(await fetch(`http://${host}:${await closedPort()}/`).catch((error) => describe(error.cause)));
    const response = await until(https.get({ host, port: secure.address().port, ...trusting }), 'response');
    near.push(String(await response.toArray()));
    for (const server of [plain, secure]) server.close().closeAllConnections();
  },
  'HTTP/2': async (near, far) => {
    for (const server of [http2.createServer(), http2.createSecureServer({ ...certificate })]) {
      server.on('stream', (stream, headers) => {
        if (headers[':path'] === '/refuse') return stream.on('error', () => {}).close(http2.constants.NGHTTP2_REFUSED_STREAM);
        stream.respond({ ':status': 201 }, { waitForTrailers: true });
        stream.on('wantTrailers', () => stream.sendTrailers({ sum: '1' })).pipe(stream);
      });
      const closed = until(server, 'session').then(async (session) => far.push((await until(session, 'close')) ?? 'session closed'));
      const session = http2.connect(`${server instanceof tls.Server ? 'https' : 'http'}://${host}:${(await listening(server)).address().port}`, trusting);
      const call = session.request({ ':method': 'POST' }).end(large.subarray(0, 300_000));
      call.on('response', (headers) => near.push(headers[':status'])).on('trailers', ({ sum }) => near.push(`sum ${sum}`));
      near.push(`${Buffer.concat(await call.toArray()).length} bytes`);
      near.push((await until(session.request({ ':path': '/refuse' }), 'error')).message);
      session.close();
      await Promise.all([closed, until(session, 'close'), new Promise((done) => server.close(done))]);
    }
  },
  UDP: async (near, far) => {
    const [server, client] = [await udp(), await udp('udp4', '0.0.0.0')];
    const { port } = server.address();
    near.push(describe(await until(dgram.createSocket('udp4').bind(port, host).unref(), 'error')));
    near.push(describe(await new Promise((done) => client.send(large.subarray(0, 66_000), port, host, done))));
    client.send(['a', 'b'], port, host, (error, bytes) => near.push(`${describe(error)} ${bytes}`));
    const [message, { address, port: from, size, family }] = await once(server, 'message');
    far.push(`${message} ${address} ${from === client.address().port} ${size} ${family}`);
    await once(server.close(), 'close');
    client.connect(port, host, () => client.send('nobody'));
    near.push(describe(await until(client, 'error')), client.remoteAddress().address);
    client.close();
  },
  'a child with pipes': async (near) => {
    const echo = child("process.stdin.on('data', (d) => console.log('got ' + d)).on('end', () => { console.error('bye'); process.exit(3); })");
    echo.on('spawn', () => near.push('spawn')).stdin.end('input');
    const [output, errors, ending] = await Promise.all([echo.stdout.toArray(), echo.stderr.toArray(), once(echo, 'close')]);
    near.push(String(output), String(errors), ending);
    near.push(describe(await until(spawn('no-such-program'), 'error')).replace(/ \S+ /, ' '));
    near.push(await new Promise((done) => exec(`"${process.execPath}" -p 1+1`, (error, text) => done(`${describe(error)} ${text}`))));
  },
  'signals and IPC': async (near) => {
    for (const signal of ['SIGTERM', 'SIGUSR2', 'SIGKILL']) {
      const peer = fork(join(import.meta.dirname, 'peer.cjs'), { serialization: signal === 'SIGKILL' ? 'advanced' : 'json' });
      peer.send({ type: 'hello', parent: process.pid });
      near.push(await until(peer, 'message'), peer.kill(signal), await once(peer, 'exit'));
    }
    const peer = fork(join(import.meta.dirname, 'peer.cjs'));
    peer.disconnect();
    near.push(await once(peer, 'exit'));
  },
  workers: async (near) => {
    const code = "require('node:worker_threads').parentPort.on('message', ({ port }) => port ? port.postMessage('hi') : process.exit(4))";
    const [first, second, failing] = [code, code, 'throw new Error("broken")'].map((text) => new Worker(text, { eval: true }));
    const failed = Promise.all([until(failing, 'error').then(({ message }) => message), until(failing, 'exit')]);
    const { port1, port2 } = new MessageChannel();
    first.postMessage({ port: port2 }, [port2]);
    near.push(await until(port1, 'message'));
    first.postMessage({});
    near.push(await Promise.all([until(first, 'exit'), until(port1, 'close')]).then(([exitCode]) => exitCode));
    second.postMessage({ port: undefined, isIgnored: near.push(await failed) });
    near.push(await until(second, 'exit'));
    const endless = new Worker('setInterval(() => {}, 1000)', { eval: true });
    await until(endless, 'online');
    near.push(await endless.terminate());
    new Worker('setInterval(() => {}, 1000)', { eval: true }).unref();
  },
};

for (const [name, play] of Object.entries(cases)) {
  const [near, far] = [[], []];
  await play(near, far);
  console.log(`${name}: ${JSON.stringify(near)} ${JSON.stringify(far)}`);
}
