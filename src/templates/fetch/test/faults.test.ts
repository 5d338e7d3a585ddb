// Whatever an origin does, each URL ends with one classified result.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { test } from 'node:test';
import { brotliCompressSync, deflateRawSync, deflateSync, gzipSync } from 'node:zlib';
import { Call } from '../src/engine/call.ts';
import { Exchange } from '../src/engine/exchange.ts';
import type { Outcome } from '../src/outcomes.ts';
import { withDefaults } from '../src/settings.ts';
import { createCertificate } from './support/certificate.ts';
import { useFakeClock } from './support/fakeClock.ts';
import { delayed, echo, type Fault, faults, faulty } from './support/origin.ts';
import { fetchInMemory, serve, urlsOf } from './support/runs.ts';

const expected: Record<Fault, [what: string, outcome: Outcome, attempts: number]> = {
  drip: ['a body that arrives byte by byte', 'timeout', 2],
  silent: ['a request without an answer', 'timeout', 2],
  reset: ['a connection that is reset', 'connection', 2],
  truncated: ['a body that is cut off', 'connection', 2],
  garbage: ['an answer that is not HTTP', 'badResponse', 1],
  missing: ['status 404', 'clientError', 1],
  crash: ['status 500', 'serverError', 2],
  overloaded: ['status 503', 'unavailable', 2],
  huge: ['a huge Content-Length', 'tooLarge', 1],
  endless: ['an endless body', 'tooLarge', 1],
  bomb: ['a decompression bomb', 'tooLarge', 1],
  corrupt: ['invalid compression', 'badResponse', 1],
  loop: ['a redirect loop', 'tooManyRedirects', 1],
  file: ['a redirect to a file', 'badResponse', 1],
};

for (const [fault, [what, outcome, attempts]] of Object.entries(expected)) {
  test(`${what} ends as ${outcome}`, async (context) => {
    if (outcome === 'timeout') useFakeClock(context);
    const { url } = await serve(faulty);
    const { results } = await fetchInMemory([`${url}/${fault}`], { attempts: 2, ...(outcome === 'timeout' && { deadlineMs: 200 }) });
    assert.partialDeepStrictEqual(results, [{ outcome, attempts }]);
  });
}

test('an untrusted certificate, a closed port, an unknown host and invalid URLs each have their outcome', async (context) => {
  const untrusted = await serve(echo, createCertificate());
  // Nothing listens at the port of a client. A free port could be given to the next connection, which then connects to itself.
  const client = connect(Number(new URL(untrusted.url).port), '127.0.0.1');
  context.after(() => client.destroy());
  await once(client, 'connect');
  const closed = `https://127.0.0.1:${client.localPort}`;
  // The label is too long for DNS, so the resolver fails without the network.
  const { results } = await fetchInMemory([untrusted.url, closed, `https://${'a'.repeat(64)}.invalid`, 'example.com', 'ftp://example.com']);
  assert.deepEqual(
    results.map(({ outcome }) => outcome),
    ['tls', 'connection', 'dns', 'badUrl', 'badUrl'],
  );
});

test('a handshake that never ends is a timeout, and its connection is closed', async (context) => {
  useFakeClock(context);
  const server = createServer((socket) => socket.resume().on('error', () => {})).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { counts } = await fetchInMemory([`https://127.0.0.1:${(server.address() as AddressInfo).port}`], { attempts: 1, deadlineMs: 200 });
  await once(server.close(), 'close');
  assert.deepEqual(counts, { timeout: 1 });
});

test('redirects share one deadline', async (context) => {
  useFakeClock(context);
  const { url } = await serve(delayed(100, faults.loop));
  assert.deepEqual((await fetchInMemory([url], { attempts: 1, deadlineMs: 300 })).counts, { timeout: 1 });
});

test('a failure that passes is retried until it succeeds', async () => {
  const answers = [faults.reset, faults.overloaded, echo];
  const { url } = await serve((request, response) => answers.shift()!(request, response));
  assert.partialDeepStrictEqual((await fetchInMemory([url])).results, [{ outcome: 'ok', attempts: 3 }]);
});

test('compressed bodies are stored as the content that they stand for', async () => {
  const text = 'long '.repeat(100_000);
  const { url } = await serve((request, response) => {
    response
      .writeHead(200, { 'content-encoding': request.url!.slice(1) })
      .end((request.url === '/br' ? brotliCompressSync : gzipSync)(text));
  });
  const { results } = await fetchInMemory([`${url}/gzip`, `${url}/br`]);
  assert.deepEqual(
    results.map(({ body }) => String(body)),
    [text, text],
  );
});

test('deflate with and without its header, and two encodings in a row, are read', async () => {
  const sent = [
    ['deflate', deflateSync('text')],
    ['deflate', deflateRawSync('text')],
    ['gzip, br', brotliCompressSync(gzipSync('text'))],
  ] as const;
  const { url } = await serve((request, response) => {
    const [encoding, body] = sent[Number(request.url!.slice(1))];
    response.writeHead(200, { 'content-encoding': encoding }).end(body);
  });
  const { results } = await fetchInMemory(sent.map((_, index) => `${url}/${index}`));
  assert.deepEqual(
    results.map(({ body }) => String(body)),
    ['text', 'text', 'text'],
  );
});

test('a URL that shares the origin of its neighbor is read as a parser reads it', () => {
  const ends = ['/a.b?c=/%2e', '/a/../b', '/%2E/b', '/a?', '/a#b', '/a b', "/?'", '/é', '/a\\b', '//a', '', '0/a', '@b.test/', '.b/'];
  for (const url of ends.map((end) => `http://a.test${end}`)) {
    const [neighbor, call] = ['http://a.test/', url].map((url) => new Call({ line: 1, url }, () => {}));
    const { origin, pathname, search } = new URL(url);
    assert.ok(neighbor.start() && call.start());
    assert.deepEqual([call.origin, call.path], [origin, pathname + search]);
  }
});

test('each request on a connection has its own deadline', async (context) => {
  useFakeClock(context);
  const { url } = await serve((request, response) => request.url !== '/6' && setTimeout(() => response.end(), 250));
  const { counts, results } = await fetchInMemory(urlsOf({ url }, 6), { perOrigin: 1, deadlineMs: 1000, attempts: 1 });
  assert.deepEqual(counts, { ok: 5, timeout: 1 });
  assert.equal(results[5].durationMs, 1000);
});

test('a body in many pieces is complete, and holds on to none of their buffers', () => {
  let body = '';
  const request = new Exchange({} as never, withDefaults({}), (answer) => (body = String(answer.body)));
  request.onResponseStart(undefined, 200, {});
  request.onResponseData(undefined, Buffer.from('a'));
  const reused = Buffer.alloc(1);
  for (const letter of 'bcde') request.onResponseData(undefined, reused.fill(letter));
  request.onResponseEnd();
  assert.equal(body, 'abcde');
});

test('the status of an error counts, even if its body is invalid', async () => {
  const { url } = await serve((_, response) => response.writeHead(503, { 'content-encoding': 'gzip' }).end('this is not gzip'));
  assert.deepEqual((await fetchInMemory([url])).counts, { unavailable: 1 });
});

test('headers follow a redirect within an origin, but not to another one', async () => {
  const other = await serve(({ headers }, response) => response.end(headers['x-key'] ?? 'none'));
  const { url } = await serve(({ url, headers }, response) => {
    if (url === '/key') response.end(headers['x-key']);
    else response.writeHead(302, { location: url === '/near' ? '/key' : other.url }).end();
  });
  const { results } = await fetchInMemory([`${url}/near`, `${url}/far`], { headers: { 'X-Key': 'secret' } });
  assert.deepEqual(
    results.map(({ redirectedTo, body }) => `${redirectedTo} ${body}`),
    [`${url}/key secret`, `${other.url}/ none`],
  );
});
