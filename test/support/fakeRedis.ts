// A few lines that answer like Redis. INCR fails, BLPOP takes 100 ms, and KEYS 300 ms.

import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';

/** Returns the port. The server ends with the test. */
export async function startFakeRedis(onAnswer = (_name: string): void => {}): Promise<number> {
  let stored = '';
  const server = createServer(async (socket) => {
    socket.setNoDelay();
    for await (const bytes of socket.on('error', () => {}))
      for (const command of String(bytes).split('*').slice(1)) {
        const [, , name, , , , value] = command.split('\r\n');
        if (name === 'SET') stored = value;
        if (name === 'BLPOP') await sleep(100);
        if (name === 'KEYS') await sleep(300);
        socket.write({ GET: `$${stored.length}\r\n${stored}\r\n`, INCR: '-ERR not an integer\r\n', BLPOP: '*-1\r\n' }[name] ?? '+OK\r\n');
        onAnswer(name);
      }
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}
