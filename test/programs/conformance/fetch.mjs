// Promises that fetch gets its own response, streams it in order, and can be aborted.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { assertBytes, check, closed, listen, pattern } from './parts/checks.mjs';

async function withServer(handler, use) {
  const server = createServer({ keepAliveTimeout: 0 }, handler);
  await use(`http://127.0.0.1:${await listen(server)}`, server);
  server.close().closeAllConnections();
}

check('overlapping requests get their own bodies', () =>
  withServer((request, response) => request.pipe(response), (url) => {
    const echo = async (body) => assertBytes(Buffer.from(await (await fetch(url, { method: 'POST', body })).arrayBuffer()), body);
    return Promise.all([10, 100_000, 300].map(pattern).map(echo));
  }));

check('a body streams before it ends', () =>
  withServer(() => {}, async (url, server) => {
    const fetched = fetch(url);
    const [, response] = await once(server, 'request');
    response.write('a');
    let text = '';
    for await (const chunk of (await fetched).body) {
      text += Buffer.from(chunk);
      if (text === 'a') response.write('b');
      if (text === 'ab') response.end('c');
    }
    assert.equal(text, 'abc');
  }));

check('an abort rejects the request and closes its connection', () =>
  withServer(() => {}, async (url, server) => {
    const controller = new AbortController();
    const rejected = assert.rejects(fetch(url, { signal: controller.signal }), { name: 'AbortError' });
    const [, response] = await once(server, 'request');
    controller.abort();
    await Promise.all([rejected, closed(response)]);
  }));
