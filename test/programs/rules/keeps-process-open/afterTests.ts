// A test leaves a server, a socket and an interval behind. Closed and unreferenced handles are not listed.
import { once } from 'node:events';
import { watch } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { after, test } from 'node:test';

test('connects', async () => {
  const server = createServer().listen(0, '127.0.0.1'); // finds: keeps-process-open: After its tests had finished, the process was kept open by a server at afterTests.ts:8, a connection to port … at afterTests.ts:10 and an interval at afterTests.ts:11.
  await once(server, 'listening');
  await once(connect((server.address() as AddressInfo).port, '127.0.0.1'), 'connect');
  setInterval(() => {}, 5000);
  setInterval(() => {}, 5000).unref();
  const watcher = watch(import.meta.filename);
  await new Promise((resolve) => setTimeout(resolve, 50));
  watcher.close();
});
after(() => void setTimeout(() => console.log('stop me'), 50));
