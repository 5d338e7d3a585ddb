// The HTTP response to an older search overwrites that to a newer one.
import assert from 'node:assert';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { latencyMs, test } from './support/harness.mjs';

test('shows the last search', async () => {
  const server = createServer((request, response) => setTimeout(() => response.end(request.url), request.url === '/a' ? latencyMs : 300));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  let shown;
  async function search(text) {
    const response = await fetch(`http://127.0.0.1:${server.address().port}/${text}`); // cause
    shown = await response.text();
  }
  await Promise.all([search('a'), search('ab')]);
  server.close();
  assert.equal(shown, '/ab');
});
