// The routes, outcomes and lanes of the requests of a server.

import { expect, it } from 'vitest';
import { record } from '../support/record.ts';
import { exportLines } from '../support/runs.ts';

it('records the route, the outcome and the end of each request', async () => {
  const { trace } = await record(['servers/requests.mjs'], { node: process.execPath });
  const requests = exportLines(trace).filter(({ type, kind }) => type === 'span' && kind === 'request');
  expect(requests).toMatchObject([
    { name: 'GET /closed', outcome: 'unfinished' },
    { name: 'GET /shops/:id/orders/:order', outcome: 'succeeded', detail: 'HTTP 200' },
    { name: 'GET /shops/:id/orders/:order', outcome: 'failed', detail: 'HTTP 500' },
    { name: 'GET (not found)', outcome: 'succeeded', detail: 'HTTP 404' },
    { name: 'GET /stop', outcome: 'succeeded', detail: 'HTTP 200' },
  ]);
  expect(requests[0].endNs).toBeLessThanOrEqual(requests[1].startNs as number);
});

it('a scan leaves lanes for known routes, and a session id in a path is masked', async () => {
  const { trace } = await record(['servers/scanned.mjs'], { node: process.execPath });
  const lines = exportLines(trace);
  expect.soft(lines.filter(({ kind }) => kind === 'request').at(-1)?.name).toBe('GET /items/:name');
  expect(JSON.stringify(lines)).not.toContain('planted');
});
