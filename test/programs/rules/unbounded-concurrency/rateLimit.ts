// A server refuses most of the requests that arrive together.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

let requests = 0;
const server = createServer((_request, response) => response.writeHead(++requests > 10 ? 429 : 200).end()).listen(0, '127.0.0.1');
await once(server, 'listening');

async function download(url: string) {
  return (await fetch(url)).status;
}

const urls = Array(60).fill(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
await Promise.all(urls.map(download)); // finds: unbounded-concurrency: Top-level code started 60 connections concurrently, and HTTP 429 followed.
server.close();
