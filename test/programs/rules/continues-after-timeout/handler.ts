// A client aborts its request and repeats it. The server goes on with the first one, unless it cancels it or recognizes the second.
import { EventEmitter, once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

const steps = new EventEmitter();
let result: Promise<void> | undefined;

async function charge(signal?: AbortSignal): Promise<void> {
  await once(steps, 'paid', { signal }); // finds: continues-after-timeout: charge went on for … after its client had disconnected. It ran concurrently with its retry.
}

async function handle({ url }: IncomingMessage, response: ServerResponse): Promise<void> {
  const closed = new AbortController();
  if (url === '/cancelled') response.on('close', () => closed.abort());
  steps.emit('arrived');
  await (url === '/keyed' ? (result ??= charge()) : charge(closed.signal)).catch(() => {});
  response.end();
}

const server = createServer((request, response) => request.resume().on('end', () => void handle(request, response)));
await once(server.listen(0, '127.0.0.1'), 'listening');
const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

async function order(method: string, path: string): Promise<void> {
  const timeout = new AbortController();
  steps.once('arrived', () => setTimeout(() => timeout.abort(), 5));
  try {
    await fetch(origin + path, { method, body: '{}', signal: timeout.signal });
  } catch {
    steps.once('arrived', () => setTimeout(() => steps.emit('paid'), 60));
    await fetch(origin + path, { method, body: '{}' });
  }
}

await order('POST', '/orders');
await order('POST', '/cancelled');
await order('POST', '/keyed');
await order('PUT', '/stock');
server.close().closeAllConnections();
