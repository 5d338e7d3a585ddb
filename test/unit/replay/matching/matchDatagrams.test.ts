// Matching of datagrams by their addresses, order, sizes and times.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { matchMessages } from '../../../../src/replay/matching/matchMessages.ts';
import { byEffort } from '../../../support/thorough.ts';
import { pairsOf, type RecordPosition, SimulatedRun } from './simulatedRun.ts';

const client = '127.0.0.1:5000';
const server = '127.0.0.1:53';

interface Sent {
  readonly place: RecordPosition;
  readonly bytes: number;
}

describe('matchMessages, on datagrams', () => {
  it('a socket reaches another by its address, by 0.0.0.0 and by a broadcast', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const to = run.endpoint(1, 'udp', `0.0.0.0:53>${client}`);
    for (const host of ['127.255.255.255', '127.0.0.1', '0.0.0.0'])
      run.expectPair(run.record('send', 0, run.endpoint(0, 'udp', `0.0.0.0:5000>${host}:53`), 0, 4), run.record('receive', 1, to, 0, 4));
    const records = run.threads();
    expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records).toSorted());
  });

  it('property: matches no wrong pair of datagrams, and all pairs when none is lost', async () => {
    const step = fc.record({ bytes: fc.integer({ min: 0, max: 3 }), isLost: fc.boolean(), isLate: fc.boolean() });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), fc.boolean(), (steps, loses) => {
        const run = new SimulatedRun(2, [1, 2]);
        const from = run.endpoint(0, 'udp', `0.0.0.0:5000>${server}`);
        const to = run.endpoint(1, 'udp', `${server}>${client}`);
        const inFlight: Sent[] = [];
        const receiveAll = (): void => {
          for (const { place, bytes } of inFlight.splice(0)) run.expectPair(place, run.record('receive', 1, to, 0, bytes));
        };
        for (const { bytes, isLost, isLate } of steps) {
          const place = run.record('send', 0, from, 0, bytes);
          if (!(loses && isLost)) inFlight.push({ place, bytes });
          if (!isLate) receiveAll();
        }
        receiveAll();
        const records = run.threads();
        const expectedPairs = run.expectedPairs(records);
        const found = pairsOf(matchMessages(records));
        expect(found.filter((pair) => !expectedPairs.includes(pair))).toEqual([]);
        if (!loses) expect(found.toSorted()).toEqual(expectedPairs.toSorted());
      }),
      { numRuns: 500 },
    );
  });

  it('equal datagrams are matched from the time at which their receiver was bound, also after its restart', () => {
    const run = new SimulatedRun(3, [1, 2, 3]);
    const from = run.endpoint(0, 'udp', `${client}>${server}`);
    for (const thread of [1, 2]) {
      run.record('send', 0, from, 0, 4);
      run.endpoint(thread, 'udp', `${server}>`);
      const to = run.endpoint(thread, 'udp', `${server}>${client}`);
      for (const _ of [1, 2]) run.expectPair(run.record('send', 0, from, 0, 4), run.record('receive', thread, to, 0, 4));
      run.close(thread, to);
    }
    const records = run.threads();
    expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records).toSorted());
    expect(matchMessages(records).flatMap(({ reason }) => (reason === 'none' ? [] : reason))).toEqual(['closed', 'closed']);
  });

  it('property: matches no wrong pair among senders at one address, and all pairs if each arrives before the next', async () => {
    const burst = fc.array(fc.record({ thread: fc.nat(1), bytes: fc.nat(1), isLost: fc.boolean(), delay: fc.nat(9) }), { maxLength: 4 });
    await fc.assert(
      fc.property(fc.array(burst, { maxLength: 8 }), fc.boolean(), (bursts, isCalm) => {
        const run = new SimulatedRun(3, [1, 2, 3]);
        const from = [0, 1].map((thread) => run.endpoint(thread, 'udp', '0.0.0.0:53>255.255.255.255:53'));
        const to = run.endpoint(2, 'udp', `0.0.0.0:53>${server}`);
        for (const steps of isCalm ? bursts.flat().map((step) => [step]) : bursts) {
          const sent = steps.map((step) => ({ ...step, place: run.record('send', step.thread, from[step.thread], 0, step.bytes) }));
          // The threads take turns in any order, and each keeps its own.
          const queues = Map.groupBy(sent, ({ thread }) => thread);
          for (const { thread } of sent.toSorted((a, b) => a.delay - b.delay)) {
            const { place, bytes, isLost } = queues.get(thread)!.shift()!;
            if (isCalm || !isLost) run.expectPair(place, run.record('receive', 2, to, 0, bytes));
          }
        }
        const records = run.threads();
        const [found, expected] = [pairsOf(matchMessages(records)), run.expectedPairs(records)];
        expect(found.filter((pair) => !expected.includes(pair))).toEqual([]);
        if (isCalm) expect(found.toSorted()).toEqual(expected.toSorted());
      }),
      { numRuns: byEffort(1000, 3000) },
    );
  });

  it('skips a lost datagram, which it recognizes by its size', () => {
    const run = new SimulatedRun(2, [1, 2]);
    const from = run.endpoint(0, 'udp', `${client}>${server}`);
    const to = run.endpoint(1, 'udp', `0.0.0.0:53>${client}`);
    for (const bytes of [5, 7, 9]) run.record('send', 0, from, 0, bytes);
    for (const bytes of [5, 9]) run.record('receive', 1, to, 0, bytes);
    run.close(1, to);
    expect(matchMessages(run.threads()).map(({ bytes, reason }) => `${bytes} ${reason}`)).toEqual(['5 none', '9 none', '7 closed']);
  });

  it.each([
    ['two sockets match the sender address', ['0.0.0.0:5000', '127.0.0.1:5000'], ['127.0.0.1:53']],
    ['two sockets match the receiver address', ['127.0.0.1:5000'], ['127.0.0.1:53', '0.0.0.0:53']],
  ])('reports datagrams as ambiguous when %s', (_, senders, receivers) => {
    const run = new SimulatedRun(2, [1, 2]);
    for (const own of senders) run.record('send', 0, run.endpoint(0, 'udp', `${own}>${server}`), 0, 4);
    for (const own of receivers) run.record('receive', 1, run.endpoint(1, 'udp', `${own}>${client}`), 0, 4);
    expect(new Set(matchMessages(run.threads()).map(({ reason }) => reason))).toEqual(new Set(['ambiguous']));
  });

  it('matches a multicast datagram with every receiver', () => {
    const run = new SimulatedRun(3, [1, 2, 3]);
    const sent = run.record('send', 0, run.endpoint(0, 'udp', '10.0.0.5:7000>224.0.0.9:7000'), 0, 4);
    for (const thread of [1, 2])
      run.expectPair(sent, run.record('receive', thread, run.endpoint(thread, 'udp', '0.0.0.0:7000>10.0.0.5:7000'), 0, 4));
    const records = run.threads();
    expect(pairsOf(matchMessages(records)).toSorted()).toEqual(run.expectedPairs(records).toSorted());
  });

  it('does not match datagrams of untraced machines that use the same ports', () => {
    const run = new SimulatedRun(2, [1, 2]);
    run.record('send', 0, run.endpoint(0, 'udp', '0.0.0.0:5000>10.0.0.9:53'), 0, 4);
    run.record('receive', 1, run.endpoint(1, 'udp', '0.0.0.0:53>10.0.0.7:5000'), 0, 4);
    expect(
      matchMessages(run.threads())
        .map(({ reason, peer }) => `${reason} ${peer}`)
        .toSorted(),
    ).toEqual(['peerNotTraced 10.0.0.7:5000', 'peerNotTraced 10.0.0.9:53']);
  });
});
