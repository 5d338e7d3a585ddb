// Whether a real handle counts as keeping the event loop running.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, it } from 'vitest';
import { stateOf } from '../../../src/tracer/resources/handleState.ts';

it('a server is not open while it waits for the last phase of its closing', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const handle = Reflect.get(server, '_handle');
  const before = stateOf('server', handle);
  server.close();
  expect([before, stateOf('server', handle)]).toEqual(['open', 'passive']);
});
