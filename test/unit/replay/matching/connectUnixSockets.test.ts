// Matching on Unix sockets: clients and accepted connections, by their order, their times and their byte counts.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { matchMessages } from '../../../../src/replay/matching/matchMessages.ts';
import { Choices, pairsOf, SimulatedRun } from './simulatedRun.ts';

const server = 0;
const path = '/tmp/a socket';

interface Flow {
  readonly from: { readonly thread: number; readonly endpoint: number };
  readonly to: { readonly thread: number; readonly endpoint: number };
  written: number;
  read: number;
}

interface Connecting {
  readonly thread: number;
  readonly startNs: number;
}

/** A server, and clients in three other threads. Clients may connect at the same time. The server accepts them in order of connection. */
class Sockets {
  readonly run: SimulatedRun = new SimulatedRun(4, [1, 2, 3, 4]);
  readonly #connecting: Connecting[] = [];
  readonly #backlog: { readonly client: Flow['from'] }[] = [];
  readonly flows: Flow[] = [];
  #accepted = 0;

  begin(thread: number): void {
    if (!this.#connecting.some((other) => other.thread === thread)) this.#connecting.push({ thread, startNs: this.run.timeNs++ });
  }

  /** The system connects one of the waiting clients. */
  take(choice: (most: number) => number): void {
    const [taken] = this.#connecting.splice(choice(this.#connecting.length), 1);
    if (taken === undefined) return;
    const { thread, startNs } = taken;
    this.#backlog.push({
      client: { thread, endpoint: this.run.endpoint(thread, 'unix', `client ${startNs}-${this.run.timeNs++} ${path}`) },
    });
  }

  accept(): void {
    const next = this.#backlog.shift();
    if (next === undefined) return;
    const accepted = { thread: server, endpoint: this.run.endpoint(server, 'unix', `server 7.${++this.#accepted} ${path}`) };
    this.flows.push({ from: next.client, to: accepted, written: 0, read: 0 }, { from: accepted, to: next.client, written: 0, read: 0 });
  }

  /** Sends 10 bytes: all messages have the same size, so that only times and byte counts distinguish connections. */
  talk(flow: Flow): void {
    const sent = this.run.record('write', flow.from.thread, flow.from.endpoint, flow.written, 10);
    flow.written += 10;
    const received = this.run.record('read', flow.to.thread, flow.to.endpoint, flow.read, 10);
    flow.read += 10;
    this.run.expectPair(sent, received);
  }
}

function runSockets(choices: Choices): SimulatedRun {
  const sockets = new Sockets();
  while (choices.hasMore) {
    const step = choices.below(8);
    if (step === 0) sockets.begin(1 + choices.below(3));
    else if (step <= 2) sockets.take((most) => choices.below(Math.max(1, most)));
    else if (step === 3) sockets.accept();
    else if (sockets.flows.length > 0) sockets.talk(choices.of(sockets.flows));
  }
  return sockets.run;
}

const manyChoices = fc.array(fc.nat(1000), { maxLength: 200 });

describe('matchMessages, on Unix sockets', () => {
  it('property: never matches a client with the connection of another client', async () => {
    await fc.assert(
      fc.property(manyChoices, fc.array(fc.constantFrom(1, 1, 0.5, 0.8), { minLength: 4, maxLength: 4 }), (numbers, kept) => {
        const run = runSockets(new Choices(numbers));
        const records = run.threads(kept);
        const expectedPairs = new Set(run.expectedPairs(records));
        expect(pairsOf(matchMessages(records)).filter((pair) => !expectedPairs.has(pair))).toEqual([]);
      }),
      { numRuns: 500 },
    );
  });

  it('matches all messages of clients that connect one after another', () => {
    const sockets = new Sockets();
    for (let n = 0; n < 6; n++) {
      sockets.begin(1 + (n % 3));
      sockets.take(() => 0);
    }
    for (let n = 0; n < 6; n++) sockets.accept();
    for (const flow of sockets.flows) sockets.talk(flow);
    const records = sockets.run.threads();
    expect(pairsOf(matchMessages(records)).toSorted()).toEqual(sockets.run.expectedPairs(records).toSorted());
  });

  it('distinguishes clients that connect at the same time by the times of their messages', () => {
    const sockets = new Sockets();
    for (const thread of [1, 2, 3]) sockets.begin(thread);
    for (const place of [1, 1, 0]) sockets.take(() => place);
    for (let n = 0; n < 3; n++) sockets.accept();
    for (const flow of sockets.flows.filter((_, index) => index % 2 === 0)) sockets.talk(flow);
    const records = sockets.run.threads();
    expect(pairsOf(matchMessages(records)).toSorted()).toEqual(sockets.run.expectedPairs(records).toSorted());
  });

  it('reports messages as ambiguous when clients connect and send at the same time', () => {
    const run = new SimulatedRun(3, [1, 2, 3]);
    const clients = [1, 2].map((thread) => run.endpoint(thread, 'unix', `client 0-9 ${path}`));
    const accepted = [1, 2].map((number) => run.endpoint(server, 'unix', `server 7.${number} ${path}`));
    for (const [index, client] of clients.entries()) run.record('write', index + 1, client, 0, 10);
    for (const endpoint of accepted) run.record('read', server, endpoint, 0, 10);
    expect(matchMessages(run.threads()).map(({ reason }) => reason)).toEqual(['ambiguous', 'ambiguous', 'ambiguous', 'ambiguous']);
  });

  it('matches clients after another server has taken over the path', () => {
    const run = new SimulatedRun(2, [1, 2]);
    for (const listener of [7, 9]) {
      for (const number of [1, 2, 3]) {
        const startNs = run.timeNs++;
        const client = run.endpoint(1, 'unix', `client ${startNs}-${run.timeNs++} ${path}`);
        const sent = run.record('write', 1, client, 0, 10);
        run.expectPair(sent, run.record('read', server, run.endpoint(server, 'unix', `server ${listener}.${number} ${path}`), 0, 10));
      }
    }
    const records = run.threads();
    expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records).toSorted());
  });

  it('does not match by order when an untraced client was accepted too', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const client = run.endpoint(1, 'unix', `client 0-1 ${path}`);
    run.record('write', 1, client, 0, 10);
    const untracedConnection = run.endpoint(server, 'unix', `server 7.1 ${path}`);
    const tracedConnection = run.endpoint(server, 'unix', `server 7.2 ${path}`);
    run.record('read', server, untracedConnection, 0, 4);
    run.record('read', server, tracedConnection, 0, 10);
    expect(
      matchMessages(run.threads())
        .map(({ reason, receiveRow }) => `${reason} ${receiveRow}`)
        .toSorted(),
    ).toEqual(['none 1', 'peerNotTraced 0']);
  });
});
