// Matching on byte streams: a message is one write, and it is received when its last byte is read.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { matchMessages } from '../../../../src/replay/matching/matchMessages.ts';
import { Choices, messagesBySend, pairsOf, type RecordPosition, SimulatedRun } from './simulatedRun.ts';

/** One direction of a connection. */
interface Flow {
  readonly from: { readonly thread: number; readonly endpoint: number };
  readonly to: { readonly thread: number; readonly endpoint: number };
  readonly writes: { readonly end: number; readonly place: RecordPosition }[];
  written: number;
  read: number;
  known: number;
}

function connect(run: SimulatedRun, client: number, server: number, address: string): readonly Flow[] {
  const near = { thread: client, endpoint: run.endpoint(client, 'tcp', `${address}>10.0.0.1:80`) };
  const far = { thread: server, endpoint: run.endpoint(server, 'tcp', `10.0.0.1:80>${address}`) };
  const newFlow = (from: Flow['from'], to: Flow['to']): Flow => ({ from, to, writes: [], written: 0, read: 0, known: 0 });
  return [newFlow(near, far), newFlow(far, near)];
}

function write(run: SimulatedRun, flow: Flow, bytes: number): void {
  const place = run.record('write', flow.from.thread, flow.from.endpoint, flow.written, bytes);
  flow.written += bytes;
  flow.writes.push({ end: flow.written, place });
}

function read(run: SimulatedRun, flow: Flow, bytes: number): void {
  if (bytes === 0) return;
  const place = run.record('read', flow.to.thread, flow.to.endpoint, flow.read, bytes);
  flow.read += bytes;
  for (; flow.known < flow.writes.length && flow.writes[flow.known].end <= flow.read; flow.known++)
    run.expectPair(flow.writes[flow.known].place, place);
}

/** Simulates connections between three threads, with writes and reads of random sizes. */
function runStreams(choices: Choices): SimulatedRun {
  const run = new SimulatedRun(3, [1, 2, 3]);
  let flows: readonly Flow[] = [];
  let connections = 0;
  while (choices.hasMore) {
    const step = choices.below(10);
    if (flows.length === 0 || step === 0)
      flows = [...flows, ...connect(run, choices.below(3), choices.below(3), `10.0.0.2:${++connections}`)];
    else if (step < 5) write(run, choices.of(flows), 1 + choices.below(20));
    else {
      const flow = choices.of(flows);
      read(run, flow, choices.below(flow.written - flow.read + 1));
    }
  }
  return run;
}

const manyChoices = fc.array(fc.nat(1000), { maxLength: 300 });

describe('matchMessages, on byte streams', () => {
  it('property: matches each write with the read that received its last byte', async () => {
    await fc.assert(
      fc.property(manyChoices, (numbers) => {
        const run = runStreams(new Choices(numbers));
        const records = run.threads();
        expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records).toSorted());
      }),
      { numRuns: 300 },
    );
  });

  it('property: matches no wrong pair, and reports every write, when the last records of threads are lost', async () => {
    await fc.assert(
      fc.property(manyChoices, fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 3, maxLength: 3 }), (numbers, kept) => {
        const run = runStreams(new Choices(numbers));
        const records = run.threads(kept);
        const messages = matchMessages(records);
        const expectedPairs = new Set(run.expectedPairs(records));
        expect(pairsOf(messages).filter((pair) => !expectedPairs.has(pair))).toEqual([]);
        expect([...messagesBySend(records, messages).values()].filter((count) => count !== 1)).toEqual([]);
      }),
      { numRuns: 300 },
    );
  });

  it('separates successive connections with the same two addresses', () => {
    const run = new SimulatedRun(2, [1, 2]);
    for (let use = 0; use < 3; use++) {
      const [request, response] = connect(run, 0, 1, '10.0.0.2:5000');
      write(run, request, 10 + use);
      read(run, request, 10 + use);
      write(run, response, 5);
      read(run, response, 5);
    }
    const records = run.threads();
    expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records).toSorted());
  });

  it('reports messages as ambiguous when addresses were reused and one connection was not traced on both sides', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const [request] = connect(run, 0, 1, '10.0.0.2:5000');
    write(run, request, 10);
    read(run, request, 10);
    const again = run.endpoint(0, 'tcp', '10.0.0.2:5000>10.0.0.1:80');
    run.record('write', 0, again, 0, 4);
    expect(matchMessages(run.threads()).map(({ reason }) => reason)).toEqual(['ambiguous', 'ambiguous', 'ambiguous']);
  });

  it('reports messages as ambiguous when more bytes were read than written', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const [request] = connect(run, 0, 1, '10.0.0.2:5000');
    write(run, request, 10);
    run.record('read', 1, request.to.endpoint, 0, 11);
    expect(matchMessages(run.threads()).map(({ reason }) => reason)).toEqual(['ambiguous', 'ambiguous']);
  });

  it('uses the HTTP name that the receiver recorded when the sender has none', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const [request] = connect(run, 0, 1, '10.0.0.2:5000');
    write(run, request, 10);
    write(run, request, 20);
    read(run, request, 30);
    run.http(1, request.to.endpoint, 'requestReceived', 0, 'GET /raw');
    expect(matchMessages(run.threads()).map(({ transport, name }) => `${transport} ${name}`)).toEqual(['http GET /raw', 'http ']);
  });

  it.each([
    ['closed', 1, true],
    ['inFlight', 1, false],
    ['lost', 0.9, false],
  ] as const)('reports unread bytes as %s', (reason, kept, closes) => {
    const run = new SimulatedRun(2, [1, 2]);
    const [request] = connect(run, 0, 1, '10.0.0.2:5000');
    write(run, request, 10);
    write(run, request, 20);
    read(run, request, 10);
    if (closes) run.close(1, request.to.endpoint);
    else run.endpoint(1, 'tcp', '');
    expect(
      matchMessages(run.threads([1, kept]))
        .map((message) => message.reason)
        .filter((found) => found !== 'none'),
    ).toEqual([reason]);
  });

  it('names the first write of each HTTP request and response, but not the other writes', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const [request, response] = connect(run, 0, 1, '10.0.0.2:5000');
    run.http(0, request.from.endpoint, 'requestSent', 0, 'POST /a');
    write(run, request, 100);
    write(run, request, 50);
    read(run, request, 150);
    run.http(1, response.from.endpoint, 'requestReceived', 0, 'POST /a');
    run.http(1, response.from.endpoint, 'responseSent', 0, '201');
    write(run, response, 30);
    read(run, response, 30);
    run.http(0, request.from.endpoint, 'requestSent', 150, 'GET /b');
    write(run, request, 10);
    read(run, request, 10);
    const found = matchMessages(run.threads()).map(
      ({ transport, name, bytes, reason }) => `${transport} ${name || '-'} ${bytes} ${reason}`,
    );
    expect(found.toSorted()).toEqual(['http - 50 none', 'http 201 30 none', 'http GET /b 10 none', 'http POST /a 100 none']);
  });

  it('uses the HTTP name of the traced side when the peer is not traced', () => {
    const run = new SimulatedRun(1);
    const endpoint = run.endpoint(0, 'tcp', '10.0.0.1:80>192.168.0.7:999');
    run.record('read', 0, endpoint, 0, 40);
    run.http(0, endpoint, 'requestReceived', 0, 'GET /x');
    run.http(0, endpoint, 'responseSent', 0, '404');
    run.record('write', 0, endpoint, 0, 20);
    const found = matchMessages(run.threads()).map(({ transport, name, reason, peer }) => ({ transport, name, reason, peer }));
    expect(found).toEqual([
      { transport: 'http', name: '404', reason: 'peerNotTraced', peer: '192.168.0.7:999' },
      { transport: 'http', name: 'GET /x', reason: 'peerNotTraced', peer: '192.168.0.7:999' },
    ]);
  });

  it('separates internal messages of Node from those of the program on the channel of a child process', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const parent = run.endpoint(0, 'ipc', '77p');
    const own = run.endpoint(0, 'ipcInternal', '77p');
    const child = run.endpoint(1, 'ipc', '77c');
    run.record('write', 0, own, 0, 10);
    run.record('write', 0, parent, 10, 20);
    run.record('write', 0, own, 30, 10);
    run.record('read', 1, child, 0, 40);
    const found = matchMessages(run.threads()).map(({ transport, sendRow, receiveRow }) => `${transport} ${sendRow} ${receiveRow}`);
    expect(found).toEqual(['ipcInternal 0 0', 'ipc 1 0', 'ipcInternal 2 0']);
  });

  it('reports messages after an HTTP upgrade as websocket messages, in both directions', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const [request, response] = connect(run, 0, 1, '10.0.0.2:5000');
    const exchange = (flow: Flow | undefined, bytes: number): void => {
      write(run, flow!, bytes);
      read(run, flow!, bytes);
    };
    run.http(0, request.from.endpoint, 'requestSent', 0, 'GET /chat');
    exchange(request, 100);
    exchange(response, 50);
    run.http(0, request.from.endpoint, 'responseReceived', 0, '101 websocket for GET /chat', 'websocket');
    exchange(request, 10);
    exchange(response, 20);
    const found = matchMessages(run.threads()).map(({ transport, name, bytes }) => `${transport} ${name || '-'} ${bytes}`);
    expect(found.toSorted()).toEqual(['http 101 websocket for GET /chat 50', 'http GET /chat 100', 'websocket - 10', 'websocket - 20']);
  });

  it('matches the requests and responses of HTTP/2 by stream, separately from their bodies', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const sides = [1, 3].map((stream) => ({
      client: run.endpoint(0, 'http2', `10.0.0.2:5000>10.0.0.1:443 ${stream}`),
      server: run.endpoint(1, 'http2', `10.0.0.1:443>10.0.0.2:5000 ${stream}`),
    }));
    for (const [index, { client }] of sides.entries()) {
      run.record('send', 0, client);
      run.http(0, client, 'requestSent', 0, `POST /${index}`);
      run.record('write', 0, client, 0, 10);
    }
    for (const { server } of sides.toReversed()) {
      run.record('receive', 1, server);
      run.record('read', 1, server, 0, 10);
    }
    const found = matchMessages(run.threads()).map(
      ({ name, bytes, sendRow, receiveRow }) => `${name || '-'} ${bytes} ${sendRow} ${receiveRow}`,
    );
    expect(found.toSorted()).toEqual(['- 10 1 3', '- 10 3 1', 'POST /0 null 0 2', 'POST /1 null 2 0']);
  });

  it('matches the request and the response of an HTTP/2 server push', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const server = run.endpoint(1, 'http2', '10.0.0.1:443>10.0.0.2:5000 2');
    const client = run.endpoint(0, 'http2', '10.0.0.2:5000>10.0.0.1:443 2');
    for (const [mark, name] of [
      ['requestSent', 'GET /style'],
      ['responseSent', '200 for GET /style'],
    ] as const) {
      run.record('send', 1, server);
      run.http(1, server, mark, 0, name);
      run.record('receive', 0, client);
    }
    const found = matchMessages(run.threads()).map(({ name, sendRow, receiveRow }) => `${name} ${sendRow} ${receiveRow}`);
    expect(found.toSorted()).toEqual(['200 for GET /style 1 1', 'GET /style 0 0']);
  });
});
