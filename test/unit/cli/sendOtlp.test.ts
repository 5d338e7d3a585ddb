// Sending spans to a receiver that answers as each test prescribes.

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { readOtlpHeaders } from '../../../src/cli/arguments/otlpReceiver.ts';
import { sendOtlp } from '../../../src/cli/formats/sendOtlp.ts';

type Answer = readonly [status: number, headers?: Record<string, string>, body?: Uint8Array];

/** Sends two batches of 10 spans. After its `answers`, the receiver accepts everything. */
async function sendTo(...answers: Answer[]): Promise<object> {
  const [waits, keys] = [[] as number[], [] as unknown[]];
  const server = createServer((request, response) => {
    const [status, headers, body] = answers.shift() ?? [200];
    keys.push(request.headers['api-key']);
    request.resume().on('end', () => response.writeHead(status, headers).end(body));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1/traces`;
  const headers = readOtlpHeaders({ OTEL_EXPORTER_OTLP_HEADERS: 'Api-Key=a%20b=, other=1' });
  const batch = { request: {}, spans: 10 };
  const result = await sendOtlp([batch, batch], { url, headers, wait: async (ms) => waits.push(ms) });
  return { ...result, problems: [...result.problems], waits, requests: keys.length, key: keys[0] };
}

it('repeats a batch after the time that the receiver asks for', async () => {
  expect(await sendTo([429, { 'retry-after': '7' }])).toMatchObject({ accepted: 20, waits: [7000], requests: 3, key: 'a b=' });
});

it('gives up on a receiver that stays unavailable, and counts what is not sent', async () => {
  const result = await sendTo([200], ...Array.from({ length: 9 }, (): Answer => [503]));
  expect(result).toMatchObject({ accepted: 10, unsent: 10, requests: 6, problems: ['HTTP 503, after 5 attempts'] });
});

it.each([400, 500, 307])('does not repeat a batch after HTTP %i', async (status) => {
  expect(await sendTo([status, { location: '/other' }])).toMatchObject({ accepted: 0, unsent: 20, requests: 1 });
});

it('reports a partial success, and does not repeat its batch', async () => {
  const body = Buffer.concat([Buffer.of(0x0a, 7, 0x08, 3, 0x12, 3), Buffer.from('old')]);
  expect(await sendTo([200, {}, body])).toMatchObject({ accepted: 17, rejected: 3, requests: 2, problems: ['old'] });
});

it.each([
  ['application/json; charset=utf-8', '{"partialSuccess":{"rejectedSpans":"3","errorMessage":"old"}}'],
  ['text/plain', '\n{"partial_success":{"rejected_spans":3,"error_message":"old"}}'],
])('reads a partial success in JSON, sent as %s', async (type, body) => {
  const result = await sendTo([200, { 'content-type': type }, Buffer.from(body)]);
  expect(result).toMatchObject({ accepted: 17, rejected: 3, problems: ['old'] });
});

it.each([
  ['Application/JSON', '{"partialSuccess":{"rejec', 20, /cannot be read/],
  ['application/x-protobuf', '\n\x09\x08', 20, /cannot be read/],
  ['Text/HTML', '<p>Log in', 0, /web page/],
])('does not take an answer of the type %s that it cannot read for a plain success', async (type, body, accepted, problem) => {
  const result = await sendTo([200, { 'content-type': type }, Buffer.from(body)]);
  expect(result).toMatchObject({ accepted, problems: [expect.stringMatching(problem)] });
});

it.each([
  ['JSON', Buffer.from('{"code":3,"message":"no key"}')],
  ['JSON, in the field error', Buffer.from('{"error":{"message":"no key"}}')],
  ['protobuf', Buffer.concat([Buffer.of(0x08, 3, 0x12, 6), Buffer.from('no key')])],
])('shows the message of an error in %s', async (_, body) => {
  expect(await sendTo([400, {}, body])).toMatchObject({ problems: ['HTTP 400: no key'] });
});

it.each([
  ['text/plain; charset=utf-8', 'no org id\r\nin the request\n', 'HTTP 401: no org id in the request'],
  ['application/json', 'invalid key', 'HTTP 401: invalid key'],
  ['text/plain', '\x12\x03old', 'HTTP 401: old'],
  ['text/html', '<html>Log in</html>', 'HTTP 401'],
  ['application/x-protobuf', '\x08\x10', 'HTTP 401'],
])('reports the reason of an error of the type %s with the body %j', async (type, body, problem) => {
  expect(await sendTo([401, { 'content-type': type }, Buffer.from(body)])).toMatchObject({ problems: [problem] });
});
