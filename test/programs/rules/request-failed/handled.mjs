// Each route handles an error, and then fails for another reason.
import { once } from 'node:events';
import { readFile } from 'node:fs';
import { createServer } from 'node:http';

async function readCache() {
  throw new Error('cache miss');
}

const routes = {
  async '/caught'(request, response) { // finds: request-failed: GET /caught responded with 503. No error is known to have caused that.
    try {
      await readCache();
    } catch {}
    response.writeHead(503).end();
  },
  async '/settled'(request, response) { // finds: request-failed: GET /settled responded with 503. No error is known…
    await Promise.allSettled([readCache()]);
    response.writeHead(503).end();
  },
  '/ignored'(request, response) { // finds: request-failed: GET /ignored responded with 503. No error is known…
    readCache().catch(() => {});
    response.writeHead(503).end();
  },
  '/callback'(request, response) { // finds: request-failed: GET /callback responded with 503. No error is known…
    readFile('/missing', (error) => {
      if (error) process.exitCode = 0;
      response.writeHead(503).end();
    });
  },
  async '/second'(request, response) {
    try {
      await readCache().catch((error) => error);
      throw { message: 'out of stock' }; // finds: request-failed: GET /second responded with 500: object: out of stock
    } catch {
      try {
        await readCache();
      } catch {}
      response.writeHead(500).end();
    }
  },
};

const server = createServer((request, response) => void routes[request.url](request, response));
await once(server.listen(0, '127.0.0.1'), 'listening');
for (const path of Object.keys(routes)) await (await fetch(`http://127.0.0.1:${server.address().port}${path}`)).text();
server.close();
