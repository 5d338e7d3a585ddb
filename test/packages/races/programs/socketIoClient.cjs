// A second namespace cancels the reconnection timer of the first one: https://github.com/socketio/socket.io/issues/3358
const { readFile } = require('node:fs/promises');
const { createServer } = require('node:http');
const { assertNoRace, folderWith, listen } = require('./parts/setup.cjs');
const connect = require('socket.io-client');

const path = folderWith({ room: 'news' });
// A gateway that gives up on the server behind it after a while.
const gateway = createServer((_, response) => setTimeout(() => response.writeHead(504).end(), 30));

async function main() {
  const url = await listen(gateway.unref());
  const options = { reconnectionAttempts: 1, reconnectionDelay: 200 };
  let hasRetried = false;
  connect(`${url}/chat`, options).on('reconnect_attempt', () => {
    hasRetried = true;
  });
  connect(`${url}/${await readFile(path('room'), 'utf8')}`, options);
  process.once('beforeExit', () => assertNoRace(hasRetried, 'the client never tried to reconnect'));
}

main();
