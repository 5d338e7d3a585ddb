// Stand-ins for a database and for Redis, with their clients: enough of both protocols for the examples of rules, which have no servers.

import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';

/** `answerTo`: null keeps the connection waiting. Returns the function that sends a message and waits for its answer. */
async function start(answerTo: (message: string) => string | null, lastOfAnswer: RegExp): Promise<(message: string) => Promise<void>> {
  const server = createServer((peer) => {
    let isBlocked = false;
    peer.unref().on('data', (bytes) => {
      for (const message of bytes.toString('latin1').split(/(?=\*\d+\r|Q\0\0\0)/)) {
        const answer = isBlocked ? null : answerTo(message);
        if (answer === null) isBlocked = true;
        else peer.write(answer, 'latin1');
      }
    });
  });
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
  await once(socket, 'connect');
  const pending: (() => void)[] = [];
  socket.on('data', (bytes) => {
    for (const _ of bytes.toString('latin1').matchAll(lastOfAnswer)) pending.shift()?.();
    if (pending.length === 0) socket.unref();
  });
  return (message) => {
    socket.ref().write(message, 'latin1');
    return new Promise((resolve) => pending.push(resolve));
  };
}

export async function connectToDatabase(): Promise<{ query(text: string): Promise<void> }> {
  let status = 'I';
  const send = await start((message) => {
    status = message.includes('BEGIN') ? 'T' : /COMMIT|ROLLBACK/.test(message) ? 'I' : status;
    return `Z\0\0\0\x05${status}`;
  }, /Z/g);
  await send('\0\0\0\x09\0\x03\0\0\0');
  return { query: (text) => send(`Q\0\0\0${String.fromCharCode(text.length + 5)}${text}\0`) };
}

export async function connectToRedis(): Promise<Record<'blpop' | 'rpush', (key: string, value: string) => Promise<void>>> {
  const send = await start((message) => (message.includes('BLPOP') && !message.includes('filled') ? null : ':1\r\n'), /\n/g);
  const command = (...items: readonly string[]): Promise<void> => send(`*${items.length}\r\n${items.map((item) => `$${item.length}\r\n${item}\r\n`).join('')}`);
  return { blpop: (key, timeout) => command('BLPOP', key, timeout), rpush: (key, value) => command('RPUSH', key, value) };
}
