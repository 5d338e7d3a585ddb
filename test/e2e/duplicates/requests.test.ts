// Under `explore --duplicate`, every client gets one whole answer, also if its request can't be copied.

import { expect, it } from 'vitest';
import { launchHere } from '../support/launchHere.ts';
import { duplicate, makeProject } from './duplicate.ts';

it('passes on streams, uploads, TLS and HTTP/2, and lists them as not checked', async () => {
  const { verdicts, stderr, code } = await duplicate('odd.mjs');
  const { results, calls } = JSON.parse(stderr.trim().split('\n').at(-1));
  expect(results).toEqual({
    echo: [201, 'hello 3 true', ['token=3', 'other=1']],
    events: 'data: 1\n\n',
    download: 5e6,
    upload: '17000000',
    chunks: '17000001',
    cut: 'fetch failed',
    meanwhile: [200, 200],
    ordered: ['<1><2>', '111222'],
    http2: 1,
    tls: 1,
  });
  expect(calls).toEqual({
    echo: 3,
    events: 2,
    download: 2,
    upload: 1,
    chunks: 1,
    cut: 3,
    slow: 3,
    meanwhile: 1,
    ordered: 6,
    abandoned: 2,
    http2: 1,
    tls: 1,
  });
  expect(verdicts).toMatchObject({
    'POST /events': 'stream',
    'POST /download': 'stream',
    'POST /upload': 'upload',
    'POST /chunks': 'upload',
    'POST /meanwhile': 'busy',
    'POST /abandoned': 'cut',
    'POST /http2': 'http2',
    'POST /tls': 'tls',
  });
  // The program has exited with 7, and no route was checked.
  expect(code).toBe(2);
});

it('gives each copy the trailers of the request, and the client those of the response', async () => {
  const cwd = makeProject({
    'app.mjs': `import { once } from 'node:events';
import { createServer, request } from 'node:http';
const seen = [];
const server = createServer(async (incoming, response) => {
  await once(incoming.resume(), 'end');
  seen.push(incoming.trailers.sum);
  response.write('a');
  response.addTrailers({ total: '2' });
  response.end();
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const sent = request({ host: '127.0.0.1', port: server.address().port, method: 'POST', agent: false });
sent.write('a');
sent.addTrailers({ sum: '1' });
const [response] = await once(sent.end(), 'response');
await once(response.resume(), 'end');
console.log('trailers', seen.join(), response.trailers.total);
process.exit();`,
    // No trace can be saved, which must not cost the result.
    '.trace-concurrency': '',
  });
  const { stdout, stderr } = await launchHere(cwd, ['explore', '--duplicate', 'app.mjs']);
  expect(stderr).toContain('trailers 1,1,1 2');
  expect(stdout).toMatch(/POST \/.*were not all saved/s);
});
