// Promises that Unix sockets keep the bytes of each connection apart and in order, and that their file lives as long as the server.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { assertBytes, check, pattern, readAll, temporaryFolder } from './parts/checks.mjs';

const folder = temporaryFolder();

check('overlapping connections get their own echo', async () => {
  const path = join(folder, 'echo');
  const server = createServer({ allowHalfOpen: true }, (socket) => socket.pipe(socket));
  await once(server.listen(path), 'listening');
  assert.ok(existsSync(path));
  const echo = async (length) => assertBytes(await readAll(connect(path).end(pattern(length))), pattern(length));
  await Promise.all([1, 70_000, 13, 500_000].map(echo));
  await once(server.close(), 'close');
  await assert.rejects(once(connect(path), 'connect'), { code: 'ENOENT' });
});

check('what was written before the peer closed can be read later', async () => {
  const path = join(folder, 'late');
  const server = createServer((socket) => socket.write('last words', () => socket.destroy()));
  await once(server.listen(path), 'listening');
  const client = connect(path);
  await once(server, 'connection');
  await once(server.close(), 'close');
  assert.equal(String(await readAll(client)), 'last words');
});
