// The report after a long run counts what happened in all of it.

import { expect, it } from 'vitest';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';

it('counts a failed request from before two million other records', async () => {
  const cwd = makeFolder({
    'app.mjs': `import { once } from 'node:events';
      import { createServer } from 'node:http';
      import { setImmediate as nextTurn } from 'node:timers/promises';
      const server = createServer((_request, response) => response.writeHead(500).end()).listen(0, '127.0.0.1');
      await once(server, 'listening');
      const fail = () => fetch('http://127.0.0.1:' + server.address().port + '/cart');
      async function work() { await null; }
      await fail();
      for (let count = 0; count < 400_000; count++) await (count % 500 === 0 ? nextTurn() : work());
      await fail();
      server.close();`,
  });
  const { stderr } = await launchHere(cwd, ['run', '--level', 'full', 'app.mjs']);
  expect(stderr).toMatch(/2 GET \/cart responded with 500/);
}, 120_000);
