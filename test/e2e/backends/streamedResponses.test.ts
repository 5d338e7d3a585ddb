// The first chunk and the longest pause of a streamed response, for its server and its client.

import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';

const source = `
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
const seen = Promise.withResolvers();
const server = createServer(async (request, response) => {
  if (request.url === '/whole') return response.end('all');
  response.write('first');
  await seen.promise;
  await sleep(20);
  response.end('last');
}).listen(0, '127.0.0.1');
await once(server, 'listening');
for await (const chunk of (await fetch('http://127.0.0.1:' + server.address().port + '/stream')).body) seen.resolve();
await (await fetch('http://127.0.0.1:' + server.address().port + '/whole')).text();
server.close();
`;

it('a streamed response has its first chunk and its longest pause on both sides', async () => {
  const { cwd, trace } = await recordSource('stream.mjs', source);
  const streams = loadTrace(trace).trace.observations.filter((fact) => fact.kind === 'responseStreamed');
  expect(streams.filter(({ pauseStartNs, pauseEndNs }) => pauseEndNs - pauseStartNs > 15e6).length).toBeGreaterThanOrEqual(2);
  expect((await runCliHere(cwd, 'flows', trace, '--match', '/stream')).stdout).toMatch(
    /GET \/stream .* first chunk after .* longest pause/,
  );
  expect((await runCliHere(cwd, 'flows', trace, '--match', '/whole')).stdout).not.toContain('chunk');
});
