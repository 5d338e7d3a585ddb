// A test expects the failure.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';

test('responds with 500 to a broken body', async () => {
  const server = createServer((request, response) => {
    try {
      JSON.parse('{'); // finds: request-failed: GET / responded with 500: SyntaxError…
    } catch {
      response.writeHead(500).end();
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  assert.equal((await fetch(`http://127.0.0.1:${server.address().port}`)).status, 500);
  server.close();
});
