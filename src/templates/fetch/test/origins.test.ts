// The engine adapts to each origin, and one origin can't harm the others.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Concurrency } from '../src/engine/concurrency.ts';
import { Connections, handshakesPerTick } from '../src/engine/connections.ts';
import { Pace } from '../src/engine/pace.ts';
import { backoffMs, retryAfterMs } from '../src/engine/retry.ts';
import { Ceiling } from '../src/features/ceiling.ts';
import { withDefaults } from '../src/settings.ts';
import { useFakeClock } from './support/fakeClock.ts';
import { delayed, echo, faults } from './support/origin.ts';
import { assertEachOnce, fetchInMemory, serve, until, urlsOf } from './support/runs.ts';

const wrongClock = { date: 'Mon, 01 Jan 2001 00:00:00 GMT', 'retry-after': 'Mon, 01 Jan 2001 00:00:01 GMT' };

for (const [form, headers] of Object.entries({ seconds: { 'retry-after': '1' }, 'a date of a wrong clock': wrongClock })) {
  test(`429 with ${form} pauses all requests to the origin`, async (context) => {
    useFakeClock(context);
    let reopensAtMs: number | undefined;
    const origin = await serve((request, response) => {
      reopensAtMs ??= performance.now() + 900;
      if (performance.now() < reopensAtMs) response.writeHead(429, headers).end();
      else echo(request, response);
    });
    assertEachOnce((await fetchInMemory(urlsOf(origin, 50), { attempts: 1 })).results, 50);
    assert.ok(origin.requests <= 52, `${origin.requests} requests`);
  });
}

test('an invalid Retry-After is ignored, and a long one is limited', async (context) => {
  useFakeClock(context);
  assert.deepEqual([retryAfterMs('soon'), retryAfterMs('0')], [undefined, undefined]);
  const { url } = await serve((_, response) => response.writeHead(503, { 'retry-after': '999999' }).end());
  assert.deepEqual((await fetchInMemory([url], { maxPauseMs: 10 })).counts, { unavailable: 1 });
});

/** Returns the requests that an origin with 1,000 tokens per second accepts and refuses in a simulated minute. */
function simulate(pace: Pace, refusesEvery = Infinity) {
  let [tokens, accepted, refused] = [100, 0, 0];
  for (let nowMs = 0; nowMs < 60_000; nowMs += 0.125) {
    tokens = Math.min(100, tokens + 0.125);
    if (pace.waitMs(nowMs) > 0) continue;
    pace.take(nowMs);
    if (tokens >= 1 && (accepted + refused + 1) % refusesEvery !== 0) [tokens, accepted] = [tokens - 1, accepted + 1];
    else {
      refused++;
      pace.pause(nowMs, 1000);
      pace.slowDown(nowMs);
    }
  }
  return { accepted, refused };
}

test('an unknown rate limit is learned', () => {
  const { accepted } = simulate(new Pace(0));
  assert.ok(accepted > 48_000, `${accepted} of 60,000`);
});

test('refusals that do not depend on the rate do not lower it without end', () => {
  const { accepted } = simulate(new Pace(200), 100);
  assert.ok(accepted > 3000, `${accepted} of 4,000`);
});

test('a configured rate is kept', () => {
  assert.deepEqual(simulate(new Pace(500)), { accepted: 30_000, refused: 0 });
});

test('concurrency climbs while requests succeed, tolerates single failures, and falls under overload', () => {
  const concurrency = new Concurrency(64);
  function limitAfter(failsEvery: number): number {
    for (let count = 1; count <= 500; count++) concurrency.record(count % failsEvery === 0);
    return concurrency.limit;
  }
  assert.deepEqual([limitAfter(Infinity), limitAfter(50), limitAfter(1)], [64, 64, 1]);
  assert.ok(limitAfter(5) > 20, 'failures that continue with one connection are not overload');
});

for (const status of [429, 503]) {
  test(`an origin that answers ${status} above 10 requests at a time is kept busy`, async (context) => {
    useFakeClock(context);
    const active = new Set<object>();
    /** For each accepted request, the highest number that the origin worked on at once while it had that one. */
    const peaks = new Map<object, number>();
    const origin = await serve((request, response) => {
      if (active.size === 10) return response.writeHead(status).end();
      for (const each of active.add(request)) peaks.set(each, Math.max(peaks.get(each) ?? 0, active.size));
      return setTimeout(() => active.delete(request) && echo(request, response), 200);
    });
    assertEachOnce((await fetchInMemory(urlsOf(origin, 400), { backoffMs: 500 })).results, 400);
    const share = [...peaks.values()].reduce((sum, peak) => sum + peak) / peaks.size / 10;
    assert.ok(share > 0.9 && origin.requests < 450, `${share} of its capacity, ${origin.requests} requests`);
  });
}

test('a URL does not lose its attempts to the search for a higher limit', async (context) => {
  useFakeClock(context);
  // With this back-off, the URL that was refused first returns just when the engine tries one request more.
  context.mock.method(Math, 'random', () => 0.7);
  const active = new Set<object>();
  const origin = await serve((request, response) => {
    if (active.size === 10) return response.writeHead(503).end();
    active.add(request);
    return setTimeout(() => active.delete(request) && echo(request, response), 200);
  });
  assertEachOnce((await fetchInMemory(urlsOf(origin, 100), { backoffMs: 500, attempts: 2 })).results, 100);
});

test('refusals that continue with fewer requests in flight are not blamed on their number', () => {
  const ceiling = new Ceiling();
  assert.deepEqual(
    [20, 19, 18, 17].map((inFlight, index) => ceiling.explains(inFlight, 10 * index, 10 * index + 5, 1)),
    [true, true, true, false],
  );
  assert.equal(ceiling.limitAt(40), Infinity);
});

test('a paused origin with more URLs than fit into memory does not stop the others, and loses none', async (context) => {
  useFakeClock(context);
  const healthy = await serve();
  const paused = await serve((request, response) =>
    response.writeHead(healthy.requests === 0 ? 429 : 200, { 'retry-after': '2' }).end(request.url),
  );
  const urls = [...urlsOf(paused, 3000), `${healthy.url}/3001`];
  const running = fetchInMemory(urls, { readAhead: 250, perOrigin: 8 });
  await until(() => healthy.requests === 1);
  assert.ok(paused.requests < 100, `${paused.requests} requests`);
  assertEachOnce((await running).results, 3001);
});

test('connections are reused, and limited for each origin', async (context) => {
  useFakeClock(context);
  const origin = await serve(delayed(5));
  await fetchInMemory(urlsOf(origin, 300), { perOrigin: 8 });
  assert.equal(origin.connections, 8);
});

test('more origins than connections are all served', async () => {
  const origins = await Promise.all([serve(), serve(), serve(), serve()]);
  assert.deepEqual(
    (
      await fetchInMemory(
        origins.flatMap((origin) => urlsOf(origin, 5)),
        { connections: 2 },
      )
    ).counts,
    { ok: 20 },
  );
});

test('handshakes start a few at a time', () => {
  const connections = new Connections(withDefaults({}));
  const granted = Array.from({ length: 100 }, (_, index) => connections.acquire(`https://host${index}.invalid`, () => {}));
  connections.close();
  assert.equal(granted.filter(Boolean).length, handshakesPerTick);
});

test('requests that have failed together do not return together', () => {
  const delays = Array.from({ length: 100 }, () => backoffMs(100, 3));
  assert.deepEqual(new Set(delays.map((delayMs) => Math.floor(delayMs / 200))), new Set([0, 1]));
});

test('a storm of 5xx causes few retries', async (context) => {
  useFakeClock(context);
  let count = 0;
  const origin = await serve((request, response) => (count++ % 2 ? faults.crash : echo)(request, response));
  const { results } = await fetchInMemory(urlsOf(origin, 1000), { perOrigin: 4 });
  assert.ok(origin.requests <= 1300, `${origin.requests} requests`);
  assert.match(results.findLast(({ error }) => error)!.error!, /retry budget/);
});

test('403 with Retry-After is a rate limit', async (context) => {
  useFakeClock(context);
  let count = 0;
  const origin = await serve((_, response) => response.writeHead(count++ === 0 ? 403 : 200, { 'retry-after': '0.1' }).end());
  assert.deepEqual((await fetchInMemory([origin.url])).counts, { ok: 1 });
});

test('an origin that hangs does not take the connections of the others', async (context) => {
  useFakeClock(context);
  const healthy = await serve();
  const hanging = await serve((request, response) => until(() => healthy.requests === 100).then(() => echo(request, response)));
  const { counts } = await fetchInMemory([...urlsOf(hanging, 100), ...urlsOf(healthy, 100)], { connections: 4, attempts: 1 });
  assert.deepEqual(counts, { ok: 200 });
});

for (const status of [429, 500, 503]) {
  test(`the URLs of an origin that always answers ${status} are skipped after a few probes`, async (context) => {
    useFakeClock(context);
    const origin = await serve(delayed(10, (_, response) => response.writeHead(status).end()));
    const { counts, results } = await fetchInMemory(urlsOf(origin, 500), { giveUpMs: 200, attempts: 1 });
    assert.equal(results.length, 500);
    assert.ok(counts.originDown! > 450, JSON.stringify(counts));
  });
}

test('the URL whose refusal shows that the origin is down is not tried again', async (context) => {
  useFakeClock(context);
  const origin = await serve((_, response) => response.writeHead(429).end());
  await fetchInMemory([origin.url], { giveUpMs: 0 });
  assert.equal(origin.requests, 8);
});

test('an origin that recovers loses no URL', async (context) => {
  useFakeClock(context);
  let failures = 12;
  const origin = await serve((request, response) => (failures-- > 0 ? faults.overloaded : echo)(request, response));
  assertEachOnce((await fetchInMemory(urlsOf(origin, 500), { backoffMs: 100, attempts: 13 })).results, 500);
});
