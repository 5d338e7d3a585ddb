// Promises that TLS finishes its handshake before any data, keeps bytes in order, and reports a failed handshake.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import https from 'node:https';
import { connect, createServer } from 'node:tls';
import { cert, key } from './parts/certificate.mjs';
import { assertBytes, check, inOrder, listen, never, pattern, range, readAll } from './parts/checks.mjs';

const host = '127.0.0.1';

for (const maxVersion of ['TLSv1.2', 'TLSv1.3']) {
  check(`${maxVersion} echoes what was written before the handshake`, async () => {
    const server = createServer({ key, cert, maxVersion, allowHalfOpen: true }, (socket) => socket.pipe(socket));
    const client = connect({ host, port: await listen(server), rejectUnauthorized: false });
    const events = ['connect', 'secureConnect', 'data', 'end', 'close'];
    const step = inOrder(`events of a ${maxVersion} client`, events);
    for (const event of events) client.once(event, () => step(event));
    const written = inOrder(`write callbacks of ${maxVersion}`, range(3));
    const bytes = pattern(150_000);
    for (const index of range(3)) client.write(bytes.subarray(index * 50_000, (index + 1) * 50_000), () => written(index));
    assertBytes(await readAll(client.end()), bytes);
    server.close();
  });
}

check('an unknown certificate is rejected', async () => {
  const server = createServer({ key, cert }, (socket) => socket.on('error', () => {}).end('secret'));
  const client = connect({ host, port: await listen(server) }).on('data', never('data came from a rejected server'));
  await assert.rejects(once(client, 'secureConnect'), /certificate/);
  server.close();
});

check('HTTPS reuses its connection', async () => {
  const server = https.createServer({ key, cert, keepAliveTimeout: 0 }, (request, response) => response.end(request.url));
  const step = inOrder('HTTPS requests', ['handshake', '/0', '/1', '/2']);
  const port = await listen(server.on('secureConnection', () => step('handshake')));
  const agent = new https.Agent({ keepAlive: true, maxSockets: 1, rejectUnauthorized: false });
  for (const index of range(3)) {
    const [response] = await once(https.get({ host, port, agent, path: `/${index}` }), 'response');
    step(String(await readAll(response)));
  }
  agent.destroy();
  server.close();
});
