// Connects two nodes over each transport. The `host` starts its `guest`, and each resolves to its function `send(text)`.
//
// That function resolves once the message has left the program. `got` is called for each message that arrives. A side that can only answer
// resolves to null, and calls `answer(send)` for each request.

import { createHash } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import { createInterface } from 'node:readline';
import tls from 'node:tls';
import { BroadcastChannel, MessageChannel, parentPort, postMessageToThread } from 'node:worker_threads';

const host = '127.0.0.1';
const ignore = () => {};
const whenDone = (act) => new Promise((resolve, reject) => act((error) => (error ? reject(error) : resolve())));
/** A port carries objects, and a stream their text. */
const cloneOf = (text) => (text.startsWith('{') ? JSON.parse(text) : text);

async function listen(server, address = { port: 0, host }) {
  await once(server.listen(address), 'listening');
  return address.path ? address : { port: server.address().port, host };
}

function overLines(input, output, got) {
  output.on('error', ignore);
  createInterface({ input }).on('line', got).on('error', ignore);
  return (text) => whenDone((done) => output.write(`${text}\n`, done));
}

function overSockets(createServer, event, connect, addressOf = () => undefined) {
  return {
    async host({ start, got, path }) {
      const server = createServer();
      start(await listen(server, addressOf(path)));
      const [socket] = await once(server, event);
      return overLines(socket, socket, got);
    },
    guest({ address, got }) {
      const socket = connect(address);
      return overLines(socket, socket, got);
    },
  };
}

function overPort(port, got) {
  port.on('message', got);
  return async (text) => port.postMessage(cloneOf(text));
}

function overChannel(child, got) {
  child.on('message', got).on('error', ignore);
  return (text) => whenDone((done) => child.send(cloneOf(text), done));
}

function overBroadcasts(name, got) {
  const channel = new BroadcastChannel(name);
  channel.onmessage = got;
  return async (text) => channel.postMessage(cloneOf(text));
}

function overThreads(threadId, got) {
  process.on('workerMessage', got);
  return (text) => postMessageToThread(threadId, cloneOf(text));
}

async function bindDatagrams(got) {
  const socket = createSocket('udp4').on('message', got).on('error', ignore);
  await once(socket.bind(0, host), 'listening');
  return socket;
}

/** Every other response is empty. */
function serveRequests(createServer) {
  return async ({ start, got, answer }) => {
    let count = 0;
    const server = createServer((request, response) => {
      request.on('error', ignore).resume();
      request.on('end', () => {
        got();
        answer(() => whenDone((done) => response.end(count++ % 2 === 0 ? '' : 'some text', done)));
      });
    });
    start(await listen(server.on('sessionError', ignore)));
    return null;
  };
}

/** Reads short frames, which a client masks. */
function readFrames(socket, got) {
  let kept = Buffer.alloc(0);
  socket.on('error', ignore).on('data', (bytes) => {
    kept = Buffer.concat([kept, bytes]);
    for (; kept.length >= 6 + (kept[1] & 0x7f); kept = kept.subarray(6 + (kept[1] & 0x7f))) got();
  });
}

const secrets = { ciphers: 'PSK+HIGH', maxVersion: 'TLSv1.2' };
const psk = Buffer.from('0123456789abcdef');
const pathOf = (text) => `/${cloneOf(text).type ?? ''}`;

export const links = {
  tcp: overSockets(net.createServer, 'connection', net.connect),
  unix: overSockets(net.createServer, 'connection', net.connect, (path) => ({ path })),
  tls: overSockets(
    () => tls.createServer({ ...secrets, pskCallback: () => psk }),
    'secureConnection',
    (address) => tls.connect({ ...address, ...secrets, pskCallback: () => ({ psk, identity: 'guest' }), checkServerIdentity: ignore }),
  ),
  udp: {
    async host({ start, got, learn }) {
      const socket = await bindDatagrams(got);
      start({ port: socket.address().port });
      const port = await learn();
      return (text) => whenDone((done) => socket.send(text, port, host, done));
    },
    async guest({ address, got, tell }) {
      const socket = await bindDatagrams(got);
      tell(socket.address().port);
      return (text) => whenDone((done) => socket.send(text, address.port, host, done));
    },
  },
  http: {
    host: serveRequests(http.createServer),
    guest:
      ({ address, got }) =>
      (text) =>
        whenDone((done) => {
          const request = http.request({ ...address, method: 'POST', path: pathOf(text) }, (response) => got(response.resume()));
          request.on('error', done).end(text, done);
        }),
  },
  fetch: {
    host: serveRequests(http.createServer),
    // `fetch` does not say when a request has left, so only its arrival counts.
    guest:
      ({ address, got }) =>
      async (text) => {
        fetch(`http://${host}:${address.port}${pathOf(text)}`, { method: 'POST', body: text })
          .then((response) => response.text())
          .then(got, ignore);
        throw new Error('not known to be sent');
      },
  },
  http2: {
    host: serveRequests(http2.createServer),
    guest({ address, got }) {
      const session = http2.connect(`http://${host}:${address.port}`).on('error', ignore);
      return (text) =>
        whenDone((done) => {
          const stream = session.request({ ':method': 'POST', ':path': pathOf(text) });
          // A stream that has failed also finishes.
          stream.on('response', got).on('error', done).resume();
          stream.on('close', () => done(new Error('closed'))).end(text, (error) => done(error ?? (stream.id === undefined || stream.destroyed)));
        });
    },
  },
  websocket: {
    async host({ start, got }) {
      const server = http.createServer();
      start(await listen(server));
      const [request, socket] = await once(server, 'upgrade');
      const key = `${request.headers['sec-websocket-key']}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`;
      const accept = createHash('sha1').update(key).digest('base64');
      socket.write(`HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Accept: ${accept}\r\n\r\n`);
      readFrames(socket, got);
      return (text) => whenDone((done) => socket.write(Buffer.from([0x81, text.length, ...Buffer.from(text)]), done));
    },
    async guest({ address, got }) {
      const socket = new WebSocket(`ws://${host}:${address.port}`);
      socket.onmessage = got;
      await new Promise((resolve, reject) => Object.assign(socket, { onopen: resolve, onerror: reject }));
      return async (text) => {
        socket.send(text);
        throw new Error('not known to be sent');
      };
    },
  },
  ipc: { host: ({ start, got }) => overChannel(start({}), got), guest: ({ got }) => overChannel(process, got) },
  pipe: {
    host({ start, got }) {
      const { stdout, stdin } = start({});
      return overLines(stdout, stdin, got);
    },
    guest: ({ got }) => overLines(process.stdin, process.stdout, got),
  },
  worker: { host: ({ start, got }) => overPort(start({}), got), guest: ({ got }) => overPort(parentPort, got) },
  messagePort: {
    host({ start, got }) {
      const { port1, port2 } = new MessageChannel();
      start({ port: port2 }, [port2]);
      return overPort(port1, got);
    },
    guest: ({ address, got }) => overPort(address.port, got),
  },
  broadcastChannel: {
    async host({ start, got, learn }) {
      const send = overBroadcasts('traffic', got);
      start({});
      await learn();
      return send;
    },
    guest({ got, tell }) {
      const send = overBroadcasts('traffic', got);
      tell(1);
      return send;
    },
  },
  workerMessage: {
    async host({ start, got, learn }) {
      const send = overThreads(1, got);
      start({});
      await learn();
      return send;
    },
    guest({ got, tell }) {
      const send = overThreads(0, got);
      tell(1);
      return send;
    },
  },
};
