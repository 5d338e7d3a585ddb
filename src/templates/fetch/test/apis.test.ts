// What APIs need: methods, quotas, credentials, pages and proxies.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { retryAfterMs } from '../src/engine/retry.ts';
import { readQuota } from '../src/features/quota.ts';
import { useFakeClock } from './support/fakeClock.ts';
import { delayed, echo, faults, paged } from './support/origin.ts';
import {
  assertEachOnce,
  assertEachPageOnce,
  commandLine,
  fetchInMemory,
  fetchUrls,
  readResults,
  serve,
  startProcess,
  temporaryFile,
  urlsOf,
} from './support/runs.ts';

const inTurn =
  (...answers: RequestListener[]): RequestListener =>
  (request, response) =>
    (answers.shift() ?? echo)(request, response);
const answer =
  (status: number, headers = {}): RequestListener =>
  (_, response) =>
    response.writeHead(status, headers).end();

test('each request has its own method, body and headers', async () => {
  const { url } = await serve(async (request, response) => {
    response.end([request.method, request.headers['content-type'], request.headers['x-id'], await text(request)].join(' '));
  });
  const { results } = await fetchInMemory([
    { url, method: 'POST', body: { id: 1 }, headers: { 'X-Id': 'one' } },
    { url, method: 'PUT', body: 'a=b' },
  ]);
  assert.deepEqual(
    results.map(({ body }) => String(body)),
    ['POST application/json one {"id":1}', 'PUT application/x-www-form-urlencoded  a=b'],
  );
});

test('a POST is repeated only if it was refused, and a PUT after any failure', async () => {
  const attemptsOf = async (method: string, first: RequestListener) =>
    (await fetchInMemory([{ url: (await serve(inTurn(first))).url, method }])).results[0].attempts;
  const attempts = [
    await attemptsOf('POST', faults.reset),
    await attemptsOf('PATCH', faults.overloaded),
    await attemptsOf('POST', answer(429)),
    await attemptsOf('PUT', faults.reset),
  ];
  assert.deepEqual(attempts, [1, 1, 2, 2]);
});

test('an idempotency key is the same in each attempt and after a restart, and differs between lines and files', async () => {
  const keys: unknown[] = [];
  const { url } = await serve((request, response) => faults.crash(keys.push(request.headers['x-once']) as never, response));
  const [post, options] = [
    { url, method: 'POST' },
    { idempotencyHeader: 'X-Once', attempts: 2 },
  ];
  const { out } = await fetchUrls([post, post], options);
  await fetchUrls([post, post], { ...options, out, retryFailed: true });
  await fetchUrls([post], options);
  assert.deepEqual(
    [...Map.groupBy(keys, String).values()].map(({ length }) => length),
    [4, 4, 2],
  );
});

test('a redirect never turns a POST into a GET', async () => {
  const origin = await serve(({ url, method }, response) =>
    response.writeHead(Number(url!.slice(1)) || 200, { location: '/new' }).end(method),
  );
  const { results } = await fetchInMemory([301, 303, 307].map((status) => ({ url: `${origin.url}/${status}`, method: 'POST' })));
  assert.deepEqual(
    results.map(({ outcome, status }) => `${outcome} ${status}`),
    ['badResponse 301', 'ok 303', 'ok 200'],
  );
  assert.equal(origin.requests, 4);
});

test('a retry starts from the original URL', async () => {
  const paths: unknown[] = [];
  const respond = inTurn(answer(302, { location: '/first' }), faults.overloaded, answer(302, { location: '/second' }));
  const { url } = await serve((request, response) => {
    paths.push(request.url);
    respond(request, response);
  });
  await fetchInMemory([url]);
  assert.deepEqual(paths, ['/', '/first', '/', '/second']);
});

test('a redirect with Retry-After is followed after that time', async (context) => {
  useFakeClock(context);
  const timesMs: number[] = [];
  const { url } = await serve((_, response) =>
    response.writeHead(timesMs.push(performance.now()) === 1 ? 302 : 200, { location: '/', 'retry-after': '1' }).end(),
  );
  await fetchInMemory([url]);
  assert.equal(timesMs[1] - timesMs[0], 1000);
});

test('every form of a date is in UTC', (context) => {
  context.after(() => delete process.env.TZ);
  process.env.TZ = 'America/Los_Angeles';
  const dates = [
    'Sun, 06 Nov 1994 08:49:37 GMT',
    'Sunday, 06-Nov-94 08:49:37 GMT',
    'Sun Nov  6 08:49:37 1994',
    '1994-11-06T08:49:37',
    '1994-11-06T09:49:37+01:00',
  ];
  for (const date of dates) assert.equal(retryAfterMs(date, 'Sun, 06 Nov 1994 08:49:34 GMT'), 3000, date);
});

test('every form of a quota is read', () => {
  const forms = [
    { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '1700000090' },
    { 'x-rate-limit-remaining': '0', 'x-rate-limit-reset': '1700000090000' },
    { 'x-ratelimit-remaining': '0.0', 'x-ratelimit-reset': '2023-11-14T22:14:50Z' },
    { 'x-ratelimit-remaining-requests': '0', 'x-ratelimit-reset-requests': '1m30s', 'x-ratelimit-remaining-tokens': '5' },
    { 'ratelimit-remaining': '0', 'ratelimit-reset': '90' },
    { ratelimit: 'limit=10, remaining=0, reset=90' },
    { ratelimit: '"day";r=7;t=900, "minute";r=0;t=90' },
  ];
  for (const form of forms)
    assert.deepEqual(readQuota({ ...form, date: 'Tue, 14 Nov 2023 22:13:20 GMT' }), { remaining: 0, resetMs: 90_000 });
  assert.equal(readQuota({ 'x-ratelimit-remaining': '-1', 'x-ratelimit-reset': '90' })?.remaining, undefined, '-1 means no limit');
});

test('an empty quota pauses the origin until its reset, also with status 403', async (context) => {
  useFakeClock(context);
  let [left, endMs] = [0, performance.now() + 1000];
  const origin = await serve((request, response) => {
    if (performance.now() > endMs) [left, endMs] = [40, performance.now() + 500];
    const headers = { 'x-ratelimit-remaining': Math.max(0, left - 1), 'x-ratelimit-reset': (endMs - performance.now()) / 1000 + 0.01 };
    response.writeHead(left-- > 0 ? 200 : 403, headers).end(request.url);
  });
  assertEachOnce((await fetchInMemory(urlsOf(origin, 150))).results, 150);
  assert.ok(origin.requests < 165, `${origin.requests} requests`);
});

/** Each token is good for 100 requests. */
function serveWithTokens() {
  const uses = new Map<unknown, number>();
  return serve((request, response) => {
    const token = request.headers.authorization;
    uses.set(token, (uses.get(token) ?? 0) + 1);
    (uses.get(token)! > 100 ? answer(401) : echo)(request, response);
  });
}

test('a run of 401s stops the run, stores none of them, and new credentials resume it', async () => {
  const [origin, out] = [await serveWithTokens(), temporaryFile('.db')];
  await assert.rejects(fetchUrls(urlsOf(origin, 190), { out, perOrigin: 4 }), /status 401 .* Renew the credentials/);
  assert.ok(origin.requests < 120, `${origin.requests} requests`);
  await fetchUrls(urlsOf(origin, 190), { out, headers: { authorization: 'new' } });
  assertEachOnce(out, 190);
});

test('the refresh hook is called once for each expired token, also for the last URL', async () => {
  let count = 0;
  const { out } = await fetchUrls(urlsOf(await serveWithTokens(), 301), {
    hooks: { refresh: async () => ({ authorization: `${++count}` }) },
  });
  assertEachOnce(out, 301);
  assert.equal(count, 3);
});

test('a refresh that does not help stops the run', async () => {
  await assert.rejects(fetchInMemory(urlsOf(await serve(answer(401)), 100), { hooks: { refresh: () => ({}) } }), /401.* after a refresh/);
});

test('a 401 after a redirect causes one refresh', { timeout: 20_000 }, async () => {
  let count = 0;
  const { url } = await serve(({ url }, response) => response.writeHead(url === '/' ? 302 : 401, { location: '/private' }).end());
  assert.deepEqual((await fetchInMemory([url], { hooks: { refresh: () => ({ authorization: `${++count}` }) } })).counts, {
    clientError: 1,
  });
  assert.equal(count, 1);
});

test('single 401s are results', async () => {
  const origin = await serve((request, response) => (request.url!.endsWith('0') ? answer(401) : echo)(request, response));
  assert.deepEqual((await fetchInMemory(urlsOf(origin, 300), { perOrigin: 4 })).counts, { ok: 270, clientError: 30 });
});

test('pages are followed by their Link header, and chosen headers are stored', async () => {
  const { out, results } = await fetchUrls(urlsOf(await serve(paged(3)), 5), { followNext: true, keepHeaders: ['X-Pages'] });
  assertEachPageOnce(out, 5, 3);
  assert.deepEqual(results[0].headers, { 'x-pages': '3' });
});

test('a hook finds the next page, also one that differs only in its body', async () => {
  const { url } = await serve(async (request, response) => response.end(String(JSON.parse(await text(request)).after + 1)));
  const nextPage = ({ text }: { text: string }) => (text === '3' ? undefined : { body: { after: Number(text) } });
  const { results } = await fetchUrls([{ url, method: 'POST', body: { after: 0 } }], { hooks: { nextPage } });
  assert.deepEqual(
    results.map(({ body }) => String(body)),
    ['1', '2', '3'],
  );
});

test('retryFailed continues at the page that has failed', async () => {
  const urls = urlsOf(await serve(inTurn(paged(4), faults.missing, paged(4), paged(4), paged(4))), 1);
  const { out } = await fetchUrls(urls, { followNext: true });
  await assert.rejects(fetchUrls(urls, { out, retryFailed: true }), /followed pages/);
  assert.equal((await fetchUrls(urls, { out, followNext: true, retryFailed: true })).requests, 3);
  assertEachPageOnce(out, 1, 4);
});

test('pages that form a loop end with a failure', async () => {
  const { url } = await serve(({ url }, response) => response.writeHead(200, { link: `<${url === '/' ? '/b' : '/'}>; rel=next` }).end());
  assert.deepEqual((await fetchUrls([url], { followNext: true })).counts, { ok: 1, badResponse: 1 });
});

test('a fragment, a redirect and ever new pages do not make a chain endless', async () => {
  const { url } = await serve(({ url }, response) => {
    const next = { '/f': '/f#x', '/r': '/past' }[url!] ?? `${url}x`;
    response.writeHead(url === '/past' ? 302 : 200, { link: `<${next}>; rel=next`, location: '/r' }).end();
  });
  const { results } = await fetchUrls([`${url}/f`, `${url}/r`, `${url}/n`], { followNext: true, maxPages: 3 });
  assert.equal(results.map(({ line, outcome }) => line + outcome).join(), '1badResponse,2ok,2badResponse,3ok,3ok,3badResponse');
});

test('a 401 for a further page stops the run, which then resumes there', async () => {
  const [urls, out] = [urlsOf(await serve(inTurn(paged(2), answer(401), paged(2))), 1), temporaryFile('.db')];
  await assert.rejects(fetchUrls(urls, { out, followNext: true }), /a further page with status 401/);
  await fetchUrls(urls, { out, followNext: true });
  assertEachPageOnce(out, 1, 2);
});

test('pages are not followed in results that lack them', async () => {
  const urls = urlsOf(await serve(paged(2)), 1);
  await assert.rejects(fetchUrls(urls, { out: (await fetchUrls(urls)).out, followNext: true }), /did not follow pages/);
});

test('a next page on another origin gets no credentials', async () => {
  const other = await serve(({ headers }, response) => response.end(headers.authorization ?? 'none'));
  const { url } = await serve(answer(200, { link: `<${other.url}>; rel="next"` }));
  assert.equal(String((await fetchInMemory([url], { followNext: true, headers: { authorization: 'secret' } })).results[1].body), 'none');
});

test('the cache uses Last-Modified, and remembers the next page', async () => {
  const { url } = await serve((request, response) => {
    if (request.headers['if-modified-since']) response.writeHead(304).end();
    else paged(2)(request, response.setHeader('last-modified', new Date(0).toUTCString()));
  });
  const options = { cache: temporaryFile('.db'), followNext: true };
  await fetchUrls([url], options);
  assert.deepEqual((await fetchUrls([url], options)).counts, { unchanged: 2 });
});

test('proxy variables are honored', async (context) => {
  const [origin, exempt, out, seen] = [await serve(delayed(1)), await serve(), temporaryFile('.db'), new Set<unknown>()];
  const proxy = createServer((request, response) => response.end(`proxy ${request.url}`)).listen(0, '127.0.0.1');
  proxy.on('connect', ({ url }, socket) => {
    seen.add(`https://${url}`);
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    const target = connect(Number(url!.split(':')[1]), '127.0.0.1').on('error', () => {});
    socket
      .on('error', () => {})
      .pipe(target)
      .pipe(socket);
  });
  await once(proxy, 'listening');
  context.after(() => proxy.close());
  const address = `127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const list = temporaryFile('.txt', [`${origin.url}/a`, `${exempt.url}/b`, `http://${address}/c`].join('\n'));
  const env = { http_proxy: address, https_proxy: `http://${address}`, no_proxy: new URL(exempt.url).host };
  await startProcess([...commandLine, 'fetch', list, '--out', out], env).exited;
  assert.deepEqual(
    readResults(out).map(({ body }) => String(body)),
    ['/a', '/b', `proxy http://${address}/c`],
  );
  assert.deepEqual([...seen], [origin.url]);
});
