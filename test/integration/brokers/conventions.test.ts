// The export of a real run to OTLP, against the package of OpenTelemetry's semantic conventions.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { batchesOf } from '../../../src/cli/formats/bundle.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { otlpSpanKinds } from '../../../src/interchange/otlpCodes.ts';
import { lazily } from '../../e2e/support/inTurn.ts';
import { record } from '../../e2e/support/record.ts';
import { root } from '../../e2e/support/runs.ts';
import { Brokers, hasBrokers } from '../../support/brokerServers.ts';

const folder = join(root, 'test/packages/brokers');
const brokers = new Brokers();

const spans = lazily(async () => {
  const env = await brokers.environmentWith('postgres');
  const ending = await record(['--level=full', 'conventions.mjs'], { node: process.execPath, cwd: join(folder, 'programs'), env });
  expect(ending.code, ending.stderr).toBe(0);
  const batches = [...batchesOf(loadTrace(ending.trace).trace, { fromNs: 0, toNs: Infinity })];
  const all = batches.flatMap(({ request }) => request.resourceSpans.flatMap(({ scopeSpans }) => scopeSpans[0].spans));
  return all.map(({ name, kind, attributes }) => ({
    name,
    kind,
    attributes: Object.fromEntries(attributes.map(({ key, value }) => [key, value.stringValue ?? Number(value.intValue)])),
  }));
});

/** Only the comments of the package say which names are deprecated. */
function readCurrentNames(): ReadonlySet<string> {
  const files = ['stable', 'experimental'].map((each) => `node_modules/@opentelemetry/semantic-conventions/dist/${each}_attributes.d.mts`);
  const declarations = files.flatMap((file) => readFileSync(join(folder, file), 'utf8').split('/**'));
  const current = declarations.filter((text) => !text.includes('@deprecated'));
  return new Set(current.flatMap((text) => /const ATTR_\w+\W+"([^"]+)"/.exec(text)?.[1] ?? []));
}

async function attributesOf(name: string, kind: keyof typeof otlpSpanKinds) {
  return (await spans()).find((span) => span.name === name && span.kind === otlpSpanKinds[kind])?.attributes;
}

describe.skipIf(!hasBrokers())('with real brokers', { timeout: 240_000 }, () => {
  afterAll(() => brokers.stop());

  it('OTLP has no unknown or deprecated attribute, and no value', async () => {
    const current = readCurrentNames();
    const used = new Set((await spans()).flatMap(({ attributes }) => Object.keys(attributes)));
    expect([...used].filter((name) => !current.has(name) && !name.startsWith('trace_concurrency.'))).toEqual([]);
    expect(JSON.stringify(await spans())).not.toMatch(/planted|\/4711/);
  });

  it('OTLP has a request as a client and a server, but not as a producer and a consumer', async () => {
    const http = { 'http.request.method': 'GET', 'http.response.status_code': 503, 'error.type': '503' };
    const server = { 'server.address': '127.0.0.1', 'server.port': expect.any(Number) };
    expect(await attributesOf('GET /orders/:id', 'server')).toEqual({ ...http, 'http.route': '/orders/:id' });
    expect(await attributesOf('GET /orders/:id', 'client')).toEqual({ ...http, ...server, 'url.template': '/orders/:id' });
    const ofMessages = (await spans()).filter(({ kind }) => kind === otlpSpanKinds.producer || kind === otlpSpanKinds.consumer);
    expect(ofMessages.map(({ name }) => name)).toEqual(['send receipts']);
  });

  it('OTLP has the operation, the table and the error code of a statement', async () => {
    expect(await attributesOf('SELECT absent', 'client')).toMatchObject({
      'db.system.name': 'postgresql',
      'db.operation.name': 'SELECT',
      'db.collection.name': 'absent',
      'db.response.status_code': '42P01',
      'error.type': '42P01',
      'server.address': '127.0.0.1',
    });
  });

  it('OTLP has the method and the status of a remote call at both ends', async () => {
    const rpc = { 'rpc.system.name': 'grpc', 'rpc.method': 'Stock/Reserve', 'rpc.status_code': 'UNKNOWN' };
    expect(await attributesOf('Stock/Reserve', 'client')).toEqual({ ...rpc, 'error.type': 'UNKNOWN' });
    expect(await attributesOf('Stock/Reserve', 'server')).toEqual({ ...rpc, 'error.type': 'RangeError' });
  });
});
