// Traces the dev servers of the frameworks in test/packages/servers. `npm test` does the same for Express, Fastify and Vite.

import { checkDevServer } from '../../support/servers/checkDevServer.ts';
import { largeServers } from '../../support/servers/devServers.ts';
import { type SoakResult, watchRun } from '../soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const { stdout: installation, code } = await watchRun(process.execPath, ['scripts/installing/ensureTools.mjs', 'servers']);
  if (code !== 0) throw new Error('Could not install the packages of test/packages/servers.');
  for (const server of largeServers) {
    const name = `${server.project} (${server.command})`;
    yield await checkDevServer(server, installation).then(
      () => ({ text: `${name}: same responses, expected functions and route, no warnings`, hasPassed: true }),
      (error: Error) => ({ text: `${name}: ${error.message}`, hasPassed: false }),
    );
  }
}
