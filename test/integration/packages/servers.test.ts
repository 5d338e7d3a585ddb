// Dev servers. `npm run soak -- servers` covers the larger frameworks.

import { describe, it } from 'vitest';
import { root } from '../../e2e/support/runs.ts';
import { without } from '../../e2e/support/variants.ts';
import { checkDevServer } from '../../support/servers/checkDevServer.ts';
import { smallServers } from '../../support/servers/devServers.ts';
import { byEffort } from '../../support/thorough.ts';

describe('servers', () => {
  it.each(without(smallServers, byEffort(['fastify'], []), ({ project }) => project))(
    '$project answers as without the tracer, and its functions and routes are recorded across a reload',
    // The heap snapshot of a stopped server takes a second.
    (server) => checkDevServer(server, root, byEffort(['--no-heap-snapshot'], [])),
  );
});
