// An HTTPS origin on the loopback interface, and the ways in which it can behave.

import { once } from 'node:events';
import type { RequestListener } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { Readable } from 'node:stream';
import { gzipSync } from 'node:zlib';
import type { Certificate } from './certificate.ts';

// A proxy can't reach the loopback interface of this machine.
process.env.no_proxy = '127.0.0.1';

export async function startOrigin(certificate: Certificate, respond: RequestListener) {
  const server = createServer(certificate, respond).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const close = () => server.close().closeAllConnections();
  const origin = { url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, requests: 0, connections: 0, close };
  server.prependListener('request', () => origin.requests++).on('connection', () => origin.connections++);
  return origin;
}

/** The body is the path, so a result shows which request it belongs to. */
export const echo: RequestListener = (request, response) => response.end(request.url);

export function delayed(delayMs: number, respond = echo): RequestListener {
  return (request, response) => setTimeout(respond, delayMs, request, response);
}

/** Each path has this number of pages. The body is the path with its query, such as /7?page=2. */
export function paged(pages: number): RequestListener {
  return (request, response) => {
    const page = Number(request.url!.split('=')[1] ?? 1);
    const next = page < pages ? `, <?page=${page + 1}>; rel="next"` : '';
    response.writeHead(200, { link: `</a,b>; title="no; rel=next, but"; rel="first"${next}`, 'x-pages': pages }).end(request.url);
  };
}

/** A token bucket. */
export function rateLimited(perSecond: number, burst: number, respond = echo): RequestListener {
  let [tokens, lastMs] = [burst, performance.now()];
  return (request, response) => {
    const nowMs = performance.now();
    [tokens, lastMs] = [Math.min(burst, tokens + ((nowMs - lastMs) * perSecond) / 1000), nowMs];
    if (tokens < 1) return response.writeHead(429, { 'retry-after': '1' }).end();
    tokens--;
    return respond(request, response);
  };
}

export const faults = {
  drip(_, response) {
    const timer = setInterval(() => response.write('.'), 50);
    response.on('close', () => clearInterval(timer));
  },
  silent: () => {},
  reset: ({ socket }) => socket.destroy(),
  truncated: ({ socket }) => socket.end('HTTP/1.1 200 OK\r\ncontent-length: 100\r\n\r\nhalf'),
  garbage: ({ socket }) => socket.end('this is not HTTP\r\n\r\n'),
  missing: (_, response) => response.writeHead(404).end(),
  crash: (_, response) => response.writeHead(500).end(),
  overloaded: (_, response) => response.writeHead(503).end(),
  huge: (_, response) => response.writeHead(200, { 'content-length': 1e12 }).flushHeaders(),
  endless: (_, response) => Readable.from(repeat(Buffer.alloc(65_536))).pipe(response),
  bomb: (_, response) => response.writeHead(200, { 'content-encoding': 'gzip' }).end(createBomb()),
  corrupt: (_, response) => response.writeHead(200, { 'content-encoding': 'gzip' }).end('this is not gzip'),
  loop: ({ url }, response) => response.writeHead(302, { location: url }).end(),
  file: (_, response) => response.writeHead(302, { location: 'file:///etc/passwd' }).end(),
} satisfies Record<string, RequestListener>;

export type Fault = keyof typeof faults;

/** The path names the fault, such as /drip. */
export const faulty: RequestListener = (request, response) => (faults[request.url!.slice(1) as Fault] ?? echo)(request, response);

/** 100 kB that expand to 100 MB. */
const createBomb = () => Buffer.concat(Array(100).fill(gzipSync(Buffer.alloc(1_000_000))));

function* repeat(chunk: Buffer) {
  while (true) yield chunk;
}
