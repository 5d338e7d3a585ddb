// A timeout aborts an HTTP request.
import assert from 'node:assert';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { latencyMs, sleep, test } from './support/harness.mjs';

test('gets the report', async () => {
  const server = createServer(async (_request, response) => {
    const timer = setTimeout(() => controller.abort(), 300); // cause
    await sleep(latencyMs); // cause
    clearTimeout(timer);
    response.end();
  });
  const controller = new AbortController();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${server.address().port}/reports/${crypto.randomUUID()}`;
  const response = await fetch(url, { signal: controller.signal }).catch(() => null);
  server.close().closeAllConnections();
  assert.ok(response);
});
