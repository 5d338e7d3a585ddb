// Who gets credentials and cached responses, and what does not count as a success.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { brotliCompressSync, constants, gzipSync, zstdCompressSync } from 'node:zlib';
import { splitFrames } from '../src/engine/zstdFrames.ts';
import { faulty } from './support/origin.ts';
import {
  commandLine,
  fetchInMemory,
  fetchUrls,
  readResults,
  serve,
  startCommand,
  startProcess,
  temporaryFile,
  urlsOf,
} from './support/runs.ts';

const showHeaders: RequestListener = ({ headers }, response) =>
  response.end([headers.authorization, headers.cookie, headers['x-tenant'], headers['accept-language']].join());

test('a list with several origins is refused before any of them gets a credential', async () => {
  const [first, second] = [await serve(), await serve()];
  const list = temporaryFile('.txt', [...urlsOf(first, 1500), second.url].join('\n'));
  const { code, stderr } = await startCommand('fetch', list, '--out', temporaryFile('.db'), '--header', 'Authorization: alice').exited;
  assert.match(stderr, /The header authorization can be a credential.*--header-origin/);
  await assert.rejects(fetchUrls([first.url, second.url], { headers: { 'x-tenant': 'a' } }), /several origins/);
  assert.deepEqual([code, first.requests, second.requests], [1, 0, 0]);
});

test('only the named origin gets the headers that can be credentials, also those with columns', async () => {
  const [first, second, out] = [await serve(showHeaders), await serve(showHeaders), temporaryFile('.db')];
  const list = temporaryFile('.csv', `url,tenant\n${first.url}/1,a\n${second.url}/2,b\n`);
  const headers = ['Authorization: alice', 'Cookie: id=1', 'X-Tenant: {tenant}', 'Accept-Language: pt'].flatMap((text) => ['-H', text]);
  await startCommand('fetch', list, '--out', out, ...headers, '--header-origin', second.url).exited;
  const bodies = readResults(out).map(({ body }) => String(body));
  assert.deepEqual(bodies, [',,,pt', 'alice,id=1,b,pt']);
});

const personal = {
  'Vary names the credential': { etag: '"1"', vary: 'Accept, Authorization' },
  'the response is private': { etag: '"1"', 'cache-control': 'private' },
  'only a date validates it': { 'last-modified': 'Mon, 04 Jan 2027 00:00:00 GMT' },
};
for (const [reason, sent] of Object.entries(personal)) {
  test(`the cache keeps accounts apart if ${reason}`, async () => {
    const { url } = await serve(({ headers }, response) => {
      const status = (headers['if-none-match'] ?? headers['if-modified-since']) ? 304 : 200;
      response.writeHead(status, sent).end(`data of ${headers.authorization?.[0]}`);
    });
    const [cache, seen] = [temporaryFile('.db'), [] as string[]];
    for (const authorization of ['alice-token', 'bob-token', 'alice-token']) {
      const [{ outcome, body }] = (await fetchInMemory([url], { cache, headers: { authorization } })).results;
      seen.push(`${outcome} ${body}`);
    }
    assert.deepEqual(seen, ['ok data of a', 'ok data of b', 'unchanged data of a']);
    assert.ok(!readFileSync(cache).includes('alice-token'));
  });
}

const numbers = Array.from({ length: 60_000 }, (_, index) => index).join(' ');

test('a cut body is no success', async () => {
  const compressed = { zstd: zstdCompressSync(numbers), gzip: gzipSync(numbers), br: brotliCompressSync(numbers.slice(0, 9000)) };
  const framings = { length: 'content-length: 9\r\n\r\nhalf', chunks: 'transfer-encoding: chunked\r\n\r\n4\r\nhalf\r\n' };
  const { url } = await serve(({ url, socket }, response) => {
    const name = url!.slice(1);
    if (name in framings) return socket.end(`HTTP/1.1 200 OK\r\nconnection: close\r\n${framings[name as keyof typeof framings]}`);
    response.writeHead(200, { 'content-encoding': name }).end(compressed[name as keyof typeof compressed].subarray(0, -100));
  });
  const urls = Object.keys({ ...compressed, ...framings }).map((name) => `${url}/${name}`);
  const { results } = await fetchInMemory(urls, { attempts: 1 });
  assert.deepEqual(
    results.filter(({ outcome }) => outcome === 'ok').map(({ url }) => url),
    [],
  );
  assert.equal(results[0].error, 'zstd: unexpected end of file');
});

test('a frame of zstd is refused wherever it is cut', () => {
  for (const content of ['', 'abc', 'a'.repeat(300_000), numbers.slice(0, 2000)]) {
    const frame = zstdCompressSync(content, { params: { [constants.ZSTD_c_checksumFlag]: content.length % 2 } });
    assert.deepEqual(splitFrames(frame), [frame]);
    for (let length = 1; length < frame.length; length++) assert.throws(() => splitFrames(frame.subarray(0, length)), /unexpected end/);
  }
});

test('all frames of zstd are decoded, within one limit', async () => {
  const skippable = Buffer.from('502a4d1801000000ff', 'hex');
  const sent = Buffer.concat([zstdCompressSync('one '), skippable, zstdCompressSync(numbers)]);
  const { url } = await serve((_, response) => response.writeHead(200, { 'content-encoding': 'zstd' }).end(sent));
  assert.ok(String((await fetchInMemory([url])).results[0].body) === `one ${numbers}`);
  assert.deepEqual((await fetchInMemory([url], { maxDecodedBytes: numbers.length })).counts, { tooLarge: 1 });
});

test('an interim response is skipped', async () => {
  const origin = await serve((_, response) => {
    response.writeContinue();
    response.writeEarlyHints({ link: '</a>; rel=preload' });
    response.end('done');
  });
  const { results } = await fetchInMemory(urlsOf(origin, 3), { perOrigin: 1 });
  const seen = results.map(({ status, attempts, body }) => `${status} ${attempts} ${body}`);
  assert.deepEqual(seen, Array(3).fill('200 1 done'));
});

test('status 407 of a proxy is stored, and not retried', async (context) => {
  const proxy = createServer((_, response) => response.writeHead(407).end()).listen(0, '127.0.0.1');
  proxy.on('connect', (_, socket) => socket.on('error', () => {}).end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n'));
  await once(proxy, 'listening');
  context.after(() => proxy.close());
  const [address, out] = [`127.0.0.1:${(proxy.address() as AddressInfo).port}`, temporaryFile('.db')];
  const list = temporaryFile('.txt', `http://${address}/a\nhttps://${address}/b`);
  await startProcess([...commandLine, 'fetch', list, '--out', out], { http_proxy: address, https_proxy: address, no_proxy: '' }).exited;
  const seen = readResults(out).map(({ outcome, status, attempts }) => `${outcome} ${status} ${attempts}`);
  assert.deepEqual(seen, Array(2).fill('clientError 407 1'));
});

test('a run exits with 2 while its results have a failure', async () => {
  const args = ['fetch', `${(await serve(faulty)).url}/{fine,missing}`, '--out', temporaryFile('.db')];
  assert.equal((await startCommand(...args).exited).code, 2);
  assert.equal((await startCommand(...args).exited).code, 2);
});
