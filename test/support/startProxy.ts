// An HTTP proxy that is not traced, for test/programs/outgoing/proxied.mjs.

import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';

/** Returns the environment variables of that program. The proxy ends with the test. */
export async function startProxy(): Promise<NodeJS.ProcessEnv> {
  const proxy = createServer((incoming, outgoing) => {
    const { headers, url: path } = incoming;
    request({ host: '127.0.0.1', port: String(headers['x-port']), path, headers }, (response) => response.pipe(outgoing)).end();
  });
  onTestFinished(() => proxy.close().closeAllConnections());
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return { PROXY_PORT: String((proxy.address() as AddressInfo).port) };
}
