// Two callers get the same free port, because neither listens yet: https://github.com/sindresorhus/get-port/issues/23
const { once } = require('node:events');
const { readFile } = require('node:fs/promises');
const { createServer } = require('node:net');
const { assertNoError, folderWith, startApart } = require('./parts/setup.cjs');
const getPort = require('get-port');

const host = '127.0.0.1';
const path = folderWith({ greeting: 'hello' });

async function startService(preferredPort) {
  const port = await getPort({ host, port: preferredPort });
  const greeting = await readFile(path('greeting'));
  const server = createServer((socket) => socket.end(greeting));
  await once(server.listen(port, host), 'listening');
  return server;
}

async function main() {
  // Not a fixed number, so that several runs of this program don't compete with each other.
  const preferredPort = await getPort({ host });
  const start = () => startService(preferredPort);
  const servers = await assertNoError('EADDRINUSE', 'two services got the same port', startApart(start, start));
  for (const server of servers) server.close();
}

main();
