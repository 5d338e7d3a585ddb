// An HTTP request arrives before the server has loaded its data.
import assert from 'node:assert';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { latencyMs, sleep, test } from './support/harness.mjs';

let catalog;
async function loadCatalog() {
  await sleep(latencyMs * 3); // cause
  catalog = 'books';
}
test('serves the catalog', async () => {
  loadCatalog();
  const server = createServer((_request, response) => response.writeHead(catalog ? 200 : 503).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  await sleep(50); // cause
  const response = await fetch(`http://127.0.0.1:${server.address().port}/catalog`);
  server.close();
  assert.equal(response.status, 200);
});
