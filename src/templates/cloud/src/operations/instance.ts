// The process of one instance: an HTTP server that listens before it is ready, as many real ones do.

import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { trace } from '../runtime/annotations.ts';
import { createAnnotations, nodeOf } from './annotations.ts';
import { warmUpMs, workMs } from './platform.ts';

const [name, startMs] = process.argv.slice(2);
const annotations = createAnnotations(() => Date.now() - Number(startMs));
trace.publish({ node: nodeOf(name) });
const readyMs = performance.now() + warmUpMs;

const server = createServer(async function serve(request, response) {
  const id = String(request.headers['x-request-id']);
  annotations.arrival(id, name);
  if (performance.now() < readyMs) response.statusCode = 503;
  else if (request.url === '/work') await sleep(workMs);
  annotations.response(id, name, response.statusCode);
  response.end();
});
server.listen(0, '127.0.0.1', () => process.send!((server.address() as AddressInfo).port));
process.on('disconnect', () => process.exit());
