// Dev servers, and the lanes of requests. `npm run soak -- servers` covers the larger frameworks.

import { describe, expect, it } from 'vitest';
import { record } from '../../e2e/support/record.ts';
import { exportLines, root } from '../../e2e/support/runs.ts';
import { without } from '../../e2e/support/variants.ts';
import { checkDevServer } from '../../support/servers/checkDevServer.ts';
import { smallServers } from '../../support/servers/devServers.ts';
import { byEffort, isThorough } from '../../support/thorough.ts';

describe('servers', () => {
  it.each(without(smallServers, byEffort(['fastify'], []), ({ project }) => project))(
    '$project answers as without the tracer, and its functions and routes are recorded across a reload',
    // The heap snapshot of a stopped server takes a second. Only the soak `thorough` judges stalls.
    (server) => checkDevServer(server, root, byEffort(['--no-heap-snapshot'], []), isThorough),
  );

  it('records the route, the outcome and the end of each request', async () => {
    const { trace } = await record(['servers/requests.mjs'], { node: process.execPath });
    const requests = exportLines(trace).filter(({ type, kind }) => type === 'span' && kind === 'request');
    expect(requests).toMatchObject([
      { name: 'GET /closed', outcome: 'unfinished' },
      { name: 'GET /shops/:id/orders/:order', outcome: 'succeeded', detail: 'HTTP 200' },
      { name: 'GET /shops/:id/orders/:order', outcome: 'failed', detail: 'HTTP 500' },
      { name: 'GET (not found)', outcome: 'succeeded', detail: 'HTTP 404' },
    ]);
    expect(requests[0].endNs).toBeLessThanOrEqual(requests[1].startNs as number);
  });
});

it('a scan leaves lanes for known routes, and a session id in a path is masked', async () => {
  const { trace } = await record(['servers/scanned.mjs'], { node: process.execPath });
  const lines = exportLines(trace);
  expect.soft(lines.filter(({ kind }) => kind === 'request').at(-1)?.name).toBe('GET /items/:name');
  expect(JSON.stringify(lines)).not.toContain('planted');
});
